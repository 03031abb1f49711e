/**
 * The band over the canvas that names the shown run and its source: LIVE, RECORDED, LAST KNOWN STATE or
 * EDITING.
 */
import { isCurrent } from '@stormglass/client';
import { outcomeCountsOf, outcomeKinds, type Problem } from '@stormglass/contract';
import { LocateFixed, X } from 'lucide-react';
import { useMemo } from 'react';
import { useLocation } from 'wouter';
import { useStore } from 'zustand';
import { useBackend } from '../../backend/backend.ts';
import { Button, IconButton } from '../../ui/Button.tsx';
import { CancelButton } from './CancelButton.tsx';
import { countText, durationText } from '../../text/format-amount.ts';
import { flowSummaryOf } from '../../text/flow-texts.ts';
import { shortId } from '../../text/run-texts.ts';
import { levelWords } from '../../text/levels.ts';
import { Mark } from '../marks/Mark.tsx';
import { StateMark } from '../marks/StateMark.tsx';
import { dagAddress } from '../../address/addresses.ts';
import { failureHeadline, type RunFailure, runFailureOf } from '../../text/run-failure.ts';
import {
  isOpen,
  type RunState,
  runStoreOf,
  shownDurationUs,
  shownStatus,
  useRun,
} from '../../backend/run-store.ts';
import { statusWords } from '../../text/status-words.ts';
import { useRunningDuration } from '../../backend/use-running-duration.ts';
import styles from './ProvenanceBand.module.css';

export function ProvenanceBand() {
  const backend = useBackend();
  const run = useRun((state) => state);
  const isLive = useStore(backend.connection, isCurrent);
  const [, navigate] = useLocation();
  const kind = provenanceOf(run, isLive);
  const failure = runFailureOf(run.summary, run.outcome, run.nodes);
  return (
    <div
      className={styles['band']}
      role="status"
      aria-live="off"
      data-testid="provenance"
      data-kind={kind}
      data-status={shownStatus(run)}
    >
      <span className={styles['kind']}>{kind}</span>
      {run.invocation === undefined ? (
        <span className={styles['note']}>
          {run.follow ? 'The next run appears here.' : 'No run is shown.'}
        </span>
      ) : (
        <span className={styles['words']}>
          {failure !== undefined && <FailureHeadline failure={failure} />}
          <RunWords run={run} />
        </span>
      )}
      <span className={styles['end']}>
        {run.invocation !== undefined && isOpen(shownStatus(run)) && (
          <CancelButton key={run.invocation} invocation={run.invocation} />
        )}
        <Button
          size="small"
          variant="plain"
          aria-pressed={run.follow && run.chosen === undefined}
          onPress={() => {
            const isFollowing = run.follow && run.chosen === undefined;
            runStoreOf(backend).setFollow(!isFollowing);
            if (!isFollowing && run.dag !== undefined) navigate(dagAddress(run.dag));
          }}
        >
          <LocateFixed size={13} aria-hidden />
          <span>
            {run.follow && run.chosen === undefined ? 'Following' : 'Follow'}
            <span className={styles['what']}> the newest run</span>
          </span>
        </Button>
        {run.invocation !== undefined && (
          <IconButton
            label="Stop showing this run"
            data-testid="close-run"
            onPress={() => {
              runStoreOf(backend).setFollow(false);
              if (run.dag !== undefined) navigate(dagAddress(run.dag));
            }}
          >
            <X size={14} aria-hidden />
          </IconButton>
        )}
      </span>
    </div>
  );
}

type Provenance = 'EDITING' | 'LIVE' | 'RECORDED' | 'LAST KNOWN STATE' | 'LOADING' | 'NOT FOUND';

function provenanceOf(run: RunState, isLive: boolean): Provenance {
  if (run.invocation === undefined) return 'EDITING';
  const status = shownStatus(run);
  if (isOpen(status)) return isLive ? 'LIVE' : 'LAST KNOWN STATE';
  if (status === undefined && run.isLoading) return 'LOADING';
  if (status === undefined && run.problem?.status === 404) return 'NOT FOUND';
  return 'RECORDED';
}

function FailureHeadline({ failure }: { readonly failure: RunFailure }) {
  const text = `${failure.node ?? 'The run'} failed: ${failureHeadline(failure)}`;
  return (
    <strong className={styles['failure']} title={text}>
      <StateMark status="failed" size={14} />
      <span className="ellipsis">Run failed: {failureHeadline(failure)}</span>
    </strong>
  );
}

function RunWords({ run }: { readonly run: RunState }) {
  const { summary, invocation, records, nodes, problem } = run;
  const status = shownStatus(run);
  const runningUs = useRunningDuration(status === 'running' ? summary?.startedAt : undefined);
  const durationUs = shownDurationUs(run) ?? runningUs;
  const counts = useMemo(() => outcomeCountsOf(nodes.values()), [nodes]);
  const { ran, handled } = useMemo(() => flowSummaryOf(nodes), [nodes]);
  return (
    <>
      <span>
        run <code title={invocation}>{invocation === undefined ? '' : shortId(invocation)}</code>
      </span>
      {run.outcome?.isDryRun === true && <span>dry run, wrote nothing</span>}
      {summary !== undefined && <span>{levelWords(summary.consistency)}</span>}
      {status !== undefined && (
        <span>
          {status !== 'failed' && statusWords[status]}
          {durationUs === undefined ? '' : ` ${durationText(durationUs)}`}
        </span>
      )}
      {ran !== undefined && <span>{ran}</span>}
      {handled !== undefined && (
        <span className={styles['handled']}>
          <StateMark status="failed" size={12} />
          {handled}
        </span>
      )}
      {summary !== undefined && summary.attempt > 1 && (
        <span title={summary.cause}>attempt {summary.attempt}</span>
      )}
      <span className={styles['counts']}>
        {outcomeKinds.map(
          (kind) =>
            counts[kind] > 0 && (
              <span key={kind} className={styles['count']} title={outcomeTitles[kind]}>
                <Mark kind={kind} size={10} />
                {counts[kind]}
                <span className="visually-hidden"> {outcomeTitles[kind]}</span>
              </span>
            ),
        )}
        <span>{countText(records.length, 'event')}</span>
      </span>
      {problem !== undefined && (
        <span className={styles['warning']}>{problemWords(problem, records.length > 0)}</span>
      )}
    </>
  );
}

function problemWords(problem: Problem, isRetained: boolean): string {
  if (problem.type !== 'invocation-not-found' || !isRetained) return problem.detail;
  return 'The server started anew and no longer knows this run; this page kept it.';
}

const outcomeTitles = {
  hit: 'served by the cache',
  miss: 'fetched from the store',
  upstream: 'fetched from another cache',
  write: 'written',
} as const;
