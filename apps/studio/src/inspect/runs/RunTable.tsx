/** Runs as rows: its name, how it ended, what it did, its input, its marks, and when. */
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
import { anomaliesOf, inputText, workText } from '../../base/text/run-texts.ts';
import { listedRunAddress } from '../../base/address/addresses.ts';
import { dateTimeText } from '../../base/text/time-text.ts';
import { fieldText, fieldValueText, runLabelOf } from '../../base/text/run-label.ts';
import { WhatItDid } from './WhatItDid.tsx';
import page from '../../base/page/Page.module.css';
import styles from './Runs.module.css';

const FIELDS_MAX = 8;

const nameOf = (run: InvocationStatus): string => run.dag ?? `${run.function}()`;

function notesOf(run: InvocationStatus): string {
  const version =
    run.dag === undefined ? Object.values(run.functionVersions ?? {})[0] : run.dagVersion;
  return [
    run.isDraft === true ? ' draft' : version !== undefined && ` v${version}`,
    run.isDryRun === true && ', dry run',
    run.deleted === true && ', deleted',
    run.retryOf !== undefined && ', retry',
    run.retriedBy !== undefined && ', retried',
    run.supersededBy !== undefined && ', superseded',
    run.dismissed === true && ', dismissed',
    run.handledBy !== undefined && ', handled',
  ]
    .filter(Boolean)
    .join('');
}

/** A column is as wide as its texts, so that the rest is left for what the runs did and got. */
const widthOf = (texts: readonly string[]): string =>
  `min(${Math.max(6, ...texts.map(({ length }) => length)) * 8.6 + 24}px, 16cqw)`;

interface Scope {
  /** All runs are of one DAG or function, which the page names. */
  readonly isScoped: boolean;
}

function RunRowView({ run, isScoped }: Scope & { readonly run: InvocationStatus }) {
  const backend = useBackend();
  const href = listedRunAddress(run);
  const name = nameOf(run);
  const level = levelWords(run.consistency);
  const { text, isId, others } = runLabelOf(run);
  return (
    <LinkedRow href={href}>
      <td title={text}>
        <Link
          href={href}
          className={styles['run']}
          data-id={isId}
          data-testid={`run-${run.invocation}`}
        >
          {text}
        </Link>
      </td>
      <td title={run.ranAs === undefined ? name : `${name}, then called ${run.ranAs}`}>
        <span className={styles['name']}>
          {!isScoped && <span>{name}</span>}
          <span className={page['quiet']}>{notesOf(run)}</span>
        </span>
      </td>
      <td>
        <span className={page['marked']}>
          <RunState {...run} />
          {statusWords[run.status]}
        </span>
      </td>
      <WhatItDid run={run} />
      <td title={isId ? inputText(run) : others.map(fieldText).join(' ')}>
        <span className={styles['lines']}>
          {others.slice(0, FIELDS_MAX).map(([field, value]) => (
            <span key={field} className={styles['field']}>
              <span className={page['quiet']}>{field}</span>
              {'\u00A0'}
              {fieldValueText(value)}{' '}
            </span>
          ))}
          {run.argumentsPreview !== undefined && (isId ? inputText(run) : '…')}
        </span>
      </td>
      <td>
        <RunMarks run={run} />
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
      <td className={page['quiet']} data-number>
        {dateTimeText(run.startedAt, nowOf(backend))}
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

/** Its version is the newest, and nothing else is to be said of it. */
const isPlain = (run: InvocationStatus): boolean =>
  run.behind === 0 && /^ v\d+$/u.test(notesOf(run));

const isMarked = ({ marks, attempts }: InvocationStatus): boolean =>
  attempts > 1 ||
  (marks?.['repeated-request']?.length ?? 0) > 0 ||
  anomaliesOf({ marks }).length > 0 ||
  (marks !== undefined && marks.stale.length + marks.siblings.length > 0);

const RunRow = memo(RunRowView);

export function RunTable({
  runs,
  isScoped,
}: Scope & { readonly runs: readonly InvocationStatus[] }) {
  const backend = useBackend();
  const oldest = runs.at(-1);
  if (oldest === undefined) return null;
  return (
    <div className={page['card']}>
      <table
        className={styles['runs']}
        data-one-version={isScoped && runs.every(isPlain)}
        data-one-level={runs.every(({ consistency }) => consistency === oldest.consistency)}
        aria-label="Runs, newest first"
      >
        <thead>
          <tr>
            <th
              style={{
                width: widthOf(runs.map((run) => runLabelOf(run).text)),
              }}
            >
              Run
            </th>
            <th
              style={{
                width: widthOf(runs.map((run) => `${isScoped ? '' : nameOf(run)}${notesOf(run)}`)),
              }}
            >
              {isScoped ? 'Version' : 'DAG'}
            </th>
            <th style={{ width: runs.some(({ status }) => status === 'suspended') ? 124 : 100 }}>
              Status
            </th>
            <th className={styles['did']}>What it did</th>
            <th>Input</th>
            <th
              style={{
                width: runs.some(isMarked)
                  ? '15%'
                  : widthOf(runs.map(({ trigger }) => (trigger ? `trigger ${trigger}` : ''))),
              }}
            >
              Marks
            </th>
            <th
              style={{
                width: widthOf(runs.map((run) => levelWords(run.consistency))),
              }}
            >
              Level
            </th>
            <th style={{ width: 88 }} data-number>
              Duration
            </th>
            <th
              style={{ width: `${dateTimeText(oldest.startedAt, nowOf(backend)).length + 2}ch` }}
              data-number
            >
              Started
            </th>
            <th style={{ width: runs.some(({ dismissed }) => dismissed) ? 160 : 122 }}>
              <span className="visually-hidden">Actions</span>
            </th>
          </tr>
        </thead>
        <tbody>
          {runs.map((run) => (
            <RunRow key={run.invocation} run={run} isScoped={isScoped} />
          ))}
        </tbody>
      </table>
    </div>
  );
}
