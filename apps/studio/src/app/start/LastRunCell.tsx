/** A DAG's last run on the start page, with the marks that it has in every list. */
import type { InvocationStatus, LatestInvocation } from '@stormglass/contract';
import { useState } from 'react';
import { nowOf, useBackend } from '../../base/backend/backend.ts';
import { useRequest } from '../../base/backend/queries.ts';
import { findMarkedRun } from '../../base/backend/search-runs.ts';
import { MarkWords } from '../../base/page/MarkWords.tsx';
import { RunState } from '../../base/run/marks/RunState.tsx';
import { markWordsOf } from '../../base/text/mark-words.ts';
import { statusWords } from '../../base/text/status-words.ts';
import { dateTimeText } from '../../base/text/time-text.ts';
import type { LastRun } from './use-last-runs.ts';
import styles from '../../inspect/health/Health.module.css';

/** The events of a run that has just ended may still be on their way, and its marks with them. */
const SETTLING_MS = 15_000;

function MarkedRun({ run }: { readonly run: LatestInvocation }) {
  const backend = useBackend();
  const endMs = Date.parse(run.startedAt) + (run.durationMs ?? 0);
  const { value, problem } = useRequest<InvocationStatus | null>(
    ['marked run', run.invocation, run.status],
    () => findMarkedRun(backend, run),
    (known) =>
      known?.marks?.incomplete === true && nowOf(backend).getTime() < endMs + SETTLING_MS && 1_000,
  );
  // No tick shows before the marks are known. Until then the run before stays.
  const [before, setBefore] = useState(value);
  if (value !== undefined && value !== before) setBefore(value);
  if (before === undefined && problem === undefined) return null;
  const marked = (problem === undefined ? before : value) ?? undefined;
  const { status, startedAt } = marked ?? run;
  return (
    <span className={styles['lastRun']}>
      <span className={styles['line']} title={statusWords[status]}>
        <RunState {...marked} status={status} />
        <span className="visually-hidden">{statusWords[status]}</span>
        <time dateTime={startedAt}>{dateTimeText(startedAt, nowOf(backend))}</time>
      </span>
      {marked && <MarkWords words={markWordsOf(marked)} />}
    </span>
  );
}

export function LastRunCell({ last }: { readonly last: LastRun | undefined }) {
  if (last?.run === undefined)
    return last && (last.mayBeForgotten ? 'none in the history' : 'no run yet');
  return <MarkedRun run={last.run} />;
}
