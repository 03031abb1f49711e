/** A run in a narrow list, with the state and the marks that the table of runs has. */
import type { InvocationStatus } from '@stormglass/contract';
import { Link } from 'wouter';
import { listedRunAddress } from '../../address/addresses.ts';
import { nowOf, useBackend } from '../../backend/backend.ts';
import { levelWords } from '../../text/levels.ts';
import { inputText, outputText, shortId, workText } from '../../text/run-texts.ts';
import { statusWords } from '../../text/status-words.ts';
import { dateTimeText } from '../../text/time-text.ts';
import { RunMarks } from '../marks/RunMarks.tsx';
import { RunState } from '../marks/RunState.tsx';
import { runLabelOf } from '../../text/run-label.ts';
import styles from './RunRow.module.css';

interface RunRowProps {
  readonly run: InvocationStatus;
  /** The HTTP status with which an endpoint answered. */
  readonly code?: number | undefined;
}

export function RunRow({ run, code }: RunRowProps) {
  const backend = useBackend();
  const { invocation, status, durationMs, startedAt } = run;
  return (
    <li className={styles['row']}>
      <Link
        href={listedRunAddress(run)}
        className={styles['entry']}
        data-testid={`invocation-${invocation}`}
        data-status={status}
      >
        <RunState status={status} marks={run.marks} />
        <span className={styles['main']}>
          <span className={styles['first']}>
            <span className={styles['status']}>{statusWords[status]}</span>
            {code !== undefined && <b data-refused={code >= 400 || undefined}>{code}</b>}
            {durationMs !== undefined && <span>{workText(run)}</span>}
            {run.isDraft === true && <span>draft</span>}
            <span className={styles['age']}>{dateTimeText(startedAt, nowOf(backend))}</span>
          </span>
          <span className={styles['second']}>
            <span className={styles['level']}>{levelWords(run.consistency)}</span>
            {run.retriedBy !== undefined && <span>retried</span>}
            {run.supersededBy !== undefined && <span>superseded</span>}
            {run.handledBy !== undefined && <span>handled</span>}
            <code className={styles['id']}>
              {run.name === undefined ? shortId(invocation) : runLabelOf(run).text}
            </code>
          </span>
          <code className={styles['values']} title={`${inputText(run)} → ${outputText(run)}`}>
            <span>{inputText(run)}</span> → <span>{outputText(run)}</span>
          </code>
        </span>
      </Link>
      <RunMarks run={run} />
    </li>
  );
}
