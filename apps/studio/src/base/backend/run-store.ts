/**
 * The invocation that the screen shows. Its records come from the stream if the stream has them all,
 * otherwise from its trace. Streamed updates are throttled to ten a second.
 */
import { type ApiResult, getInvocation, getTrace } from '@stormglass/client';
import {
  type EventRecord,
  type InvocationStatus,
  type InvocationSummary,
  type InvocationTrace,
  type NodeRun,
  nodesAfter,
  type Problem,
  RunCursor,
} from '@stormglass/contract';
import type { DagName, InvocationId, NodeId } from '@stormglass/core';
import { useStore } from 'zustand';
import { createStore, type StoreApi } from 'zustand/vanilla';
import { perBackend, useBackend } from './backend.ts';
import type { LiveSource, LiveState } from './live-store.ts';
import { newerFinishedRun } from './next-run.ts';
import { pageTimers, throttle, type Timers } from './throttle.ts';

export interface RunState {
  readonly dag: DagName | undefined;
  /** The invocation named by the address, which wins over following. */
  readonly chosen: InvocationId | undefined;
  /** Show the newest invocation of this DAG while none is chosen. */
  readonly follow: boolean;
  /** The invocation that is shown. */
  readonly invocation: InvocationId | undefined;
  readonly records: readonly EventRecord[];
  readonly summary: InvocationSummary | undefined;
  readonly nodes: ReadonlyMap<NodeId, NodeRun>;
  /** Loaded only if the streamed records are incomplete. */
  readonly trace: InvocationTrace | undefined;
  /** The full result or problem, loaded once the invocation has ended, and its waits while it has any. */
  readonly outcome: InvocationStatus | undefined;
  readonly isLoading: boolean;
  /** Why the invocation cannot be shown. */
  readonly problem: Problem | undefined;
  /** The `seq` of the selected record. */
  readonly selectedSeq: number | undefined;
}

const NOTHING_SHOWN = {
  invocation: undefined,
  records: [],
  summary: undefined,
  nodes: new Map<NodeId, NodeRun>(),
  trace: undefined,
  outcome: undefined,
  isLoading: false,
  problem: undefined,
  selectedSeq: undefined,
} as const;

const INITIAL_RUN_STATE: RunState = {
  dag: undefined,
  chosen: undefined,
  follow: true,
  ...NOTHING_SHOWN,
};

type RunStatus = InvocationStatus['status'];

export const VIEW_INTERVAL_MS = 100;
/**
 * Following stays on a run for this long, so that it can be read. A run that has not ended replaces it only
 * after it has been the newest for as long, and has something to show.
 */
export const DWELL_MS = 1_000;

type Known = Pick<RunState, 'summary' | 'outcome' | 'trace'>;

export const isOpen = (status: RunStatus | undefined): boolean =>
  status === 'running' || status === 'suspended';

/** The shown invocation's status, if known. A final one from any source wins, and else the freshest. */
export function shownStatus({ summary, outcome, trace }: Known): RunStatus | undefined {
  const folded: RunStatus | undefined =
    summary?.waitsAt === undefined ? summary?.status : 'suspended';
  const known = [folded, outcome?.status, trace?.status];
  return (
    known.find((status) => status !== undefined && !isOpen(status)) ??
    outcome?.status ??
    (trace?.status === 'suspended' ? trace.status : (folded ?? trace?.status))
  );
}

/**
 * Prefers the outcome's duration: in a stored run, the event's duration may differ from it.
 * Waits are left out.
 */
export const shownDurationUs = ({ summary, outcome }: Omit<Known, 'trace'>): number | undefined =>
  outcome?.durationMs === undefined
    ? summary?.durationUs
    : Math.round((outcome.durationMs - (outcome.waitedMs ?? 0)) * 1_000);

export interface RunStoreDependencies extends Timers {
  readonly loadTrace: (id: InvocationId) => Promise<ApiResult<InvocationTrace>>;
  readonly loadOutcome: (id: InvocationId) => Promise<ApiResult<InvocationStatus>>;
  readonly source: LiveSource;
}

/** The requests already made for an invocation, so that a failed one is not repeated on every refresh. */
interface Requested {
  readonly trace: boolean;
  /** The {@link stageOf} the run at the last request. */
  readonly outcome: string | undefined;
}

const ENDED = 'ended';

/** Changes whenever the outcome must be loaded: at each checkpoint, each later segment and the end. */
function stageOf(known: Known): string | undefined {
  const status = shownStatus(known);
  if (!isOpen(status)) return status && ENDED;
  const { segment, waitsAt } = known.summary ?? {};
  const hasWaited = status === 'suspended' || (segment ?? waitsAt) !== undefined;
  return hasWaited ? `${segment} ${waitsAt?.length}` : undefined;
}

const NOTHING_REQUESTED: Requested = { trace: false, outcome: undefined };

export class RunStore {
  readonly state: StoreApi<RunState> = createStore(() => INITIAL_RUN_STATE);
  readonly #live: StoreApi<LiveState>;
  readonly #deps: RunStoreDependencies;
  readonly #refreshSoon: () => void;
  #shownSinceMs = 0;
  /** The DAG's newest run while following has not moved on to it, and whether its trace is loading. */
  #waiting: { invocation: InvocationId; sinceMs: number; isLoading?: true } | undefined;
  readonly #cursor = new RunCursor();
  #requested = NOTHING_REQUESTED;
  /** The numbers of the newest request for an outcome, and of the newest that was answered. */
  readonly #outcomeLoads = { sent: 0, answered: 0 };
  /** The status from which `nodes` was last derived. */
  #drawnStatus: RunStatus | undefined;
  /** The records shown when the server restarted. They stay until the new server supplies any. */
  #recordsBeforeRestart: readonly EventRecord[] = [];
  /** Whether a draft's run was started elsewhere. Events do not tell of drafts; only the outcome does. */
  readonly #isForeign = new Map<InvocationId, boolean>();
  /** The run that following goes back to from a foreign draft. */
  #lastOutcome: InvocationStatus | undefined;

  constructor(live: StoreApi<LiveState>, deps: RunStoreDependencies) {
    this.#live = live;
    this.#deps = deps;
    this.#refreshSoon = throttle(VIEW_INTERVAL_MS, () => this.#refresh(true), deps);
    live.subscribe((now, before) => {
      if (this.#onLiveChange(now, before)) this.#refreshSoon();
    });
    deps.source.subscribe((message) => {
      if (message.type === 'hello') this.#watchEnd();
      if (message.type === 'ended') void this.#loadOutcome(message.invocation);
    });
  }

  /**
   * Shows the invocation `chosen`; without one, the newest of `dag` while following is on.
   *
   * @param own the run that this tab has started last. Following leaves the runs of other drafts.
   */
  readonly show = (
    dag: DagName | undefined,
    chosen: InvocationId | undefined,
    own?: InvocationId,
  ): void => {
    if (own !== undefined) this.#isForeign.set(own, false);
    const state = this.state.getState();
    if (state.dag === dag && state.chosen === chosen) return;
    this.state.setState({ dag, chosen });
    this.#refresh();
  };

  readonly setFollow = (follow: boolean): void => {
    this.state.setState({ follow });
    this.#refresh();
  };

  readonly selectRecord = (selectedSeq: number | undefined): void => {
    this.state.setState({ selectedSeq });
  };

  /** Asks for the state of a run that has not ended. Not every change of its waits has an event. */
  readonly reload = async (): Promise<void> => {
    const { invocation } = this.state.getState();
    if (invocation !== undefined) await this.#loadOutcome(invocation);
  };

  /** Handles restarts and gaps. Returns whether the shown run needs a refresh. */
  #onLiveChange(now: LiveState, before: LiveState): boolean {
    const { invocation, dag, trace } = this.state.getState();
    const isNewCluster = now.cluster !== before.cluster;
    if (isNewCluster && before.cluster !== undefined) {
      this.#recordsBeforeRestart = this.state.getState().records;
      this.#requested = NOTHING_REQUESTED;
      // Sequence numbers restart with the server, so the old trace must not be merged with new records.
      this.state.setState({ trace: undefined });
    }
    // After a gap the trace must be loaded again.
    const hasEvents =
      invocation !== undefined &&
      now.invocations.get(invocation) !== before.invocations.get(invocation);
    if (now.skipped !== before.skipped || (hasEvents && hasCheckpoint(trace)))
      this.#requested = { ...this.#requested, trace: false };
    return (
      isNewCluster ||
      hasEvents ||
      (dag !== undefined && now.newestOf.get(dag) !== before.newestOf.get(dag))
    );
  }

  /** @param mayDwell false for a change by the user, which must show immediately */
  #refresh(mayDwell = false): void {
    const invocation = this.#chooseInvocation(mayDwell);
    if (invocation === undefined) return;
    const streamed = this.#live.getState().invocations.get(invocation);
    const state = this.state.getState();
    // Only the trace of a moved run names its nodes as the newer DAG does.
    const isMoved = state.outcome?.moves !== undefined;
    const isStreamed = streamed?.isComplete === true && !isMoved;
    const isStreamUsed = streamed !== undefined && (isStreamed || !hasCheckpoint(state.trace));
    const known = mergeRecords(state.trace?.events ?? [], isStreamUsed ? streamed.records : []);
    const records = known.length === 0 ? this.#recordsBeforeRestart : known;
    const isRestarted = known.length > 0 && this.#recordsBeforeRestart.length > 0;
    if (isRestarted) this.#recordsBeforeRestart = [];
    const isReplaced = isMoved && records[0] !== state.records[0];
    const hasChanged = isRestarted || isReplaced || records.length !== state.records.length;
    const { summary, nodes } = this.#cursor.seek(records);
    const status = shownStatus({ ...state, summary });
    if (hasChanged || status !== this.#drawnStatus) {
      this.#drawnStatus = status;
      const drawn = state.outcome?.isDryRun === true ? withoutCommit(nodes) : nodes;
      this.state.setState({ records, summary, nodes: nodesAfter(status, drawn) });
    }
    this.#loadMissing(invocation, isStreamed);
  }

  #chooseInvocation(mayDwell: boolean): InvocationId | undefined {
    const { dag, chosen, follow, invocation: shown } = this.state.getState();
    const newest = dag === undefined ? undefined : this.#newestToFollow(dag);
    const followed = () =>
      mayDwell && this.#isForeign.get(shown ?? '') !== true ? this.#followed(newest) : newest;
    const invocation = chosen ?? (follow ? followed() : undefined);
    if (shown !== invocation) this.#replace(invocation);
    return invocation;
  }

  #newestToFollow(dag: DagName): InvocationId | undefined {
    const newest = this.#live.getState().newestOf.get(dag);
    if (this.#isForeign.get(newest ?? '') !== true) return newest;
    return this.#lastOutcome?.dag === dag ? this.#lastOutcome.invocation : undefined;
  }

  #replace(invocation: InvocationId | undefined, trace?: InvocationTrace): void {
    this.#shownSinceMs = this.#deps.nowMs();
    this.#recordsBeforeRestart = [];
    this.#requested = { ...NOTHING_REQUESTED, trace: trace !== undefined };
    this.state.setState({ ...NOTHING_SHOWN, invocation, trace });
  }

  /** The run to show now, on the way to the newest. An empty run never replaces one that shows something. */
  #followed(newest: InvocationId | undefined): InvocationId | undefined {
    const { invocation: shown, summary, isLoading } = this.state.getState();
    if (newest === undefined || newest === shown) return newest;
    if (summary === undefined) return isLoading ? shown : newest;
    const [live, nowMs] = [this.#live.getState(), this.#deps.nowMs()];
    if (this.#waiting?.invocation !== newest)
      this.#waiting = { invocation: newest, sinceMs: nowMs };
    if (this.#waiting.isLoading === true) return shown;
    this.#refreshSoon();
    if (nowMs - this.#shownSinceMs < DWELL_MS) return shown;
    const finished = newerFinishedRun(live, summary);
    if (finished !== undefined && this.#isForeign.get(finished) !== true) return finished;
    if (nowMs - this.#waiting.sinceMs < DWELL_MS) return shown;
    const streamed = live.invocations.get(newest);
    if (streamed?.isComplete === true)
      return streamed.records.some(({ kind }) => kind === 'function.started') ? newest : shown;
    this.#waiting.isLoading = true;
    void this.#followWithTrace(newest);
    return shown;
  }

  /** Loads first, because the nodes would be empty meanwhile. */
  async #followWithTrace(invocation: InvocationId): Promise<void> {
    const response = await this.#deps.loadTrace(invocation);
    const { dag = '', chosen, follow } = this.state.getState();
    const isNewest = this.#live.getState().newestOf.get(dag) === invocation;
    if (!response.ok || !isNewest || !follow || chosen !== undefined) return;
    this.#replace(invocation, response.value);
    this.#refresh();
  }

  #loadMissing(invocation: InvocationId, isStreamed: boolean): void {
    // Before the first hello it is unknown whether the stream will replay the invocation.
    const isStreamKnown = this.#live.getState().cluster !== undefined;
    const { trace, isLoading } = this.state.getState();
    const isBusy = isLoading && hasCheckpoint(trace);
    if (isStreamKnown && !isStreamed && !isBusy && !this.#requested.trace) {
      this.#requested = { ...this.#requested, trace: true };
      void this.#loadTrace(invocation);
    }
    const stage = stageOf(this.state.getState());
    if (stage !== undefined && stage !== this.#requested.outcome) {
      this.#requested = { ...this.#requested, outcome: stage };
      void this.#loadOutcome(invocation);
    }
  }

  async #loadTrace(invocation: InvocationId): Promise<void> {
    this.state.setState({ isLoading: true });
    const response = await this.#deps.loadTrace(invocation);
    if (this.state.getState().invocation !== invocation) return;
    this.state.setState(
      response.ok
        ? { isLoading: false, trace: response.value, problem: undefined }
        : { isLoading: false, problem: response.problem },
    );
    this.#refresh(true);
    this.#watchEnd();
  }

  /** An untraced run emits no end event, so ask the stream to report its end. Needed on every connection. */
  #watchEnd(): void {
    const state = this.state.getState();
    if (state.trace?.events.length === 0 && shownStatus(state) === 'running')
      this.#deps.source.send({ type: 'watch', invocation: state.trace.invocation });
  }

  async #loadOutcome(invocation: InvocationId): Promise<void> {
    const loads = this.#outcomeLoads;
    const number = (loads.sent += 1);
    const response = await this.#deps.loadOutcome(invocation);
    const { invocation: shown, outcome: before } = this.state.getState();
    if (shown === invocation && response.ok && number > loads.answered) {
      loads.answered = number;
      if (!isOpen(response.value.status)) this.#requested = { ...this.#requested, outcome: ENDED };
      // The stream may have missed the segments in between.
      if (isOpen(before?.status) && before?.status !== response.value.status)
        this.#requested = { ...this.#requested, trace: false };
      const { isDraft, isDryRun, moves } = response.value;
      if (before !== undefined && before.moves?.at(-1)?.at !== moves?.at(-1)?.at)
        this.#requested = { ...this.#requested, trace: false };
      if (isDraft === true && !this.#isForeign.has(invocation))
        this.#isForeign.set(invocation, true);
      if (isDryRun === true) this.#drawnStatus = undefined;
      else if (this.#isForeign.get(invocation) !== true) this.#lastOutcome = response.value;
      this.state.setState({ outcome: response.value });
      this.#refresh(true);
    }
  }
}

/**
 * Such a trace may span several starts of the server, and then numbers its events unlike the stream. So it is
 * loaded again instead of being merged.
 */
const hasCheckpoint = (trace: InvocationTrace | undefined): boolean =>
  trace?.events.some(({ kind }) => kind === 'invocation.suspended') === true;

/** The events of a dry run are those of a run that has succeeded. */
const withoutCommit = (nodes: RunState['nodes']): RunState['nodes'] =>
  new Map([...nodes].map(([id, run]) => [id, { ...run, uncommitted: new Set(run.writes) }]));

export const runStoreOf = perBackend(
  (backend) =>
    new RunStore(backend.live, {
      ...pageTimers,
      loadTrace: (id) => getTrace(backend, id),
      loadOutcome: (id) => getInvocation(backend, id),
      source: backend.stream,
    }),
);

export const useRun = <T>(selector: (state: RunState) => T): T =>
  useStore(runStoreOf(useBackend()).state, selector);

/**
 * One invocation's records from two places: its trace and the stream. Each record once, in order of
 * `seq`. Pure.
 */
function mergeRecords(
  traced: readonly EventRecord[],
  streamed: readonly EventRecord[],
): readonly EventRecord[] {
  if (traced.length === 0) return streamed;
  if (streamed.length === 0) return traced;
  const bySeq = new Map<number, EventRecord>();
  for (const record of traced) bySeq.set(record.seq, record);
  for (const record of streamed) bySeq.set(record.seq, record);
  return [...bySeq.values()].toSorted((a, b) => a.seq - b.seq);
}
