/**
 * One attempt of an invocation as one executor sees it: the DAG with its arguments and placement, the
 * triggers received, and the calls running here.
 */
import {
  type CallId,
  type Capsule,
  type DagNode,
  decideNode,
  disagreementOf,
  decodeSessionToken,
  type Dependencies,
  type EncodedValue,
  type ExecutorId,
  fail,
  type Failure,
  type FunctionDefinition,
  type InvocationId,
  type Key,
  keysReadAfter,
  levelTraits,
  MAIN_SPACE,
  must,
  NO_DEPENDENCIES,
  type NodeDecision,
  type NodeId,
  parameterOf,
  type ProtocolStrategies,
  type Result,
  type Session,
  type SessionToken,
  type SpaceId,
  spaceOf,
  startSession,
  succeed,
  unreadableToken,
  type VectorClock,
  type WorkerId,
} from '@stormglass/core';
import { NESTED_CALLS_TRACED_MAX, runLimitsOf } from '../../limits.ts';
import type { Chunk, CloudReply, CloudRequest, CpuBudget } from '../../ports/function-host.ts';
import type { Cancel } from '../../ports/timers.ts';
import type { MessageOf } from '../../protocol/role-message.ts';
import type { Argument } from '../../protocol/to-executor.ts';
import type { EarlyValues } from '../../protocol/values/early-values.ts';
import type { StepQueue } from '../../turns/step-queue.ts';
import { withDefaults } from './argument-sources.ts';
import type { CallTally, TraceRoom } from './call-tally.ts';
import type { CallTimer } from './call-timer.ts';
import { type Callees, parametersOf, signaturesIn } from './callees.ts';
import type { FlushedWrites } from './flushed-writes.ts';
import type { KeyOrder } from './key-order.ts';
import type { Mailbox } from './mailbox.ts';
import {
  inSequence,
  type Neighbours,
  neighboursIn,
  NO_OUTGOING,
  type Outgoing,
  sequenceOf,
} from './neighbours.ts';
import type { PutPipeline } from './put-pipeline.ts';
import type { RequestBases } from './request-basis.ts';
import type { TryResponses } from './try-responses.ts';
import { WriteBudget } from './space-requests.ts';
import type { TraceBudget } from './trace-budget.ts';
import { type Trigger, TriggerInbox } from './trigger-inbox.ts';
import type { ClockReadings } from '../../protocol/values/clock-readings.ts';
import { AttemptClocks } from './attempt-clocks.ts';
import type { RecordedCall } from '../../protocol/values/replay.ts';

/** The position of a nested call among its enclosing calls. */
export interface Nesting {
  /** The number of enclosing sub-DAGs and invokes. */
  readonly depth: number;
  /** The number of functions that are waiting for the call in `cloud.invoke`. */
  readonly callers: number;
  /** The earliest deadline of the enclosing sub-DAGs, in microseconds since the cluster started. */
  readonly deadlineUs: number;
  /** An untraced call emits events only if it fails. */
  readonly isTraced: boolean;
  readonly tally: CallTally;
  /** The sub-DAG that contains the call: its nodes, and the prefix of their paths. */
  readonly scope?: { readonly prefix: string; readonly nodes: readonly DagNode[] } | undefined;
}

export const OUTERMOST = { depth: 0, callers: 0, deadlineUs: Infinity } as const;

/** The requests of one call that run other functions, or signal other runs. */
export interface Callings {
  /** Takes a request whose effect waits for the commit. */
  readonly defer: (
    request: Extract<CloudRequest, { type: 'start' | 'resume' | 'cancel' }>,
    reply: (reply: CloudReply) => void,
  ) => void;
  readonly invoke: (
    request: Extract<CloudRequest, { type: 'invoke' }>,
    reply: (reply: CloudReply) => void,
  ) => void;
  /** Whether every request is answered or aborted. */
  readonly isIdle: boolean;
  /** Calls `then` once every request is answered or aborted. */
  readonly whenIdle: (then: () => void) => void;
  /** Stops the callees, and drops their writes. */
  readonly abort: () => void;
}

/** The response that a call streams. */
export interface Streaming {
  /** A chunk has been sent, or the response's flush. */
  readonly hasSent: boolean;
  /** The size of the body so far. Absent before the first chunk. */
  readonly bytes: number | undefined;
  /** Asks the gateway to report when the caller disconnects. Does nothing if it has already been asked. */
  readonly listen: () => void;
  readonly onChunk: (chunk: Chunk, reply: (reply: CloudReply) => void) => void;
  /** The call's result: `{streamedBytes}`, or a generator's unsent values as `{streamedEvents}`. */
  readonly resultOf: (returned: EncodedValue | undefined) => EncodedValue | undefined;
}

/**
 * Asks the scheduler to commit the session. `then` runs only on success, since a refusal ends the attempt.
 */
export type SendCommit = (session: Session, then: () => void) => void;

/** The `cloud.commit()` of one call. */
export interface Committing {
  /** Whether a commit has succeeded and the call has requested no change since. */
  readonly isAllCommitted: boolean;
  readonly commit: (reply: (reply: CloudReply) => void, send: SendCommit) => void;
  /** Call before the call's session gets a request. */
  readonly onRequest: (request: CloudRequest) => void;
}

/** The read-only transactions of one call at `serializable` whose run cannot restart. */
export interface Transactions {
  /** The call is a stream that ends a transaction at each chunk, so its chunks and requests need no locks. */
  readonly isStreaming: boolean;
  /** Whether these keys may be read without their locks. */
  readonly needsNoLock: (keys: readonly Key[]) => boolean;
  /** These two may end the transaction before they call `then`. */
  readonly beforeChunk: (then: () => void) => void;
  readonly beforeReread: (then: () => void) => void;
  /** Call when the function begins to wait for a timer, a response or a message. */
  readonly beforePause: (then: () => void) => void;
  /** Call when the function has returned, and its requests have had their turns. */
  readonly beforeReturn: () => void;
  /** Call before the call's session gets a request. */
  readonly onRequest: (request: CloudRequest) => void;
  /** Call when the session has been committed although the function did not ask for that. */
  readonly onCommittedForResponse: (session: Session) => void;
}

/**
 * A function call of the attempt that runs on this executor. List items that run within one entry into the
 * isolate reuse the same object.
 */
export interface Call extends CallId {
  readonly local: LocalAttempt;
  readonly worker: WorkerId;
  readonly executor: ExecutorId;
  /** The call's address. */
  readonly id: string;
  readonly definition: FunctionDefinition;
  readonly mailbox: Mailbox;
  readonly startedUs: number;
  readonly timer: CallTimer;
  session: Session;
  /** `undefined` for a node of the run's own DAG. */
  readonly nesting: Nesting | undefined;
  /** Created at the first `cloud.invoke`, start or signal. */
  callings: Callings | undefined;
  /** `undefined` if the call is not traced. */
  traceBudget: TraceBudget | undefined;
  /** Counts the groups of reads that the function asked for together. */
  readGroup: number;
  /** Writes that the cache has not answered yet. */
  writesWaiting: number;
  /** Created at the first write. */
  keyOrder: KeyOrder | undefined;
  /**
   * Created at the first `cloud.list`. Only one list runs at a time, since each keeps all storage nodes busy.
   */
  lists?: StepQueue;
  /**
   * Created at the first update. For each key, the version of the session's own write when the update read
   * it.
   */
  updates?: Map<Key, VectorClock>;
  /** For each key, the expiry time of the value that its last update read, in milliseconds since 1970. */
  expiries?: Map<Key, number>;
  /** Only in a replay. */
  recorded?: RecordedCall;
  /** Created at the first chunk. */
  stream?: Streaming;
  /** The function's readings of the clock so far. */
  clock?: ClockReadings | undefined;
  /** The function may have drawn a UUID or a random number from the run's seed. */
  usesSeed?: true | undefined;
  /** The call has made an unsafe request. */
  hasSent?: true;
  /**
   * The receipts for the call's requests and key listings. They are added to its session when it returns or
   * commits.
   */
  receipts?: string[];
  /** Created once a lock or a commit may hold back the call's later requests. */
  inTurn?: StepQueue;
  /** Created at the first `cloud.commit()`. */
  commits?: Committing;
  transactions?: Transactions;
  /**
   * The call's repeated reads at `serializable`, when it last had them checked, and their keys since then.
   */
  rereads?: { count: number; askedUs: number; readonly keys: Set<Key> };
  /** How often the call has slept and then read a key again, since it last did anything else. */
  idle?: { readonly rounds: number; readonly hasSlept: boolean } | undefined;
  /** The texts of the call's queries at `serializable`, to notice one that is repeated. */
  queries?: Set<string>;
  /** Created at the first flush. */
  flushedWrites: FlushedWrites | undefined;
  /**
   * Puts and deletes that the cache could not answer immediately. At `WAITED_PUTS_MAX` they get a pipeline.
   */
  waitedPuts: number;
  pipeline: PutPipeline | undefined;
  /** Keys and bytes accessed so far, as a fraction of the bulk threshold. */
  bulkShare: number;
  /** Set when the function returns with writes pending; called when all are done or one is refused. */
  onWritten: ((failure: Failure | undefined) => void) | undefined;
  /** Reads, writes and flushes that are sent and not answered. */
  unanswered: number;
  /** Set when the function has ended and the call waits for those answers. */
  onSettled: (() => void) | undefined;
  /** Set while a `cloud.commit()` is waiting for those answers. */
  onAnswered?: (() => void) | undefined;
}

/** Counts a request of the call as unanswered until `take` has received the answer. */
export function awaited<Answer>(
  call: Call,
  take: (answer: Answer) => void,
): (answer: Answer) => void {
  call.unanswered += 1;
  return (answer) => {
    const { onSettled } = call;
    call.unanswered -= 1;
    take(answer);
    if (call.unanswered === 0) (onSettled ?? call.onAnswered)?.();
  };
}

/** Calls `then` once the call's reads, writes and flushes are answered, unless the call fails meanwhile. */
export function whenAnswered(call: Call, then: () => void): void {
  call.onAnswered = () => {
    call.onAnswered = undefined;
    if (call.onSettled === undefined && call.local.calls.has(call) && !call.local.hasReported)
      then();
  };
  if (call.unanswered === 0) call.onAnswered();
}

/** Memoised by node list, which the attempts of one plan share. */
const nodeIndexes = new WeakMap<readonly DagNode[], ReadonlyMap<NodeId, DagNode>>();

function nodesById(nodes: readonly DagNode[]): ReadonlyMap<NodeId, DagNode> {
  const known = nodeIndexes.get(nodes);
  if (known !== undefined) return known;
  const index = new Map(nodes.map((node) => [node.id, node]));
  nodeIndexes.set(nodes, index);
  return index;
}

const FOREIGN_TOKEN: Failure = {
  type: 'invalid-session',
  detail: 'The session token belongs to another space. Start without a token.',
};

const isTokenOf = (space: SpaceId, { causalContext, seen }: SessionToken): boolean =>
  [...causalContext.keys(), ...seen.keys()].every((key) => spaceOf(key) === space);

/**
 * Computes this executor's CPU budget. The executors of a worker share its thread, so each gets a part of the
 * time in proportion to its number of nodes.
 */
function cpuBudgetOf(
  { space, sliceMs, schedule }: MessageOf<'executor.start'>,
  worker: WorkerId,
  nodesHere: number,
): CpuBudget | undefined {
  const { cpuMs } = runLimitsOf(space);
  if (cpuMs === Infinity || sliceMs === undefined) return undefined;
  const onWorker = [...schedule.values()].filter((place) => place.worker === worker);
  return { leftMs: (cpuMs * nodesHere) / onWorker.length };
}

type Knowledge = Pick<MessageOf<'executor.trigger'>, 'clocks' | 'sharedKeys'>;

interface AwaitedList {
  readonly onShareEnded: (message: MessageOf<'executor.share-ended'>) => void;
}

interface RunningShare {
  readonly stopAfter: (index: number) => void;
}

/** The time on the controller's clock when this worker's wall clock shows `wallMs`. */
export const controllerMsAt = ({ start }: LocalAttempt, wallMs: number): number =>
  wallMs + (start.controllerAheadMs ?? 0);

export class LocalAttempt {
  readonly start: MessageOf<'executor.start'>;
  /** `undefined` for `main`, which has no write budget either. */
  readonly space: SpaceId | undefined;
  readonly writeBudget: WriteBudget | undefined;
  readonly cpuBudget: CpuBudget | undefined;
  readonly inbox: TriggerInbox;
  readonly calls = new Set<Call>();
  readonly callees: Callees;
  readonly traceRoom: TraceRoom = { left: NESTED_CALLS_TRACED_MAX };
  readonly clocks = new AttemptClocks();
  /** The scheduler knows that a call here has drawn from the run's seed. */
  hasDrawn = false;
  /** Nested calls here that have begun and not ended. */
  nestedInProgress = 0;
  /** A call here has used `cloud.invoke`. */
  hasInvoked = false;
  /** A call here has made an unsafe request. */
  hasUnsafeRequests = false;
  /** Created at the first response to a call inside a node with `retry`. */
  tryResponses: TryResponses | undefined;
  /** Created at the first flush; see `FlushedWrites`. */
  flushed: Map<Key, Capsule> | undefined;
  /** Created at the first unsafe request or chunk from a call whose commit is validated. */
  requestBases: RequestBases | undefined;
  /**
   * Part of the response may have been sent, or `cloud.commit()` has been called, so no call may be repeated.
   */
  isFinal = false;
  /** A call has ended before the cache answered all its requests. */
  hasOpenAccesses = false;
  /** The keys that calls have read with `{ shared: true }`, and that no call may write. */
  sharedKeys: Set<Key> | undefined;
  /**
   * Set once the run is final, or has sent a message at `serializable`. From then on its calls wait for
   * locks. Contains the keys that the run has locked since then, or since its latest transaction began.
   */
  lockedKeys: Set<Key> | undefined;
  /**
   * The values that the attempt sees before they are durable. In a convoy, once the attempt has ended, the
   * values that it leaves to its successor.
   */
  early: EarlyValues | undefined;
  /** `read`: a call may know an early value. `durable`: the scheduler has confirmed them all. */
  earlyStatus: 'unread' | 'read' | 'durable';
  /** Nodes and shares of lists placed on this executor that have not finished. */
  nodesLeft: number;
  /** Nodes whose triggers are complete and that have not finished, also during a back-off. */
  readonly inProgress = new Set<NodeId>();
  /** The cancel functions of the back-off timers that are running. */
  readonly backOffs = new Set<Cancel>();
  /** The scheduler has been notified that a call is waiting. */
  hasReportedWait = false;
  /** A failure or restart was sent to the scheduler, so remaining calls do not count as progress. */
  hasReported = false;
  /** The attempt was cancelled; no further call starts. */
  isCancelled = false;
  /** When the invocation times out, in the worker's running time. */
  readonly deadlineUs: number;
  /** The worker's total process pauses at the time the attempt arrived. */
  readonly processPauseBeforeUs: number;
  readonly #nodesHere: number;
  readonly #outgoing: Neighbours['outgoing'];
  readonly #incoming: Neighbours['incoming'];
  readonly #upstream: Neighbours['upstream'];
  #cancels: Set<Cancel> | undefined;
  #lists: Map<NodeId, AwaitedList> | undefined;
  #shares: Map<NodeId, RunningShare> | undefined;
  #token: Result<SessionToken> | undefined;
  #continued: Session | undefined;
  #withoutCloud: ReadonlySet<NodeId> | undefined;

  constructor(
    start: MessageOf<'executor.start'>,
    { callees, nodesHere }: { readonly callees: Callees; readonly nodesHere: number },
    {
      strategies,
      deadlineUs,
      processPauseBeforeUs = 0,
      worker,
    }: {
      readonly worker: WorkerId;
      readonly strategies: ProtocolStrategies;
      readonly deadlineUs: number;
      readonly processPauseBeforeUs?: number | undefined;
    },
  ) {
    this.start = start;
    this.space = start.space;
    this.early = start.early;
    // With several calls, assume that the early values are read: a node may receive one along an edge, and an
    // item from its list.
    this.earlyStatus = this.isOneCall ? 'unread' : 'read';
    this.writeBudget = runLimitsOf(start.space).isLimited ? new WriteBudget() : undefined;
    this.cpuBudget = cpuBudgetOf(start, worker, nodesHere);
    this.deadlineUs = deadlineUs;
    this.processPauseBeforeUs = processPauseBeforeUs;
    this.callees = callees;
    this.#nodesHere = nodesHere;
    this.nodesLeft = nodesHere;
    const drawn = neighboursIn(start.edges);
    const { outgoing, incoming, upstream } =
      start.isSequential === true ? inSequence(drawn, sequenceOf(start)) : drawn;
    this.#upstream = upstream;
    this.inbox = new TriggerInbox(upstream, strategies);
    this.#outgoing = outgoing;
    this.#incoming = incoming;
  }

  /** The fields of a message to another executor that carry what this one knows of the attempt. */
  get knowledge(): Knowledge {
    return { ...this.clocks.field, ...(this.sharedKeys && { sharedKeys: [...this.sharedKeys] }) };
  }

  /** Adds what another executor knows of the attempt. */
  learn({ clocks, sharedKeys }: Knowledge): void {
    this.clocks.add(clocks);
    for (const key of sharedKeys ?? []) (this.sharedKeys ??= new Set()).add(key);
  }

  /**
   * Whether the run locks and validates all that it reads. A scheduler of the previous release does
   * not understand the requests for that.
   */
  get locksReads(): boolean {
    return this.start.locksReads === true && this.start.isReplay !== true;
  }

  /** The cancel functions for the timers and requests of nested calls. */
  get cancels(): Set<Cancel> {
    return (this.#cancels ??= new Set());
  }

  /** The lists of local nodes that are waiting for their shares. */
  get lists(): Map<NodeId, AwaitedList> {
    return (this.#lists ??= new Map());
  }

  /** The shares received for lists whose nodes run on other executors. */
  get shares(): Map<NodeId, RunningShare> {
    return (this.#shares ??= new Map());
  }

  get invocation(): InvocationId {
    return this.start.session.invocation;
  }

  get attempt(): number {
    return this.start.session.attempt;
  }

  /**
   * The session with which the source nodes start. With a session token, it continues the token's session.
   * Fails if the token is unreadable or belongs to another space.
   */
  firstSession(): Result<Session> {
    const { session, isTokenBinding } = this.start;
    const token = this.#decodedToken();
    if (token === undefined) return succeed(session);
    if (!token.ok) return token;
    this.#continued ??= {
      ...startSession({ ...session, token: token.value, isTokenBinding }),
      ...(session.isFresh === true && { isFresh: true }),
    };
    return succeed(this.#continued);
  }

  /** The causal context of the session token; empty without a valid one. */
  tokenContext(): Dependencies {
    const token = this.#decodedToken();
    return token?.ok === true ? token.value.causalContext : NO_DEPENDENCIES;
  }

  /** Takes effect only before the first call of {@link firstSession}. */
  replaceTokenContext(causalContext: Dependencies): void {
    if (this.#token?.ok === true) this.#token = succeed({ ...this.#token.value, causalContext });
  }

  #decodedToken(): Result<SessionToken> | undefined {
    const { sessionToken, clusterStart } = this.start;
    if (sessionToken === undefined || this.#token !== undefined) return this.#token;
    const token = decodeSessionToken(sessionToken, clusterStart);
    if (token === undefined) this.#token = fail(unreadableToken(sessionToken));
    else if (isTokenOf(this.space ?? MAIN_SPACE, token)) this.#token = succeed(token);
    else this.#token = fail(FOREIGN_TOKEN);
    return this.#token;
  }

  /** Whether the attempt makes progress here, or is about to. */
  get isBusy(): boolean {
    return !this.hasReported && (this.calls.size > 0 || this.inProgress.size > 0);
  }

  /** Functions of the attempt that have finished here. */
  get finished(): number {
    return this.#nodesHere - this.nodesLeft;
  }

  /** Whether the invocation makes one call, and nothing else. */
  get isOneCall(): boolean {
    const { nodes } = this.start;
    const only = nodes.length === 1 && !this.hasInvoked ? nodes[0] : undefined;
    return (
      only !== undefined &&
      (only.retry ?? only.each ?? only.repeat ?? only.dag ?? only.wait) === undefined
    );
  }

  get trace(): boolean {
    return this.start.trace;
  }

  /** Nodes without an incoming edge that are placed on `executor`. */
  sourcesOn(executor: string): readonly DagNode[] {
    return this.start.nodes.filter(
      ({ id }) => !this.#upstream.has(id) && this.start.schedule.get(id)?.executor === executor,
    );
  }

  /** Whether an edge into the node is pending. A hidden edge decides nothing. */
  isPending(node: NodeId, triggers: ReadonlyMap<NodeId, Trigger>): boolean {
    const incoming = this.#incoming.get(node) ?? [];
    return incoming.some(({ from }) => triggers.get(from)?.isPending === true);
  }

  /** @param triggers the triggers from all upstream nodes, keyed by node */
  decide(
    node: NodeId,
    triggers: ReadonlyMap<NodeId, Trigger>,
  ): NodeDecision & { readonly disagreement?: Failure } {
    const incoming = (this.#incoming.get(node) ?? []).map(
      ({ from, parameter, required, index }) => {
        const { taken, value } = must(triggers.get(from), `${from} has triggered ${node}`);
        const brought = taken === undefined ? { value } : taken.find(({ edge }) => edge === index);
        const isTaken = brought !== undefined;
        return { from, parameter, required, index, isTaken, value: brought?.value };
      },
    );
    const decision = decideNode(
      incoming,
      (parameter) =>
        parameterOf({ parameters: parametersOf(this.callees, this.nodeOf(node)) }, parameter)
          ?.required === true && this.argumentsOf(node)?.has(parameter) !== true,
    );
    const failure =
      decision.kind === 'run' &&
      disagreementOf(this.start, signaturesIn(this.callees, this.start.edges), node, incoming);
    return failure ? { ...decision, disagreement: failure } : decision;
  }

  /** The caller's arguments for the node, and its defaults. */
  argumentsOf(node: NodeId): ReadonlyMap<string, Argument> | undefined {
    return withDefaults(this.nodeOf(node), this.start.arguments.get(node), this.space);
  }

  nodeOf(node: NodeId): DagNode {
    return must(nodesById(this.start.nodes).get(node), `${node} is a node of the DAG`);
  }

  outgoing(node: NodeId): Outgoing {
    return this.#outgoing.get(node) ?? NO_OUTGOING;
  }

  cancelWaits(): void {
    for (const cancel of this.backOffs) cancel();
    this.backOffs.clear();
    for (const cancel of this.#cancels ?? []) cancel();
    this.#cancels = undefined;
  }

  /** Nodes on `executor` that wait for one of `nodes`. */
  missingFrom(nodes: readonly NodeId[], executor: ExecutorId): readonly NodeId[] {
    const origins = new Set(nodes);
    return this.start.edges.flatMap(({ from, to }) =>
      origins.has(from) &&
      this.start.schedule.get(to)?.executor === executor &&
      !this.inbox.hasArrived(from, to)
        ? [to]
        : [],
    );
  }

  /**
   * The keys that can still be read once `from` has triggered `to`. `undefined` if any key can, or if the
   * result is stored.
   */
  keysReadAfter(from: NodeId, to: NodeId): ReadonlySet<Key> | undefined {
    const { edges, store, session, isSequential } = this.start;
    if (store !== undefined || isSequential === true) return undefined;
    const withoutCloud = (this.#withoutCloud ??= new Set(this.start.withoutCloud));
    const keysOf = (node: NodeId): readonly Key[] | undefined =>
      withoutCloud.has(node)
        ? [...(this.argumentsOf(node)?.values() ?? [])].flatMap((argument) =>
            'ref' in argument ? [argument.ref] : [],
          )
        : undefined;
    // Where branches join, the reads of each are checked against the requirements of the others.
    const withBranches = levelTraits[session.level].readsFormCut;
    return keysReadAfter({ edges }, { from, to }, { keysOf, withBranches });
  }

  /** Whether the final session comes from a single node. */
  get hasOneSink(): boolean {
    let sinks = this.start.nodes.length;
    for (const { isSink } of this.#outgoing.values()) if (!isSink) sinks -= 1;
    return sinks === 1;
  }
}
