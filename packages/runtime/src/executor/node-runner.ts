/**
 * Takes one node from its edge triggers to its outcome. It merges the incoming sessions, decides whether the
 * node runs, and runs it. It then sends the session along every edge, or from a sink to the scheduler.
 */
import {
  calleeOf,
  callIdOf,
  emptySession,
  type EncodedValue,
  encodeSessionToken,
  type ExecutorId,
  type Failure,
  isCausal,
  isEmptySession,
  isValidating,
  levelTraits,
  must,
  type NodeId,
  type NodeOutcome,
  type ProtocolStrategies,
  reportsAllReads,
  type Session,
  sessionAtEnd,
  sessionForKeys,
  type SkipReason,
  undroppable,
  versionsToValidate,
  type WorkerId,
} from '@stormglass/core';
import { KEYS_PER_TURN_MAX, NESTED_CALLS_TRACED_MAX, runLimitsOf } from '../limits.ts';
import type { Ports } from '../ports/ports.ts';
import { executorAddress, SCHEDULER } from '../protocol/address.ts';
import type { MessageOf } from '../protocol/role-message.ts';
import { type CaughtFailures, joinCaught } from '../protocol/values/caught-failures.ts';
import { type GivenOutcomes, joinGiven } from '../protocol/values/given.ts';
import { withoutWork } from '../protocol/values/path-time.ts';
import { reasonOf } from '../protocol/values/restart-reason.ts';
import { isOneFunction } from '../protocol/values/sub-dag.ts';
import { argumentSources } from './attempt/argument-sources.ts';
import { type CallEnd, type CallOutcome, failedCondition } from './attempt/call-end.ts';
import { emitSkipped, emitTriggered } from './attempt/call-events.ts';
import type { CallRunner } from './call-runner.ts';
import { CallTimer } from './attempt/call-timer.ts';
import { functionOf, parametersOf } from './attempt/callees.ts';
import { valuesLeftBy } from './attempt/convoy-turns.ts';
import type { CloudApi } from './cloud/cloud-api.ts';
import { edgesTakenBy, givenOf, isNew, pending, returned } from './attempt/given-calls.ts';
import type { LocalAttempt } from './attempt/local-attempt.ts';
import type { NumberedEdge } from './attempt/neighbours.ts';
import type { NestedRunner } from './nested/nested-runner.ts';
import { Retries } from './attempt/retries.ts';
import type { Trigger } from './attempt/trigger-inbox.ts';

interface NodeRunnerOptions {
  readonly executor: ExecutorId;
  readonly worker: WorkerId;
  readonly ports: Ports;
  readonly calls: CallRunner;
  readonly nested: NestedRunner;
  readonly cloud: CloudApi;
  readonly strategies: ProtocolStrategies;
  /** Called when all of the attempt's nodes on this executor have finished. */
  readonly onAttemptDone: (local: LocalAttempt) => void;
}

type Triggers = ReadonlyMap<NodeId, Trigger>;
type Times = Pick<Trigger, 'time' | 'nodeTimes'>;
type TakenEdges = ReadonlyMap<NumberedEdge, EncodedValue | undefined>;

/** A node whose edges are all decided. */
interface ReadyNode {
  readonly local: LocalAttempt;
  readonly node: NodeId;
  readonly timer: CallTimer;
  readonly caught: CaughtFailures | undefined;
  /** Only in a run with `given`. */
  readonly triggers: Triggers | undefined;
}

/** How a node ended, as its successors see it: it returned, failed, was skipped or is pending. */
interface NodeEnd extends Times {
  readonly outcome: NodeOutcome | Extract<CallOutcome, { status: 'pending' }>;
  readonly session: Session;
  readonly caught: CaughtFailures | undefined;
  /** Absent if every edge takes the whole result. */
  readonly taken: TakenEdges | undefined;
}

const NO_EDGES: TakenEdges = new Map();

export class NodeRunner {
  readonly #options: NodeRunnerOptions;
  readonly #calls: CallRunner;
  readonly #retries: Retries;

  constructor(options: NodeRunnerOptions) {
    this.#options = options;
    this.#calls = options.calls;
    this.#retries = new Retries(options, (...args) => options.nested.requests.tellNextTry(...args));
  }

  /** @param triggers by upstream node; empty for a source */
  start(local: LocalAttempt, node: NodeId, triggers: Triggers): void {
    if (local.isCancelled) return;
    local.inProgress.add(node);
    if (triggers.size === 0) {
      this.#startSource(local, node, triggers);
      return;
    }
    const merged = this.#options.strategies.mergeSessions(
      [...triggers.values()].map(({ session }) => session),
    );
    const [conflict] = merged.conflicts;
    if (conflict !== undefined) {
      const cause = `Two branches that meet at ${node} read ${conflict} in incompatible versions.`;
      this.#calls.restart(local, node, merged.session, reasonOf(merged, cause));
      return;
    }
    const [mismatched] = merged.mismatches;
    if (mismatched !== undefined) {
      this.#fail(local, node, merged.session, {
        type: 'lattice-mismatch',
        key: mismatched,
        detail: `Two branches that meet at ${node} wrote ${mismatched} as lattices of different kinds.`,
      });
      return;
    }
    this.#decide(local, node, merged.session, triggers);
  }

  startShare(local: LocalAttempt, share: MessageOf<'executor.share'>): void {
    this.#options.nested.runShare(local, share, () => this.#countDown(local));
  }

  #startSource(local: LocalAttempt, node: NodeId, triggers: Triggers): void {
    const { session, sessionToken } = local.start;
    const first = local.firstSession();
    if (!first.ok) {
      this.#fail(local, node, session, first.failure);
      return;
    }
    if (sessionToken === undefined || isEmptySession(session)) {
      this.#decide(local, node, first.value, triggers);
      return;
    }
    // The scheduler has pinned keys without knowing what the token requires of them.
    const merged = this.#options.strategies.mergeSessions([first.value, session]);
    const [conflict] = merged.conflicts;
    if (conflict === undefined) this.#decide(local, node, merged.session, triggers);
    else {
      const cause = `${conflict} was pinned in an older version than the session token requires.`;
      this.#calls.restart(local, node, merged.session, reasonOf(merged, cause));
    }
  }

  #decide(local: LocalAttempt, node: NodeId, session: Session, triggers: Triggers): void {
    const { clock } = this.#options.ports;
    const { given, arrivedUs } = local.start;
    const timer = new CallTimer(clock, triggers.values(), arrivedUs);
    // A pending handler counts as running, since a later segment will see the failure again.
    const readyIf = (runs: boolean): ReadyNode => {
      return { local, node, timer, caught: caughtBy(triggers, runs), triggers: given && triggers };
    };
    if (given !== undefined && local.isPending(node, triggers)) {
      this.#onEnd(readyIf(true), { outcome: pending([]), session });
      return;
    }
    const known = given?.get(node);
    const decision = local.decide(node, triggers);
    if (known?.status === 'skipped')
      this.#skip(readyIf(false), session, isNew(known) ? { because: 'not-rerun' } : undefined);
    else if (known !== undefined)
      this.#run(readyIf(true), session, decision.kind === 'run' ? decision.values : new Map());
    else if (decision.kind === 'skip') this.#skip(readyIf(false), session, decision);
    else if (decision.disagreement !== undefined)
      this.#onEnd(readyIf(true), {
        outcome: failedCondition(node, decision.disagreement),
        session,
      });
    else {
      const ready = readyIf(true);
      const begin = (): void =>
        this.#calls.whenFree(local, () => this.#run(ready, session, decision.values));
      if (local.nodeOf(node).shield !== true) begin();
      else this.#options.nested.requests.shield(local, callIdOf(node), begin);
    }
  }

  /** @param reason absent if an earlier segment has skipped the node */
  #skip(ready: ReadyNode, session: Session, reason: SkipReason | undefined): void {
    const { ports, worker, executor } = this.#options;
    const { local, node, timer, caught } = ready;
    if (reason) emitSkipped(ports, { local, path: node, worker, executor }, reason);
    this.#finish(local, node);
    const outcome = { status: 'skipped' } as const;
    this.#passOn(ready, { outcome, session, caught, taken: NO_EDGES, ...timer.timesBefore });
  }

  #run(
    ready: ReadyNode,
    first: Session,
    fromEdges: ReadonlyMap<string, EncodedValue | undefined>,
  ): void {
    const { local, node, timer } = ready;
    const drawn = local.nodeOf(node);
    const { retry, timeoutMs } = drawn;
    const { isSink, hasErrorEdge, hasTimeoutEdge } = local.outgoing(node);
    const parameters = parametersOf(local.callees, drawn);
    const sources = argumentSources(parameters, fromEdges, local.argumentsOf(node));
    const store = isSink ? local.start.store : undefined;
    if (!isOneFunction(drawn) || local.start.given?.has(node) === true) {
      const call = { node: drawn, sources, timer, store, mayDrop: hasErrorEdge, hasTimeoutEdge };
      this.#options.nested.run(local, call, first, (end) => this.#onEnd(ready, end));
      return;
    }
    const definition = functionOf(local.callees, drawn.function);
    const mayDrop = hasErrorEdge || retry !== undefined;
    this.#retries.run(
      local,
      { id: callIdOf(node), retry, timer },
      first,
      (id, session, then) => {
        const spec = { id, definition, sources, timer, timeoutMs, mayDrop, store };
        return this.#calls.run(local, spec, session, then);
      },
      (end) => this.#onEnd(ready, end),
    );
  }

  #onEnd(ready: ReadyNode, end: CallEnd): void {
    const { local, node, timer, caught } = ready;
    const { outcome } = end;
    if (local.start.convoyKeys !== undefined && outcome.status === 'returned')
      local.early = valuesLeftBy(local, end.session);
    this.#finish(local, node);
    if (outcome.status === 'stopped') {
      this.#stopOthers(local);
      return;
    }
    const session = undroppable(end.session);
    if (outcome.status === 'pending') {
      this.#passOn(ready, { outcome, session, caught, taken: NO_EDGES, ...timer.timesBefore });
      return;
    }
    const drawn = local.nodeOf(node);
    const definition =
      !isOneFunction(drawn) || local.start.given?.has(node) === true
        ? { name: calleeOf(drawn) }
        : functionOf(local.callees, drawn.function);
    const time = timer.path(definition.name);
    const nodeTimes = timer.nodeTimes(definition);
    const { edges, isPlain } = local.outgoing(node);
    const failRun = (failure: Failure): void => {
      this.#report(local, node, session, failure, { time, nodeTimes });
      this.#stopOthers(local);
    };
    if (outcome.status === 'failed' && !outcome.isCatchable) {
      failRun(outcome.failure);
      return;
    }
    const decided = isPlain
      ? undefined
      : edgesTakenBy(node, edges, outcome, (id) => local.start.given?.has(id) === true);
    if (decided?.ok === false) {
      failRun({ ...decided.failure, node });
      return;
    }
    const taken = decided?.value;
    if (outcome.status === 'returned') {
      if (local.isOneCall && isCausal(session.level) && local.start.isDryRun !== true)
        this.#options.cloud.exposeWrites(node, session);
      this.#passOn(ready, { outcome, session, caught, taken, time, nodeTimes });
      return;
    }
    if (taken === undefined || taken.size === 0) {
      failRun(outcome.failure);
      return;
    }
    const withOwn = new Map(caught).set(node, outcome.failure);
    this.#passOn(ready, { outcome, session, caught: withOwn, taken, time, nodeTimes });
  }

  #finish(local: LocalAttempt, node: NodeId): void {
    local.inProgress.delete(node);
    this.#countDown(local);
  }

  #countDown(local: LocalAttempt): void {
    local.nodesLeft -= 1;
    if (local.nodesLeft === 0) this.#options.onAttemptDone(local);
  }

  /**
   * Stops the attempt's other calls in a limited space. Otherwise each parallel loop would get to run before
   * the cancellation is read.
   */
  #stopOthers(local: LocalAttempt): void {
    if (!local.isCancelled && runLimitsOf(local.space).isLimited) this.#calls.cancelAll(local);
  }

  /**
   * Reports to the scheduler or triggers the successors. A sink with error edges does both, and its times
   * then go only to the scheduler, so that they are counted once.
   */
  #passOn({ local, node, triggers }: ReadyNode, end: NodeEnd): void {
    const outcomes = triggers && outcomesAfter(local, node, end.outcome, triggers);
    const session = this.#options.strategies.sessionOfTrigger(end.session);
    const { isSink, targets } = local.outgoing(node);
    if (isSink) this.#reportSink(local, node, end, session, outcomes);
    if (targets.length === 0) return;
    const times = isSink && { time: end.time && withoutWork(end.time), nodeTimes: undefined };
    this.#triggerNext(local, node, times ? { ...end, ...times } : end, session, outcomes);
  }

  /** Sends a sink's result to the scheduler. A session that will be joined with no other is compacted. */
  #reportSink(
    local: LocalAttempt,
    node: NodeId,
    { outcome, caught, time, nodeTimes }: NodeEnd,
    whole: Session,
    outcomes: GivenOutcomes | undefined,
  ): void {
    const { ports, cloud, worker } = this.#options;
    const { invocation, attempt } = local;
    const isAlone = local.hasOneSink && whole.reportedBy === undefined;
    const end = (session: Session): void => {
      const releases = isAlone && mayReleaseEarly(local, session, worker);
      const reported = releases ? { ...session, participants: [] } : session;
      ports.transport.send(SCHEDULER, {
        type: 'scheduler.sink',
        invocation,
        attempt,
        node,
        value: outcome.status === 'returned' ? outcome.value : undefined,
        time,
        nodeTimes,
        ...(isAlone ? summaryOf(reported, local) : { session }),
        ...(outcome.status !== 'returned' && { hasNoResult: true }),
        ...(caught && { caught }),
        ...(outcomes && { outcomes }),
      });
      if (releases) cloud.releaseAttempt(local);
    };
    if (isAlone && reportsAllReads(whole)) cloud.compactSession(whole, end);
    else end(isAlone ? sessionAtEnd(whole) : whole);
  }

  /**
   * Triggers the successors. A successor on another worker gets only the part of the session that it may
   * need. In that case the scheduler gets the whole session, for the commit.
   */
  #triggerNext(
    local: LocalAttempt,
    node: NodeId,
    end: NodeEnd,
    whole: Session,
    outcomes: GivenOutcomes | undefined,
  ): void {
    const { ports, worker, executor: self } = this.#options;
    const { invocation, attempt } = local;
    const { outcome, caught } = end;
    const takenByTarget = end.taken && Map.groupBy(end.taken, ([{ to }]) => to);
    const value = outcome.status === 'returned' && !takenByTarget ? outcome.value : undefined;
    const targets = local.outgoing(node).targets.map((target) => {
      const place = must(local.start.schedule.get(target), `${target} is placed`);
      const isHere = place.worker === worker;
      const session = isHere ? whole : sessionFor(local, { from: node, to: target }, whole);
      const taken =
        takenByTarget &&
        (takenByTarget.get(target) ?? []).map(([{ index }, text]) => ({
          edge: index,
          value: text,
        }));
      return { target, executor: place.executor, session, value, taken };
    });
    if (targets.some(({ session }) => session !== whole)) {
      ports.transport.send(SCHEDULER, {
        type: 'scheduler.session',
        invocation,
        attempt,
        node,
        session: whole,
      });
    }
    const isPending = outcome.status === 'pending';
    const known = local.start.given?.get(node);
    const isShown = local.trace && !isPending && (known === undefined || isNew(known));
    // Emit all events first: a trigger on this worker starts its function before `send` returns.
    if (isShown && ports.events.isListening('function.triggered')) {
      const origin = { local, path: node, worker, executor: self };
      const { hidden } = local.outgoing(node);
      for (const target of targets)
        if (target.target !== hidden) emitTriggered(ports, origin, target.target, target);
    }
    let { time, nodeTimes } = end;
    const { left } = local.traceRoom;
    const sentUs = local.start.arrivedUs === undefined ? undefined : ports.clock.nowUs();
    for (const { target, executor, session, taken } of targets) {
      ports.transport.send(executorAddress(executor), {
        type: 'executor.trigger',
        invocation,
        attempt,
        from: node,
        to: target,
        value,
        session,
        time,
        sentUs,
        nodeTimes,
        ...(taken && { taken }),
        ...(isPending && { isPending }),
        ...(outcomes && { outcomes }),
        ...(caught && { caught }),
        ...(left < NESTED_CALLS_TRACED_MAX && { traceRoom: left }),
        ...(executor !== self && local.knowledge),
      });
      time &&= withoutWork(time);
      nodeTimes = undefined;
    }
  }

  /** Fails the run before the node is called. */
  #fail(local: LocalAttempt, node: NodeId, session: Session, failure: Failure): void {
    const named = { ...failure, node, function: local.nodeOf(node).function };
    this.#report(local, node, session, named, {});
  }

  #report(
    local: LocalAttempt,
    node: NodeId,
    session: Session,
    failure: Failure,
    { time, nodeTimes }: Times,
  ): void {
    local.hasReported = true;
    this.#options.ports.transport.send(SCHEDULER, {
      type: 'scheduler.failed',
      invocation: local.invocation,
      attempt: local.attempt,
      node,
      failure,
      time,
      nodeTimes,
      participants: [...session.participants],
      commitsAfter: session.commitsAfter && [...session.commitsAfter],
      validated: versionsToValidate(session),
      putSideBySide: session.putSideBySide,
    });
  }
}

/**
 * The part of the checkpoint that a node passes on. A node that has ended drops the values that it received.
 * They still reach the scheduler if another successor is pending.
 */
function outcomesAfter(
  local: LocalAttempt,
  node: NodeId,
  outcome: NodeEnd['outcome'],
  triggers: Triggers,
): GivenOutcomes {
  const { only = [], keepsOutcomes } = local.start;
  let before: GivenOutcomes | undefined;
  for (const { outcomes } of triggers.values()) before = joinGiven(before, outcomes);
  if (outcome.status === 'pending') return new Map([...(before ?? []), ...outcome.inside]);
  const after = new Map(before);
  for (const from of keepsOutcomes === true ? [] : triggers.keys()) {
    if (after.get(from)?.status === 'returned' && !only.includes(from))
      after.set(from, returned(undefined));
  }
  return after.set(node, givenOf(outcome, !local.outgoing(node).isSink));
}

/**
 * The failures that arrive with the triggers. A node that runs handles the failures whose edges to it were
 * taken.
 */
function caughtBy(triggers: Triggers, runs: boolean): CaughtFailures | undefined {
  let all: CaughtFailures | undefined;
  for (const { from, taken = [], caught } of triggers.values()) {
    if (caught === undefined) continue;
    const handles = runs && taken.length > 0 && caught.has(from);
    all = joinCaught(all, handles ? new Map(caught).set(from, 'handled') : caught);
  }
  return all;
}

/**
 * Whether the executor can end the attempt at its cache, so that the scheduler has no cache to notify. That
 * holds for a serializable run of one call that has only read: nothing else would use its pins.
 */
const mayReleaseEarly = (
  local: LocalAttempt,
  { level, writes, participants }: Session,
  worker: WorkerId,
): boolean =>
  levelTraits[level].validatesAll &&
  writes.size === 0 &&
  participants.length === 1 &&
  participants[0] === worker &&
  local.isOneCall &&
  !local.isFinal &&
  !local.hasOpenAccesses;

/** For a read-only session the scheduler needs only the token and the versions to validate. */
function summaryOf(
  session: Session,
  { start: { clusterStart } }: LocalAttempt,
): { readonly session: Session; readonly sessionToken?: string } {
  const {
    invocation,
    attempt,
    level,
    reads,
    writes,
    causalContext,
    readRequirements,
    participants,
    commitsAfter,
  } = session;
  const hasOnlyRead =
    writes.size === 0 &&
    session.starts === undefined &&
    session.receipts === undefined &&
    session.watched === undefined &&
    session.grounds === undefined &&
    reads.size > 0 &&
    commitsAfter === undefined;
  const isShort = causalContext.size + readRequirements.size <= KEYS_PER_TURN_MAX;
  if (clusterStart === undefined || !hasOnlyRead || !isShort) return { session };
  const isPlain = session.putSideBySide === undefined && reads.size <= KEYS_PER_TURN_MAX;
  if (isValidating(session) && !isPlain) return { session };
  const validated = versionsToValidate(session);
  return {
    session: {
      ...emptySession(invocation, attempt, level),
      participants,
      ...(validated && { validated }),
    },
    sessionToken: encodeSessionToken(session, clusterStart),
  };
}

const sessionFor = (
  local: LocalAttempt,
  { from, to }: { readonly from: NodeId; readonly to: NodeId },
  whole: Session,
): Session => {
  // Send the whole session if it is validated. Even a function without `cloud` can send a request, and the
  // gate must see the reads and updates that precede it.
  if (whole.causalContext.size === 0 || isValidating(whole)) return whole;
  const keys = local.keysReadAfter(from, to);
  return keys === undefined ? whole : sessionForKeys(whole, keys, from);
};
