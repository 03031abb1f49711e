/**
 * Which invocation the screen shows, and everything known of it: from the stream while the stream has
 * all of it, else from its trace. Views follow at most ten times a second.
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
  /** Asked for when the stream does not have all of it. */
  readonly trace: InvocationTrace | undefined;
  /** Whole results and the problem, once it has ended. */
  readonly outcome: InvocationStatus | undefined;
  readonly isLoading: boolean;
  /** Why the invocation cannot be shown. */
  readonly problem: ApiProblem | undefined;
  /** The record that a person points at, by `seq`. */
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
/** Another run redraws every node, so a large DAG that is followed stays with each run for a while. */
const DWELL_PER_NODE_MS = 10;
const DWELL_MAX_MS = 2_000;

type Known = Pick<RunState, 'summary' | 'outcome' | 'trace'>;

/**
 * How the shown invocation stands; `undefined` while nobody knows. Whoever has seen its end knows
 * more than whoever has not.
 */
export function shownStatus({ summary, outcome, trace }: Known): RunStatus | undefined {
  const known = [summary?.status, outcome?.status, trace?.status];
  return (
    known.find((status) => status !== undefined && status !== 'running') ??
    known.find((status) => status !== undefined)
  );
}

/** The record comes first: in runs that earlier releases kept, the event has a duration of its own. */
export const shownDurationUs = ({ summary, outcome }: Omit<Known, 'trace'>): number | undefined =>
  outcome?.durationMs === undefined ? summary?.durationUs : Math.round(outcome.durationMs * 1_000);

export interface RunSurroundings extends PaceSurroundings {
  readonly loadTrace: (id: InvocationId) => Promise<Answer<InvocationTrace>>;
  readonly loadOutcome: (id: InvocationId) => Promise<Answer<InvocationStatus>>;
  readonly source: LiveSource;
}

/** What was asked for already, so that a failure is not asked again ten times a second. */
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
  /** With which the nodes were drawn last. */
  #drawnStatus: RunStatus | undefined;
  /** What was on the screen when the server started anew: better than nothing until the trace answers. */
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

  /** The screen is about this DAG, and about this invocation when one is named. */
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
      // Its numbers begin anew: what one start tells is never mixed with what another one told.
      this.state.setState({ trace: undefined });
    }
    // What was skipped has to be asked for.
    if (now.skipped !== before.skipped) this.#asked = { ...this.#asked, trace: false };
    return (
      isNewCluster ||
      (invocation !== undefined &&
        now.invocations.get(invocation) !== before.invocations.get(invocation)) ||
      (dag !== undefined && now.newestOf.get(dag) !== before.newestOf.get(dag))
    );
  }

  /** @param mayDwell false where a person has asked for the change */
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
    // Before the first hello nobody knows what the stream will bring.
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

  /** No event tells of the end of a run without a trace. Each connection is asked anew. */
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
