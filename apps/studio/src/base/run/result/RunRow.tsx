/** A run in a narrow list, with the state and the marks that the table of runs has. */
import { Link } from 'wouter';
import { nowOf, useBackend } from '../../backend/backend.ts';
import { durationText } from '../../text/format-amount.ts';
import { levelWords } from '../../text/levels.ts';
import { inputText, outputText, shortId } from '../../text/run-texts.ts';
import { statusWords } from '../../text/status-words.ts';
import { dateTimeText } from '../../text/time-text.ts';
import { Mark } from '../marks/Mark.tsx';
import type { MarkKind } from '../marks/mark-shapes.ts';
import { RunMarks } from '../marks/RunMarks.tsx';
import { RunState } from '../marks/RunState.tsx';
import type { EarlierInvocation } from './earlier-invocations.ts';
import styles from './RunRow.module.css';

interface RunRowProps {
  readonly entry: EarlierInvocation;
  readonly href: string;
  readonly isShown?: boolean;
  /** The HTTP status with which an endpoint answered. */
  readonly code?: number | undefined;
}

export function RunRow({ entry, href, isShown = false, code }: RunRowProps) {
  const backend = useBackend();
  const { invocation, status, durationUs, startedAtMs, reads, record } = entry;
  return (
    <li className={styles['row']}>
      <Link
        href={href}
        className={styles['entry']}
        aria-current={isShown ? 'true' : undefined}
        data-testid={`invocation-${invocation}`}
        data-status={status}
      >
        <RunState status={status} marks={record?.marks} />
        <span className={styles['main']}>
          <span className={styles['first']}>
            <span className={styles['status']}>{statusWords[status]}</span>
            {code !== undefined && <b data-refused={code >= 400 || undefined}>{code}</b>}
            {durationUs !== undefined && <span>{durationText(durationUs)}</span>}
            {record?.isDraft === true && <span>draft</span>}
            <span className={styles['age']}>
              {startedAtMs === undefined ? '' : dateTimeText(startedAtMs, nowOf(backend))}
            </span>
          </span>
          <span className={styles['second']}>
            <span className={styles['level']}>{levelWords(entry.consistency)}</span>
            {reads !== undefined && (
              <span className={styles['reads']}>
                <Count kind="hit" count={reads.hits} word="hits" />
                <Count kind="miss" count={reads.misses} word="misses" />
                <Count kind="upstream" count={reads.upstream} word="from upstream" />
              </span>
            )}
            {record?.retriedBy !== undefined && <span>retried</span>}
            {record?.handledBy !== undefined && <span>handled</span>}
            <code className={styles['id']}>{shortId(invocation)}</code>
          </span>
          <code
            className={styles['values']}
            title={record && `${inputText(record)} → ${outputText(record)}`}
          >
            <span>{record && inputText(record)}</span> → <span>{record && outputText(record)}</span>
          </code>
        </span>
      </Link>
      {record && <RunMarks run={record} />}
    </li>
  );
}

interface CountProps {
  readonly kind: MarkKind;
  readonly count: number;
  readonly word: string;
}

function Count({ kind, count, word }: CountProps) {
  if (count === 0) return null;
  return (
    <span className={styles['countOf']}>
      <Mark kind={kind} size={9} />
      {count}
      <span className="visually-hidden"> {word}</span>
    </span>
  );
}
