/** The result of the shown run, or its failure. */
import { lazy } from 'react';
import { nowOf, useBackend } from '../../backend/backend.ts';
import { shownDurationUs, shownStatus, useRun } from '../../backend/run-store.ts';
import { CopyButton } from '../../ui/CopyButton.tsx';
import { CancelledNote } from './CancelledNote.tsx';
import { FailureReport } from './FailureReport.tsx';
import { durationText } from '../../text/format-amount.ts';
import { levelWords } from '../../text/levels.ts';
import { StateMark } from '../marks/StateMark.tsx';
import { ProblemNote } from './ProblemNote.tsx';
import { runFailureOf } from '../../text/run-failure.ts';
import { type SinkResult, sinkResultsOf } from '../../text/sink-results.ts';
import { statusWords } from '../../text/status-words.ts';
import { dateTimeText } from '../../text/time-text.ts';
import { Suspense } from '../../ui/Suspense.tsx';
import styles from './ResultPanel.module.css';

const OpenWaits = lazy(async () => ({
  default: (await import('../waits/OpenWaits.tsx')).OpenWaits,
}));

export function ResultPanel() {
  const backend = useBackend();
  const run = useRun((state) => state);
  if (run.invocation === undefined) {
    return (
      <section aria-label="Result" className={styles['panel']}>
        <p className={styles['empty']}>Run this DAG to see its result here.</p>
      </section>
    );
  }
  const failure = runFailureOf(run.summary, run.outcome, run.nodes);
  const status = shownStatus(run);
  const results = sinkResultsOf(run.outcome, run.nodes);
  const durationUs = shownDurationUs(run);
  return (
    <section aria-label="Result" className={styles['panel']}>
      {status !== undefined && (
        <p className={styles['status']} role="status">
          <StateMark status={status} size={16} />
          <strong>{statusWords[status]}</strong>
          {durationUs !== undefined && <span>{durationText(durationUs)}</span>}
          {run.summary !== undefined && <span>{levelWords(run.summary.consistency)}</span>}
          {run.summary !== undefined && run.summary.attempt > 1 && (
            <span>{run.summary.attempt} attempts</span>
          )}
          {run.outcome !== undefined && (
            <span>{dateTimeText(run.outcome.startedAt, nowOf(backend))}</span>
          )}
        </p>
      )}
      {run.problem !== undefined && run.records.length === 0 && (
        <ProblemNote problem={run.problem} />
      )}
      {status === 'suspended' && (
        <Suspense>
          <OpenWaits />
        </Suspense>
      )}
      {failure !== undefined && <FailureReport failure={failure} />}
      {failure === undefined &&
        status !== 'suspended' &&
        results.map((result) => <Result key={result.node ?? ''} result={result} />)}
      {status === 'running' && results.length === 0 && (
        <p className={styles['empty']}>The result appears here when the last function returns.</p>
      )}
      {status === 'cancelled' && <CancelledNote invocation={run.invocation} />}
    </section>
  );
}

function Result({ result }: { readonly result: SinkResult }) {
  const { node, text, isPreview } = result;
  return (
    <figure className={styles['result']}>
      <figcaption className={styles['node']}>
        <span>{node === undefined ? 'Returned' : `${node} returned`}</span>
        {text !== undefined && !isPreview && <CopyButton text={text} label="Copy the result" />}
      </figcaption>
      <pre data-testid="result-value" data-node={node} tabIndex={0} className={styles['value']}>
        {text ?? 'nothing'}
      </pre>
      {isPreview && (
        <p className={styles['note']}>Preview; the whole value comes when the run ends.</p>
      )}
    </figure>
  );
}
