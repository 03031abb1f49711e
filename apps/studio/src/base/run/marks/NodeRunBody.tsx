/**
 * A node's part of the shown run, inside its box on the canvas: its result or error, its reads and
 * writes, and last its duration and executor. Renders nothing without a run.
 */
import {
  type NodeRun,
  outcomeCountsOf,
  outcomeKinds,
  PREVIEW_LENGTH_MAX,
} from '@stormglass/contract';
import type { NodeId } from '@stormglass/core';
import { lazy, type ReactNode } from 'react';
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
import { type MarkKind, markShapes } from './mark-shapes.ts';
import { outcomeLookOf } from './outcome-look.ts';
import { showResult } from './value-store.ts';
import { valueWithin } from '../../text/short-value.ts';
import { StateMark } from './StateMark.tsx';
import { capital, namesText, skipReason } from '../../text/phrases.ts';
import { handlersOf, retriesText, stackOf } from '../../text/flow-texts.ts';
import { callWord, failureWord, statusWords } from '../../text/status-words.ts';
import { useRunningDuration } from '../../backend/use-running-duration.ts';
import { useRun } from '../../backend/run-store.ts';
import { useSteadyHeight } from './use-steady-height.ts';
import { Suspense } from '../../ui/Suspense.tsx';
import { openWaitsOf } from '../waits/open-waits.ts';
import styles from './NodeRunBody.module.css';

const useChips = deferredModule(() => import('./AccessChip.tsx'));
const NodeWaits = lazy(async () => ({
  default: (await import('../waits/NodeWaits.tsx')).NodeWaits,
}));

interface NodeRunBodyProps {
  readonly node: NodeId;
  readonly isSink: boolean;
}

export function NodeRunBody({ node, isSink }: NodeRunBodyProps) {
  const run = useNodeRun(node);
  // Asked for without a run too, so that the chips have loaded when the first run comes.
  useChips();
  const ref = useSteadyHeight(useRun(({ chosen }) => chosen === undefined));
  const kinds = useRunConflicts((state) => state.kinds);
  const isSuspended = useRun((state) => openWaitsOf(state, run?.node ?? node).length > 0);
  if (run === undefined) return null;
  const conflicts = [
    ...new Set([...run.reads, ...run.writes].flatMap((one) => conflictKindOf(kinds, one) ?? [])),
  ];
  const look = isSuspended ? 'suspended' : outcomeLookOf(run, conflicts.length > 0);
  return (
    <div
      ref={ref}
      className={styles['body']}
      data-testid={`node-${node}-status`}
      data-status={isSuspended ? 'suspended' : run.status}
      data-skipped={run.skipped !== undefined || undefined}
      data-attempt={run.attempt}
      data-look={look}
    >
      <StateLine run={run} conflicts={conflicts} isSuspended={isSuspended}>
        {(look === 'hit' || look === 'miss' || look === 'upstream') && (
          <span className={styles['read']} title={markShapes[look].words}>
            <Mark kind={look} />
          </span>
        )}
        {run.result !== undefined && <Result node={node} json={run.result} isSink={isSink} />}
      </StateLine>
      {run.error !== undefined && (
        <p className={styles['error']} title={stripAnsi(run.error.message)}>
          {stripAnsi(run.error.message)}
        </p>
      )}
      {isSuspended && (
        <Suspense>
          <NodeWaits node={run.node} />
        </Suspense>
      )}
      <FlowLine run={run} />
      <Counts run={run} />
      {!isSuspended && <AccessStripView node={node} run={run} />}
      {!isSuspended && <Facts run={run} />}
    </div>
  );
}

/** The characters of a value that fit into a block, into a small node, and into the page. */
const LENGTH_MAX = { tiny: 3, brief: 8, shown: 200 };

/** A long value is a button that opens it. The keyboard has the node's context menu for that. */
function Result({ node, json, isSink }: NodeRunBodyProps & { readonly json: string }) {
  const text = isSink ? json.slice(0, PREVIEW_LENGTH_MAX) : valueWithin(json, LENGTH_MAX.shown);
  const Text = isSink ? 'output' : 'span';
  const value = (
    <Text
      className={styles['result']}
      data-testid={isSink ? 'result' : `value-of-${node}`}
      data-node={node}
      data-tiny={json.length <= LENGTH_MAX.tiny || undefined}
      title={text}
    >
      {text}
    </Text>
  );
  if (json.length <= LENGTH_MAX.brief) return value;
  return (
    <button
      type="button"
      tabIndex={-1}
      className={styles['opener']}
      data-brief={valueWithin(json, LENGTH_MAX.brief)}
      onClick={({ shiftKey, ctrlKey, metaKey }) => {
        if (!shiftKey && !ctrlKey && !metaKey) showResult(node, json);
      }}
    >
      {value}
    </button>
  );
}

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

interface StateLineProps {
  readonly run: NodeRun;
  readonly conflicts: readonly MarkKind[];
  readonly isSuspended: boolean;
  /** The result, which takes the place of the status word. */
  readonly children: ReactNode;
}

function StateLine({ run, conflicts, isSuspended, children }: StateLineProps) {
  const ownWord = run.status === 'failed' ? failureWord(run) : callWord(run);
  const word = isSuspended ? statusWords.suspended : ownWord;
  return (
    <p className={styles['state']}>
      <StateMark status={isSuspended ? 'suspended' : run.status} />
      {conflicts.map((kind) => (
        <span
          key={kind}
          className={styles['conflict']}
          data-conflict={kind}
          title={markShapes[kind].words}
        >
          <Mark kind={kind} size={13} isSpoken />
        </span>
      ))}
      <span className={run.result === undefined ? styles['word'] : 'visually-hidden'} title={word}>
        {word}
      </span>
      {children}
      {run.attempt > 1 && (
        <span className={styles['attempt']} title={run.cause}>
          <span aria-hidden>↻</span>
          <span className="visually-hidden">attempt</span>
          {run.attempt}
        </span>
      )}
    </p>
  );
}

function Facts({ run }: { readonly run: NodeRun }) {
  const runningUs = useRunningDuration(run.status === 'running' ? run.startedAt : undefined);
  const durationUs = run.durationUs ?? runningUs;
  const executor = run.skipped === undefined ? run.executor : undefined;
  if (durationUs === undefined && executor === undefined) return null;
  return (
    <p className={styles['facts']}>
      {durationUs !== undefined && <span>{durationText(durationUs)}</span>}
      {executor !== undefined && (
        <span className={styles['executor']}>
          <span className="visually-hidden">on executor</span> {executor}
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
