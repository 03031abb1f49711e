/**
 * A node's part of the shown run, inside its box on the canvas: status, executor, duration, reads and
 * writes, and a sink's result. Renders nothing without a run.
 */
import { type NodeRun, type NodeStatus, outcomeCountsOf, outcomeKinds } from '@stormglass/contract';
import type { NodeId } from '@stormglass/core';
import stripAnsi from 'strip-ansi';
import { useBackend } from '../../backend/backend.ts';
import { selectNode, useSelectedNode } from '../../document/selection-store.ts';
import { explainAccess, openTab } from '../../document/inspector-tab-store.ts';
import { useNodeRun, useSkipCause } from '../../document/use-node-run.ts';
import { deferredModule } from '../../ui/deferred-module.ts';
import { conflictKindOf, useRunConflicts } from '../../backend/run-conflicts.ts';
import { accessStripOf } from './access-chips.ts';
import { countText, durationText } from '../../text/format-amount.ts';
import { Mark } from './Mark.tsx';
import { markShapes } from './mark-shapes.ts';
import { StateMark } from './StateMark.tsx';
import { capital, namesText, skipReason } from '../../text/event-sentence.ts';
import { handlersOf, retriesText, stackOf } from '../../text/flow-texts.ts';
import { callWord, failureWord } from '../../text/status-words.ts';
import { useRunningDuration } from '../../backend/use-running-duration.ts';
import { useRun } from '../../backend/run-store.ts';
import { useSteadyHeight } from './use-steady-height.ts';
import styles from './NodeRunBody.module.css';

const useChips = deferredModule(() => import('./AccessChip.tsx'));

interface NodeRunBodyProps {
  readonly node: NodeId;
  readonly isSink: boolean;
}

export function NodeRunBody({ node, isSink }: NodeRunBodyProps) {
  const run = useNodeRun(node);
  // Asked for without a run too, so that the chips have loaded when the first run comes.
  useChips();
  const ref = useSteadyHeight(useRun(({ chosen }) => chosen === undefined));
  if (run === undefined) return null;
  return (
    <div
      ref={ref}
      className={styles['body']}
      data-testid={`node-${node}-status`}
      data-status={run.status}
      data-skipped={run.skipped !== undefined || undefined}
      data-attempt={run.attempt}
      data-timed={isTimed(run.status) || undefined}
    >
      <StateLine run={run} />
      <FlowLine run={run} />
      <Counts run={run} />
      <AccessStripView node={node} run={run} />
      {isSink && run.result !== undefined && (
        <output
          className={styles['result']}
          data-testid="result"
          data-node={node}
          title={run.result}
        >
          {run.result}
        </output>
      )}
      {run.error !== undefined && (
        <p className={styles['error']} title={stripAnsi(run.error.message)}>
          {stripAnsi(run.error.message)}
        </p>
      )}
    </div>
  );
}

/** For these statuses the mark and duration suffice, so the word may be hidden. */
const isTimed = (status: NodeStatus): boolean => status === 'running' || status === 'succeeded';

/** Why the node was skipped, or else its nested calls, its retries and who has handled its failure. */
function FlowLine({ run }: { readonly run: NodeRun }) {
  const handlers = useRun(({ nodes }) => namesText(handlersOf(run, nodes)));
  const cause = useSkipCause(run);
  if (run.skipped !== undefined) {
    const reason = cause ?? capital(skipReason(run.skipped, run.triggeredBy));
    return <p className={styles['reason']}>{reason}.</p>;
  }
  const stack = stackOf(run);
  const retries = run.retries?.length ?? 0;
  if (stack === undefined && retries === 0 && handlers === '') return null;
  return (
    <button
      type="button"
      tabIndex={-1}
      className={`${styles['flow'] ?? ''} nodrag`}
      data-testid={`node-${run.node}-flow`}
      title="Show its calls"
      onClick={() => {
        selectNode(run.node);
        openTab('why');
      }}
    >
      {stack && <b>{stack.text}</b>}
      {stack && stack.failed > 0 && <span className={styles['failed']}>{stack.failed} failed</span>}
      {retries > 0 && <span className={styles['attempt']}>{retriesText(retries)}</span>}
      {handlers !== '' && (
        <span>
          handled<span className={styles['handlers']}> by {handlers}</span>
        </span>
      )}
    </button>
  );
}

/** Read and write counts, which replace all chips but one when zoomed out. */
function Counts({ run }: { readonly run: NodeRun }) {
  const counts = outcomeCountsOf([run]);
  return (
    // The chips stay there for the keyboard and for screen readers.
    <button
      type="button"
      aria-hidden
      tabIndex={-1}
      className={`${styles['counts'] ?? ''} nodrag`}
      data-testid="access-counts"
      title="Show what it read and wrote"
      onClick={() => {
        selectNode(run.node);
        openTab('reads');
      }}
    >
      {outcomeKinds.map(
        (kind) =>
          counts[kind] > 0 && (
            <span key={kind} className={styles['count']} data-count={kind}>
              <Mark kind={kind} />
              {counts[kind]}
            </span>
          ),
      )}
      {run.executor !== undefined && run.skipped === undefined && (
        <span className={styles['executor']}>{run.executor}</span>
      )}
    </button>
  );
}

function StateLine({ run }: { readonly run: NodeRun }) {
  const runningUs = useRunningDuration(run.status === 'running' ? run.startedAt : undefined);
  const durationUs = run.durationUs ?? runningUs;
  const kinds = useRunConflicts((state) => state.kinds);
  const conflicts = new Set(
    [...run.reads, ...run.writes].flatMap((access) => conflictKindOf(kinds, access) ?? []),
  );
  return (
    <p className={styles['state']}>
      <StateMark status={run.status} />
      {[...conflicts].map((kind) => (
        <span
          key={kind}
          className={styles['conflict']}
          data-conflict={kind}
          title={markShapes[kind].words}
        >
          <Mark kind={kind} size={13} isSpoken />
        </span>
      ))}
      <span className={styles['word']}>
        {run.status === 'failed' ? failureWord(run) : callWord(run)}
      </span>
      {durationUs !== undefined && (
        <span className={styles['duration']}>{durationText(durationUs)}</span>
      )}
      {run.attempt > 1 && (
        <span className={styles['attempt']} title={run.cause}>
          <span aria-hidden>↻</span>
          <span className="visually-hidden">attempt</span>
          {run.attempt}
        </span>
      )}
      {run.executor !== undefined && run.skipped === undefined && (
        <span className={styles['executor']}>
          <span className="visually-hidden">on executor</span> {run.executor}
        </span>
      )}
    </p>
  );
}

function AccessStripView({ node, run }: { readonly node: NodeId; readonly run: NodeRun }) {
  const backend = useBackend();
  const isSelected = useSelectedNode() === node;
  const chips = useChips();
  const kinds = useRunConflicts((state) => state.kinds);
  const strip = accessStripOf(run, (access) => conflictKindOf(kinds, access) !== undefined);
  if (strip.shown.length === 0) return null;
  const hidden = hiddenWords(strip.hiddenReads, strip.hiddenWrites);
  return (
    <ul className={styles['strip']} aria-label={`Keys that ${run.node} read and wrote`}>
      {strip.shown.map((access) => (
        <li
          key={access.seq}
          className={styles['access']}
          data-lead={access === strip.lead || undefined}
        >
          {chips && (
            <chips.AccessChip
              access={access}
              isUncommitted={run.uncommitted?.has(access) === true}
              conflict={conflictKindOf(kinds, access)}
              isInTabOrder={isSelected}
              onPress={() => {
                explainAccess(backend, access);
              }}
            />
          )}
        </li>
      ))}
      {hidden !== '' && <li className={styles['rest']}>+ {hidden}</li>}
    </ul>
  );
}

function hiddenWords(reads: number, writes: number): string {
  const parts = [
    ...(reads > 0 ? [countText(reads, 'read')] : []),
    ...(writes > 0 ? [countText(writes, 'write')] : []),
  ];
  return parts.join(', ');
}
