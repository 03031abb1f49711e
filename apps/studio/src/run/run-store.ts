/**
 * The invocation that the screen shows. Its records come from the stream if the stream has them all,
 * otherwise from its trace. Streamed updates are throttled to ten a second.
 */
import {
  type EventRecord,
  type InvocationStatus,
  type InvocationSummary,
  type InvocationTrace,
  type NodeRun,
  nodesAfter,
  RunCursor,
} from '@stormglass/contract';
import type { DagName, InvocationId, NodeId } from '@stormglass/core';
import { useStore } from 'zustand';
import { createStore, type StoreApi } from 'zustand/vanilla';
import { getInvocation, getTrace } from '../api/invocations.ts';
import type { Answer, ApiProblem } from '../api/request.ts';
import type { LiveSource } from '../live/live-source.ts';
import type { LiveState } from '../live/live-store.ts';
import { liveStore, serverSource } from '../live/stream.ts';
import { mergeRecords } from './merge-records.ts';
import { paced, pagePace, type PaceSurroundings } from '../live/pace.ts';
import { documentStore } from '../document/document-store.ts';
import { idsOverTime } from '../document/node-renames.ts';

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
  /** The full result or problem, loaded once the invocation has ended. */
  readonly outcome: InvocationStatus | undefined;
  readonly isLoading: boolean;
  /** Why the invocation cannot be shown. */
  readonly problem: ApiProblem | undefined;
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
/** Switching runs redraws every node, so following stays on each run for a time that grows with the DAG. */
const DWELL_PER_NODE_MS = 10;
const DWELL_MAX_MS = 2_000;

type Known = Pick<RunState, 'summary' | 'outcome' | 'trace'>;

/** The shown invocation's status, if known. A final status from any source wins over `running`. */
export function shownStatus({ summary, outcome, trace }: Known): RunStatus | undefined {
  const known = [summary?.status, outcome?.status, trace?.status];
  return (
    known.find((status) => status !== undefined && status !== 'running') ??
    known.find((status) => status !== undefined)
  );
}

/**
 * Prefers the outcome's duration: in runs stored by earlier releases, the event's duration differs from it.
 */
export const shownDurationUs = ({ summary, outcome }: Omit<Known, 'trace'>): number | undefined =>
  outcome?.durationMs === undefined ? summary?.durationUs : Math.round(outcome.durationMs * 1_000);

export interface RunSurroundings extends PaceSurroundings {
  readonly loadTrace: (id: InvocationId) => Promise<Answer<InvocationTrace>>;
  readonly loadOutcome: (id: InvocationId) => Promise<Answer<InvocationStatus>>;
  readonly source: LiveSource;
}

/** The requests already made for an invocation, so that a failed one is not repeated on every refresh. */
interface Asked {
  readonly invocation: InvocationId | undefined;
  readonly trace: boolean;
  readonly outcome: boolean;
}

const NOTHING_ASKED: Asked = { invocation: undefined, trace: false, outcome: false };

export class RunStore {
  readonly state: StoreApi<RunState> = createStore(() => INITIAL_RUN_STATE);
  readonly #live: StoreApi<LiveState>;
  readonly #world: RunSurroundings;
  readonly #refreshSoon: () => void;
  #shownSinceMs = 0;
  readonly #cursor = new RunCursor();
  #asked = NOTHING_ASKED;
  /** The status from which `nodes` was last derived. */
  #drawnStatus: RunStatus | undefined;
  /** The records shown when the server restarted. They stay until the new server supplies any. */
  #kept: readonly EventRecord[] = [];

  constructor(live: StoreApi<LiveState>, world: RunSurroundings) {
    this.#live = live;
    this.#world = world;
    this.#refreshSoon = paced(VIEW_INTERVAL_MS, () => this.#refresh(true), world);
    live.subscribe((now, before) => {
      if (this.#isNews(now, before)) this.#refreshSoon();
    });
    world.source.subscribe((message) => {
      if (message.type === 'hello') this.#watchEnd();
      if (message.type === 'ended') void this.#loadOutcome(message.invocation);
    });
  }

  /** Shows the invocation `chosen`; without one, the newest of `dag` while following is on. */
  readonly show = (dag: DagName | undefined, chosen: InvocationId | undefined): void => {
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

  #isNews(now: LiveState, before: LiveState): boolean {
    const { invocation, dag } = this.state.getState();
    const isNewCluster = now.cluster !== before.cluster;
    if (isNewCluster && before.cluster !== undefined) {
      this.#kept = this.state.getState().records;
      this.#asked = NOTHING_ASKED;
      // Sequence numbers restart with the server, so the old trace must not be merged with new records.
      this.state.setState({ trace: undefined });
    }
    // After a gap the trace must be loaded again.
    if (now.skipped !== before.skipped) this.#asked = { ...this.#asked, trace: false };
    return (
      isNewCluster ||
      (invocation !== undefined &&
        now.invocations.get(invocation) !== before.invocations.get(invocation)) ||
      (dag !== undefined && now.newestOf.get(dag) !== before.newestOf.get(dag))
    );
  }

  /** @param mayDwell false for a change by the user, which must show immediately */
  #refresh(mayDwell = false): void {
    const invocation = this.#chooseInvocation(mayDwell);
    if (invocation === undefined) return;
    const streamed = this.#live.getState().invocations.get(invocation);
    const state = this.state.getState();
    const known = mergeRecords(state.trace?.events ?? [], streamed?.records ?? []);
    const records = known.length === 0 ? this.#kept : known;
    const isAnew = known.length > 0 && this.#kept.length > 0;
    if (isAnew) this.#kept = [];
    const isNews = isAnew || records.length !== state.records.length;
    const { summary, nodes } = this.#cursor.seek(records);
    const status = shownStatus({ ...state, summary });
    if (isNews || status !== this.#drawnStatus) {
      this.#drawnStatus = status;
      this.state.setState({ records, summary, nodes: nodesAfter(status, nodes) });
    }
    this.#askFor(invocation, streamed?.isComplete === true);
  }

  #chooseInvocation(mayDwell: boolean): InvocationId | undefined {
    const { dag, chosen, follow, invocation: shown } = this.state.getState();
    const newest = dag === undefined ? undefined : this.#live.getState().newestOf.get(dag);
    const invocation = chosen ?? (follow ? newest : undefined);
    if (shown !== invocation) {
      if (mayDwell && this.#isDwelling()) {
        this.#refreshSoon();
        return shown;
      }
      this.#shownSinceMs = this.#world.nowMs();
      this.#kept = [];
      this.state.setState({ ...NOTHING_SHOWN, invocation });
    }
    if (this.#asked.invocation !== invocation) this.#asked = { ...NOTHING_ASKED, invocation };
    return invocation;
  }

  #isDwelling(): boolean {
    const { invocation = '', nodes } = this.state.getState();
    const dwellMs = Math.min(DWELL_MAX_MS, nodes.size * DWELL_PER_NODE_MS);
    return (
      this.#live.getState().invocations.has(invocation) &&
      this.#world.nowMs() - this.#shownSinceMs < dwellMs
    );
  }

  #askFor(invocation: InvocationId, isStreamed: boolean): void {
    // Before the first hello it is unknown whether the stream will replay the invocation.
    const isStreamKnown = this.#live.getState().cluster !== undefined;
    if (isStreamKnown && !isStreamed && !this.#asked.trace) {
      this.#asked = { ...this.#asked, trace: true };
      void this.#loadTrace(invocation);
    }
    const status = shownStatus(this.state.getState());
    if (status !== undefined && status !== 'running' && !this.#asked.outcome) {
      this.#asked = { ...this.#asked, outcome: true };
      void this.#loadOutcome(invocation);
    }
  }

  async #loadTrace(invocation: InvocationId): Promise<void> {
    this.state.setState({ isLoading: true });
    const answer = await this.#world.loadTrace(invocation);
    if (this.state.getState().invocation !== invocation) return;
    this.state.setState(
      answer.ok
        ? { isLoading: false, trace: answer.value, problem: undefined }
        : { isLoading: false, problem: answer.problem },
    );
    this.#refresh();
    this.#watchEnd();
  }

  /** An untraced run emits no end event, so ask the stream to report its end. Needed on every connection. */
  #watchEnd(): void {
    const state = this.state.getState();
    if (state.trace?.events.length === 0 && shownStatus(state) === 'running')
      this.#world.source.send({ type: 'watch', invocation: state.trace.invocation });
  }

  async #loadOutcome(invocation: InvocationId): Promise<void> {
    const answer = await this.#world.loadOutcome(invocation);
    if (this.state.getState().invocation === invocation && answer.ok) {
      this.#asked = { ...this.#asked, outcome: true };
      this.state.setState({ outcome: answer.value });
      this.#refresh(true);
    }
  }
}

export const runStore = new RunStore(liveStore, {
  ...pagePace,
  loadTrace: getTrace,
  loadOutcome: getInvocation,
  source: serverSource,
});

export const useRun = <T>(selector: (state: RunState) => T): T =>
  useStore(runStore.state, selector);

/** The node may have been renamed in the editor since it ran. */
export function runOfNode({ nodes }: RunState, node: NodeId): NodeRun | undefined {
  if (nodes.size === 0 || nodes.has(node)) return nodes.get(node);
  return nodes.get(
    idsOverTime(documentStore.getState().history, node).find((id) => nodes.has(id)) ?? node,
  );
}

export const useNodeRun = (node: NodeId | undefined): NodeRun | undefined =>
  useRun((state) => (node === undefined ? undefined : runOfNode(state, node)));
