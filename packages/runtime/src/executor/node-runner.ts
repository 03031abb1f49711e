/**
 * Takes one node from its triggers to its result: merges the incoming sessions, resolves the arguments,
 * calls the function, and sends result and session to the next nodes, or from a sink to the scheduler.
 */
import {
  PREVIEW_LENGTH_MAX,
  type RuntimeEvent,
  toVersionVector,
  toVersionVectors,
  type VersionVectors,
} from '@stormglass/contract';
import {
  assert,
  callAddress,
  callIdOf,
  copyOfText,
  emptySession,
  type EncodedValue,
  encodeSessionToken,
  type ExecutorId,
  type Failure,
  isCausal,
  isEmptySession,
  must,
  type NodeId,
  type ProtocolStrategies,
  reportsAllReads,
  type Session,
  sessionAtEnd,
  sessionForKeys,
  setOwn,
  versionOf,
  type WorkerId,
} from '@stormglass/core';
import {
  CALLS_PER_EXECUTOR_MAX,
  KEYS_PER_TURN_MAX,
  runLimitsOf,
  STARVED_ATTEMPTS_MAX,
} from '../limits.ts';
import type { CloudReply, CloudRequest, FunctionHost, Outcome } from '../ports/function-host.ts';
import type { Ports } from '../ports/ports.ts';
import type { DecodedValues } from '../ports/value-decoder.ts';
import { executorAddress, SCHEDULER } from '../protocol/address.ts';
import { withoutWork } from '../protocol/values/path-time.ts';
import { lostReason, reasonOf, type RestartReason } from '../protocol/values/restart-reason.ts';
import { CallTimer, waitOf } from './call-timer.ts';
import type { CloudApi } from './cloud-api.ts';
import type { EffectGate } from './effect-gate.ts';
import type { Call, LocalAttempt } from './local-attempt.ts';
import { Mailbox } from './mailbox.ts';
import type { Messenger } from './messenger.ts';
import type { OutboundCalls } from './outbound-calls.ts';
import { TraceBudget } from './trace-budget.ts';
import type { Trigger } from './trigger-inbox.ts';
import { Utilisation } from './utilisation.ts';

/** Writes listed in `function.triggered`. Bounded, because every trigger of a chain repeats them. */
const WRITES_SHOWN_MAX = 64;

interface NodeRunnerOptions {
  readonly executor: ExecutorId;
  readonly worker: WorkerId;
  readonly ports: Ports;
  readonly host: FunctionHost;
  readonly cloud: CloudApi;
  readonly effects: EffectGate;
  readonly messenger: Messenger;
  readonly outbound: OutboundCalls;
  readonly strategies: ProtocolStrategies;
  /** Called when all of the attempt's nodes on this executor have finished. */
  readonly onAttemptDone: (local: LocalAttempt) => void;
}

interface CallInput {
  readonly values: readonly (EncodedValue | undefined)[];
  readonly decoded?: DecodedValues | undefined;
  readonly timer: CallTimer;
}

export class NodeRunner {
  readonly #options: NodeRunnerOptions;
  readonly #cloud: CloudApi;
  readonly #waiting: (() => void)[] = [];
  readonly #utilisation: Utilisation;
  #running = 0;

  constructor(options: NodeRunnerOptions) {
    this.#options = options;
    this.#utilisation = new Utilisation(options.ports.clock);
    this.#cloud = options.cloud;
  }

  /** @param triggers by upstream node; empty for a source */
  start(local: LocalAttempt, node: NodeId, triggers: ReadonlyMap<NodeId, Trigger>): void {
    if (local.isCancelled) return;
    local.starting.add(node);
    if (this.#running >= CALLS_PER_EXECUTOR_MAX) {
      this.#waiting.push(() => this.start(local, node, triggers));
      return;
    }
    if (triggers.size === 0) {
      this.#startSource(local, node, triggers);
      return;
    }
    const merged = this.#options.strategies.mergeSessions(
      [...triggers.values()].map(({ session }) => session),
    );
    const [conflict] = merged.conflicts;
    if (conflict !== undefined) {
      const cause = `Two branches that meet at ${node} read ${conflict} in versions that do not go together.`;
      this.restart(local, node, merged.session, reasonOf(merged, cause));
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
    this.#resolve(local, node, merged.session, triggers);
  }

  /** The share of the last period in which calls ran or waited here. */
  utilisation(): number {
    return this.#utilisation.share();
  }

  /** Asks the scheduler for a new attempt. */
  restart(
    local: LocalAttempt,
    node: NodeId,
    session: Session,
    reason: RestartReason,
    isCutOff?: boolean,
  ): void {
    local.hasReported = true;
    this.#options.ports.transport.send(SCHEDULER, {
      type: 'scheduler.restart',
      invocation: local.invocation,
      attempt: local.attempt,
      node,
      reason,
      participants: [...session.participants],
      isCutOff,
    });
  }

  cancelAll(local: LocalAttempt): void {
    local.isCancelled = true;
    for (const call of local.calls.values()) {
      this.#options.host.cancel(call.id);
      this.#emitFinished(call, { status: 'cancelled' });
      this.#close(call);
    }
  }

  #startSource(local: LocalAttempt, node: NodeId, triggers: ReadonlyMap<NodeId, Trigger>): void {
    const { session, sessionToken } = local.start;
    const first = local.firstSession();
    if (!first.ok) {
      this.#fail(local, node, session, first.failure);
      return;
    }
    if (sessionToken === undefined || isEmptySession(session)) {
      this.#resolve(local, node, first.value, triggers);
      return;
    }
    // The scheduler has pinned keys without knowing what the token requires of them.
    const merged = this.#options.strategies.mergeSessions([first.value, session]);
    const [conflict] = merged.conflicts;
    if (conflict === undefined) this.#resolve(local, node, merged.session, triggers);
    else {
      const cause = `${conflict} was pinned in an older version than the session token requires.`;
      this.restart(local, node, merged.session, reasonOf(merged, cause));
    }
  }

  #resolve(
    local: LocalAttempt,
    node: NodeId,
    session: Session,
    triggers: ReadonlyMap<NodeId, Trigger>,
  ): void {
    const decision = local.decide(node, triggers);
    assert(decision.kind === 'run', 'every edge is taken');
    const sources = local.argumentSources(node, decision.values);
    const timer = new CallTimer(
      this.#options.ports.clock,
      triggers.values(),
      local.start.arrivedUs,
    );
    const keys = sources.flatMap((source) => ('ref' in source ? [source.ref] : []));
    if (keys.length === 0) {
      const values = sources.map((source) => ('ref' in source ? undefined : source.value));
      this.#call(local, node, session, { values, timer });
      return;
    }
    timer.begin('reading');
    this.#cloud.readArguments(local, node, session, keys, (result) => {
      timer.end('reading');
      if (result.restart !== undefined) {
        this.restart(local, node, result.session, result.restart);
        return;
      }
      if (result.failure !== undefined) {
        this.#fail(local, node, result.session, result.failure);
        return;
      }
      this.#cloud.withArgumentValues(local, result, keys, (read) => {
        const found = read.values();
        const values = sources.map((source) =>
          'ref' in source ? found.next().value : source.value,
        );
        const absent = local.absentReference(node, sources, values);
        if (absent === undefined) {
          const refs = sources.map((source) => ('ref' in source ? source.ref : undefined));
          const decoded = this.#cloud.decodedValuesOf(refs, values);
          this.#call(local, node, result.session, { values, decoded, timer });
        } else this.#fail(local, node, result.session, absent);
      });
    });
  }

  #call(
    local: LocalAttempt,
    node: NodeId,
    session: Session,
    { values, decoded, timer }: CallInput,
  ): void {
    if (local.isCancelled) return;
    const { executor, worker, ports, host, effects, messenger } = this.#options;
    const { invocation, attempt } = local;
    const place = { space: local.space, invocation, attempt, node, worker, executor };
    const call: Call = {
      ...callIdOf(node),
      local,
      worker,
      executor,
      id: callAddress({ executor, invocation, attempt, node }),
      definition: local.definitionOf(node),
      mailbox: new Mailbox(ports.timers),
      startedUs: ports.clock.nowUs(),
      timer,
      session,
      traceBudget: local.trace ? new TraceBudget(ports.events, place) : undefined,
      readGroup: 0,
      writesWaiting: 0,
      keyOrder: undefined,
      flushedWrites: undefined,
      waitedPuts: 0,
      pipeline: undefined,
      bulkShare: 0,
      onWritten: undefined,
    };
    local.starting.delete(node);
    local.calls.add(call);
    this.#running += 1;
    this.#utilisation.begin();
    messenger.open(call);
    if (local.trace) this.#emitStarted(call, values);
    const leftMs = Math.max(1, (local.deadlineUs - call.startedUs) / 1_000);
    host.start(
      {
        id: call.id,
        definition: call.definition,
        arguments: values,
        decodedArguments: decoded,
        leftMs,
        sliceMs: local.start.sliceMs,
        cpuBudget: local.cpuBudget,
        meter: timer,
      },
      {
        request: (request, reply) => this.#onRequest(call, request, reply),
        log: (level, text) => call.traceBudget?.log(level, text),
        finished: (outcome) => {
          // A message that the function has not awaited is still sent, unless the next attempt will send it.
          if (outcome.status === 'cut-off' || isLost(outcome)) this.#onFinished(call, outcome);
          else effects.afterHeld(call, () => this.#onFinished(call, outcome));
        },
      },
    );
  }

  /** Most requests are answered at once, and those read no clock. */
  #onRequest(call: Call, request: CloudRequest, reply: (reply: CloudReply) => void): void {
    let isAnswered = false;
    let isAwaited = false;
    this.#cloud.onRequest(call, request, (answer) => {
      isAnswered = true;
      if (isAwaited) call.timer.end(waitOf(request));
      reply(answer);
    });
    isAwaited = !isAnswered;
    if (isAwaited) call.timer.begin(waitOf(request));
  }

  #onFinished(call: Call, outcome: Outcome): void {
    const { local, node } = call;
    if (!local.calls.has(call)) return;
    if (outcome.status === 'cut-off') {
      this.#emitFinished(call, { status: 'cancelled' });
      this.#close(call);
      const { name } = call.definition;
      const isLong = outcome.isStarved !== true || local.attempt > STARVED_ATTEMPTS_MAX;
      const cause = isLong
        ? `${name} computes for long: it gets a worker of its own.`
        : `The machine was too busy for ${name}.`;
      this.restart(local, node, call.session, lostReason(cause), isLong);
      this.#stopOthers(local);
      return;
    }
    if (outcome.status === 'failed') {
      const failure = this.#excuse(call, outcome.failure);
      this.#emitFinished(call, { status: 'failed', failure });
      this.#close(call);
      if (isLost(outcome)) this.restart(local, node, call.session, lostReason(failure.detail));
      else this.#fail(local, node, call.session, failure, call);
      this.#stopOthers(local);
      return;
    }
    this.#cloud.whenWritten(call, (refused) => {
      if (refused === undefined) this.#onReturned(call, outcome.value);
      else this.#succeed(call, outcome.value, refused);
    });
  }

  /** A time-out is not the function's if storage has stalled the call for most of its time. */
  #excuse({ timer, startedUs, definition }: Call, failure: Failure): Failure {
    if (failure.type !== 'timeout') return failure;
    const stalledUs = timer.stalledUs();
    if (stalledUs <= (this.#options.ports.clock.nowUs() - startedUs) / 2) return failure;
    const waited = `${definition.name} waited ${Math.round(stalledUs / 1_000)} ms for storage`;
    return { type: 'unavailable', detail: `${waited}, and its time ran out. Try again.` };
  }

  /** Without this, each parallel loop of a limited space would get its turn before the cancel is read. */
  #stopOthers(local: LocalAttempt): void {
    if (runLimitsOf(local.space).isLimited) this.cancelAll(local);
  }

  #onReturned(call: Call, value: EncodedValue | undefined): void {
    const { local, node } = call;
    const { store } = local.start;
    if (!local.calls.has(call)) return;
    if (store === undefined || !local.isSink(node)) {
      this.#succeed(call, value, undefined);
      return;
    }
    this.#cloud.storeResult(call, store, value ?? 'null', (failure) => {
      this.#succeed(call, value, failure);
    });
  }

  #succeed(call: Call, value: EncodedValue | undefined, failure: Failure | undefined): void {
    const { local, node } = call;
    if (!local.calls.has(call)) return;
    if (failure !== undefined) {
      this.#emitFinished(call, { status: 'failed', failure });
      this.#close(call);
      this.#fail(local, node, call.session, failure, call);
      return;
    }
    this.#emitFinished(call, { status: 'returned', value });
    this.#close(call);
    if (local.isOneCall && isCausal(call.session.level)) this.#cloud.exposeWrites(call);
    const session = this.#options.strategies.sessionOfTrigger(call.session);
    if (local.isSink(node)) this.#reportSink(call, value, session);
    else this.#triggerNext(call, value, session);
  }

  /** Sends a sink's result to the scheduler. A session that will be joined with no other is compacted. */
  #reportSink(call: Call, value: EncodedValue | undefined, whole: Session): void {
    const { ports } = this.#options;
    const { local, node } = call;
    const { invocation, attempt } = local;
    const time = call.timer.path(call.definition.name);
    const nodeTimes = call.timer.nodeTimes(call.definition);
    const isAlone = local.hasOneSink && whole.reportedBy === undefined;
    const end = (session: Session): void =>
      ports.transport.send(SCHEDULER, {
        type: 'scheduler.sink',
        invocation,
        attempt,
        node,
        value,
        time,
        nodeTimes,
        ...(isAlone ? summaryOf(session, local) : { session }),
      });
    if (isAlone && reportsAllReads(whole)) this.#cloud.compactSession(whole, end);
    else end(isAlone ? sessionAtEnd(whole) : whole);
  }

  /**
   * Triggers the successors. One on another worker gets only the part of the session that it can need; the
   * scheduler then gets the whole session, for the commit.
   */
  #triggerNext(call: Call, value: EncodedValue | undefined, whole: Session): void {
    const { ports } = this.#options;
    const { local, node } = call;
    const { invocation, attempt } = local;
    const targets = [...local.outgoing(node).keys()].map((target) => {
      const place = must(local.start.schedule.get(target), `${target} is placed`);
      const isHere = place.worker === call.worker;
      const session = isHere ? whole : sessionFor(local, { from: node, to: target }, whole);
      return { target, executor: place.executor, session };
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
    // Emit all events first: a trigger on this worker starts its function before `send` returns.
    if (local.trace && ports.events.isListening('function.triggered')) {
      for (const { target, session } of targets) emitTriggered(ports, call, target, session, value);
    }
    let time = call.timer.path(call.definition.name);
    let nodeTimes = call.timer.nodeTimes(call.definition);
    const sentUs = local.start.arrivedUs === undefined ? undefined : ports.clock.nowUs();
    for (const { target, executor, session } of targets) {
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
      });
      time &&= withoutWork(time);
      nodeTimes = undefined;
    }
  }

  #close(call: Call): void {
    if (!call.local.calls.delete(call)) return;
    this.#running -= 1;
    this.#utilisation.end();
    this.#options.effects.forget(call);
    this.#options.messenger.close(call);
    this.#options.outbound.forget(call);
    this.#cloud.forget(call);
    call.local.nodesLeft -= 1;
    if (call.local.nodesLeft === 0) this.#options.onAttemptDone(call.local);
    this.#waiting.shift()?.();
  }

  #fail(local: LocalAttempt, node: NodeId, session: Session, failure: Failure, call?: Call): void {
    local.hasReported = true;
    this.#options.ports.transport.send(SCHEDULER, {
      type: 'scheduler.failed',
      invocation: local.invocation,
      attempt: local.attempt,
      node,
      failure: { ...failure, node, function: local.definitionOf(node).name },
      time: call?.timer.path(call.definition.name),
      nodeTimes: call?.timer.nodeTimes(call.definition),
      participants: [...session.participants],
      commitsAfter: session.commitsAfter && [...session.commitsAfter],
    });
  }

  #emitStarted(call: Call, values: readonly (EncodedValue | undefined)[]): void {
    if (!this.#options.ports.events.isListening('function.started')) return;
    const previews: Record<string, string> = {};
    call.definition.parameters.forEach(({ name }, index) => {
      const value = values[index];
      if (value !== undefined) setOwn(previews, name, preview(value));
    });
    this.#options.ports.events.emit({
      kind: 'function.started',
      ...originOf(call),
      function: call.definition.name,
      arguments: previews,
    });
  }

  #emitFinished(call: Call, outcome: Parameters<typeof describeOutcome>[0]): void {
    const { events, clock } = this.#options.ports;
    // The next attempt of a cancelled call takes its requests over.
    if (outcome.status !== 'cancelled') this.#options.outbound.traceUnanswered(call);
    call.traceBudget?.close();
    if (!call.local.trace || !events.isListening('function.finished')) return;
    const nowUs = clock.nowUs();
    events.emit({
      kind: 'function.finished',
      ...originOf(call),
      function: call.definition.name,
      durationUs: nowUs - call.startedUs,
      ...describeOutcome(outcome),
    });
  }
}

/** The function threw nothing: another call broke the shared isolate, so the attempt may run again. */
const isLost = (outcome: Outcome): boolean =>
  outcome.status === 'failed' &&
  outcome.failure.type === 'unavailable' &&
  outcome.failure.error === undefined;

type FinishedEvent = Extract<RuntimeEvent, { kind: 'function.finished' }>;

const describeOutcome = (
  outcome: Exclude<Outcome, { status: 'cut-off' }> | { readonly status: 'cancelled' },
): Pick<FinishedEvent, 'status' | 'result' | 'error'> => {
  switch (outcome.status) {
    case 'cancelled':
      return { status: 'cancelled' };
    case 'returned':
      return {
        status: 'succeeded',
        result: outcome.value === undefined ? undefined : preview(outcome.value),
      };
    case 'failed': {
      const { type, detail, error } = outcome.failure;
      return {
        status: 'failed',
        error: {
          type,
          name: error?.name ?? type,
          message: error?.message ?? detail,
          stack: error?.stack,
          ...(error?.file === undefined ? {} : { file: error.file }),
          line: error?.line,
          column: error?.column,
        },
      };
    }
  }
};

const originOf = (call: Call) => ({
  space: call.local.space,
  invocation: call.local.invocation,
  attempt: call.local.attempt,
  node: call.path,
  worker: call.worker,
  executor: call.executor,
});

/** A cut preview is a copy, because a slice would keep the whole value alive until its event is sent. */
const preview = (text: EncodedValue): string =>
  text.length <= PREVIEW_LENGTH_MAX ? text : copyOfText(text.slice(0, PREVIEW_LENGTH_MAX));

/** For a read-only session the scheduler needs only the token, which is much smaller to send. */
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
  const hasOnlyRead = writes.size === 0 && reads.size > 0 && commitsAfter === undefined;
  const isShort = causalContext.size + readRequirements.size <= KEYS_PER_TURN_MAX;
  if (clusterStart === undefined || !hasOnlyRead || !isShort) return { session };
  return {
    session: { ...emptySession(invocation, attempt, level), participants },
    sessionToken: encodeSessionToken(session, clusterStart),
  };
}

const sessionFor = (
  local: LocalAttempt,
  { from, to }: { readonly from: NodeId; readonly to: NodeId },
  whole: Session,
): Session => {
  if (whole.causalContext.size === 0) return whole;
  const keys = local.keysReadAfter(from, to);
  return keys === undefined ? whole : sessionForKeys(whole, keys, from);
};

const emitTriggered = (
  ports: Ports,
  call: Call,
  target: NodeId,
  session: Session,
  value: EncodedValue | undefined,
): void => {
  const readSet = [...session.reads].map(
    ([key, { version, holders }]) =>
      [key, { version: toVersionVector(version), cache: holders[0] ?? call.worker }] as const,
  );
  const requirements = new Map(
    [...session.readRequirements].map(([key, { clock }]) => [key, clock]),
  );
  ports.events.emit({
    kind: 'function.triggered',
    space: call.local.space,
    invocation: call.local.invocation,
    attempt: call.local.attempt,
    worker: call.worker,
    executor: call.executor,
    from: call.node,
    to: target,
    bytes: (value?.length ?? 0) + metadataBytes(session),
    readSet: Object.fromEntries(readSet),
    dependencies: toVersionVectors(requirements),
    writes: writtenVersionsOf(session),
    writeCount: session.writes.size > WRITES_SHOWN_MAX ? session.writes.size : undefined,
  });
};

function writtenVersionsOf({ writes }: Session): VersionVectors | undefined {
  if (writes.size === 0) return undefined;
  const shown = writes.entries().take(WRITES_SHOWN_MAX);
  return toVersionVectors(new Map(shown.map(([key, capsule]) => [key, versionOf(capsule)])));
}

/** Approximate wire size of the session's read metadata: the keys, and 9 bytes per clock entry. */
const metadataBytes = (session: Session): number => {
  let bytes = 0;
  for (const [key, { version }] of session.reads) bytes += key.length + 9 * version.size;
  for (const [key, { clock }] of session.readRequirements) bytes += key.length + 9 * clock.size;
  return bytes;
};
