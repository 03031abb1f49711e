/** Runs as rows: when, of what, how it ended, its marks, what came in and what came out. */
import type { InvocationStatus } from '@stormglass/contract';
import { memo } from 'react';
import { Link } from 'wouter';
import { nowOf, useBackend } from '../../base/backend/backend.ts';
import { LinkedRow } from '../../base/page/LinkedRow.tsx';
import { durationText } from '../../base/text/format-amount.ts';
import { levelWords } from '../../base/text/levels.ts';
import { RunMarks } from '../../base/run/marks/RunMarks.tsx';
import { RunState } from '../../base/run/marks/RunState.tsx';
import { statusWords } from '../../base/text/status-words.ts';
import { RunAgain } from '../../base/run/again/RunAgain.tsx';
import { PinButton } from './PinButton.tsx';
import { UndoDismissal } from './UndoDismissal.tsx';
import { anomaliesOf, inputText, outputText, workText } from '../../base/text/run-texts.ts';
import { listedRunAddress } from '../../base/address/addresses.ts';
import { dateTimeText } from '../../base/text/time-text.ts';
import { waitingText } from '../../base/text/wait-texts.ts';
import page from '../../base/page/Page.module.css';
import styles from './Runs.module.css';

function RunRowView({ run }: { readonly run: InvocationStatus }) {
  const backend = useBackend();
  const href = listedRunAddress(run);
  const name = run.dag ?? `${run.function}()`;
  const version =
    run.dag === undefined ? Object.values(run.functionVersions ?? {})[0] : run.dagVersion;
  const kept = run.onHold === true ? 'on hold' : run.heldBy && 'waits for a limit';
  const waiting = kept ?? (run.waits && waitingText(run.waits));
  const [input, output, level] = [
    inputText(run),
    waiting ?? outputText(run),
    levelWords(run.consistency),
  ];
  const isSettled = run.retriedBy !== undefined || run.dismissed === true;
  return (
    <LinkedRow href={href}>
      <td>
        <Link href={href} data-testid={`run-${run.invocation}`}>
          {dateTimeText(run.startedAt, nowOf(backend))}
        </Link>
      </td>
      <td title={run.ranAs === undefined ? name : `${name}, then called ${run.ranAs}`}>
        <span className={styles['name']}>
          <span>{name}</span>
          <span className={page['quiet']}>
            {run.isDraft === true ? ' draft' : version !== undefined && ` v${version}`}
            {run.isDryRun === true && ', dry run'}
            {run.deleted === true && ', deleted'}
            {run.retryOf !== undefined && ', retry'}
            {run.retriedBy !== undefined && ', retried'}
            {run.dismissed === true && ', dismissed'}
            {run.handledBy !== undefined && ', handled'}
          </span>
        </span>
      </td>
      <td>
        <span className={page['marked']}>
          <RunState {...run} />
          {statusWords[run.status]}
        </span>
      </td>
      <td>
        <RunMarks run={run} />
      </td>
      <td title={input}>
        <code>{input}</code>
      </td>
      <td title={output}>
        {waiting !== undefined ? (
          <span className={page['quiet']}>{output}</span>
        ) : run.error === undefined ? (
          <code>{output}</code>
        ) : (
          <span className={isSettled ? page['quiet'] : styles['failure']}>{output}</span>
        )}
      </td>
      <td title={level} className={page['quiet']}>
        {level}
      </td>
      <td
        data-number
        title={
          run.waitedMs === undefined
            ? undefined
            : `and ${durationText(run.waitedMs * 1_000)} in waits`
        }
      >
        {workText(run)}
      </td>
      <td>
        <span className={styles['actions']}>
          <Link href={listedRunAddress(run, { t: 'live' })}>Step</Link>
          <RunAgain run={run} isCompact />
          <PinButton run={run} />
          {run.dismissed === true && <UndoDismissal invocation={run.invocation} />}
        </span>
      </td>
    </LinkedRow>
  );
}

const isMarked = ({ marks, attempts, trigger }: InvocationStatus): boolean =>
  attempts > 1 ||
  trigger !== undefined ||
  anomaliesOf({ marks }).length > 0 ||
  (marks !== undefined && marks.stale.length + marks.siblings.length > 0);

const RunRow = memo(RunRowView);

export function RunTable({ runs }: { readonly runs: readonly InvocationStatus[] }) {
  const backend = useBackend();
  const oldest = runs.at(-1);
  if (oldest === undefined) return null;
  return (
    <div className={page['card']}>
      <table className={styles['runs']} aria-label="Runs, newest first">
        <thead>
          <tr>
            <th style={{ width: `${dateTimeText(oldest.startedAt, nowOf(backend)).length + 4}ch` }}>
              Started
            </th>
            <th style={{ width: '16%' }}>DAG</th>
            <th style={{ width: runs.some(({ status }) => status === 'suspended') ? 124 : 100 }}>
              Status
            </th>
            <th style={{ width: runs.some(isMarked) ? '15%' : 80 }}>Marks</th>
            <th>Input</th>
            <th>Result</th>
            <th style={{ width: 128 }}>Level</th>
            <th style={{ width: 88 }} data-number>
              Duration
            </th>
            <th style={{ width: runs.some(({ dismissed }) => dismissed) ? 160 : 122 }}>
              <span className="visually-hidden">Actions</span>
            </th>
          </tr>
        </thead>
        <tbody>
          {runs.map((run) => (
            <RunRow key={run.invocation} run={run} />
          ))}
        </tbody>
      </table>
    </div>
  );
}
