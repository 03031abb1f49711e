/**
 * Builds and sends the messages that start and cancel an attempt on its workers.
 */
import {
  decodeSessionToken,
  emptySession,
  type ExecutorId,
  type FunctionDefinition,
  levelTraits,
  localName,
  must,
  type Schedule,
  type Session,
  sinksOf,
  startSession,
} from '@stormglass/core';
import { TOKEN_LENGTH_PER_TURN_MAX } from '../../limits.ts';
import type { Ports } from '../../ports/ports.ts';
import { cacheAddress, executorAddress, SCHEDULER } from '../../protocol/address.ts';
import type { MessageOf } from '../../protocol/role-message.ts';
import type { ArgumentMap } from '../../protocol/to-executor.ts';
import { isShareId, takesPart } from '../../protocol/values/shares.ts';
import { definitionsIn, type Plan } from '../registry/plan.ts';
import { scheduleOf } from '../state/attempt.ts';
import { isSequential } from '../state/contention.ts';
import { type Invocation, mayHaveSent } from '../state/invocation.ts';
import { deadlineUsOf } from '../state/run-time.ts';
import { executorsOf, type Placement, workersOf } from '../state/placement.ts';
import type { Fleet } from '../workers/fleet.ts';
import { sendersInOrder } from '../state/external-effects.ts';
import { addClocks } from '../../protocol/values/clock-readings.ts';
import type { LockWait } from '../commit/lock-advice.ts';
import type { ReplayedSettings } from '../../protocol/values/replay.ts';

export interface DispatcherOptions {
  readonly ports: Ports;
  readonly fleet: Fleet;
  readonly clusterStart: () => number | undefined;
}

interface Beginning extends Pick<
  MessageOf<'executor.start'>,
  'early' | 'convoyKeys' | 'predecessor'
> {
  /** The session that resulted from {@link Dispatcher.pin}. */
  readonly pinned?: Session;
}

/** The field `settings` of `invocation.started`. */
function settingsField(
  request: Invocation['request'],
  isInSequence: boolean,
): { readonly settings: string } | undefined {
  const { on4xx, on5xx, failsOn4xx, isQueued, missingId, store, timeoutMs, isOfEndpoint, stream } =
    request;
  if (
    !isInSequence &&
    (on4xx ?? on5xx ?? store ?? timeoutMs ?? isOfEndpoint ?? stream) === undefined
  )
    return undefined;
  const settings: ReplayedSettings = {
    ...{ on4xx, on5xx, failsOn4xx, isQueued, missingId, timeoutMs, isOfEndpoint, stream },
    store: store && localName(store),
    isSequential: isInSequence || undefined,
  };
  return { settings: JSON.stringify(settings) };
}

export class Dispatcher {
  readonly #options: DispatcherOptions;

  constructor(options: DispatcherOptions) {
    this.#options = options;
  }

  /** Emits `invocation.started`. */
  announce(
    { id, plan, request, level, attempt, contention }: Invocation,
    { schedule: places }: Placement,
    lock: LockWait,
  ): void {
    if (!request.trace) return;
    const schedule =
      plan.lists.length === 0 ? places : new Map([...places].filter(([node]) => !isShareId(node)));
    this.#options.ports.events.emit({
      kind: 'invocation.started',
      space: plan.space,
      invocation: id,
      attempt: attempt.number,
      // Viewers follow a DAG's runs by this name. A dry run gets another name, because its graph may be just
      // a single node.
      dag:
        request.isDryRun === true && 'dag' in request.target ? `dry-run:${plan.label}` : plan.label,
      dagVersion: plan.dag.version,
      consistency: level,
      schedule: Object.fromEntries(
        plan.needs === undefined ? schedule : this.#withLenders(schedule),
      ),
      cause: attempt.restart?.cause,
      heardFrom: attempt.restart?.heardFrom,
      ...(lock && { lock }),
      ...(request.traceparent !== undefined && { traceparent: request.traceparent }),
      ...settingsField(request, isSequential(contention)),
    });
  }

  /**
   * After a conflict, pins one version of each conflicting key on one cache. All sources of the attempt
   * start with the resulting session (docs/internals/protocol.md#sessions).
   */
  pin(invocation: Invocation, { schedule }: Placement): void {
    const [worker] = workersOf(schedule);
    this.#options.ports.transport.send(cacheAddress(must(worker, 'a DAG has a node')), {
      type: 'cache.pin',
      // The reply is matched by its session, not by number.
      request: 0,
      from: SCHEDULER,
      session: this.#constrainedSession(invocation),
      keys: [...invocation.conflictKeys].toSorted(),
      trace: invocation.request.trace,
    });
  }

  /**
   * Sends the schedule to every executor that takes part; sources start when it arrives.
   */
  start(invocation: Invocation, placement: Placement, { pinned, ...ofLocks }: Beginning): void {
    const { ports } = this.#options;
    const clusterStart = this.#options.clusterStart();
    const { id, attempt, level, plan, request, minimumVersions } = invocation;
    const { schedule, sliceMs, reportsStart } = placement;
    const { dag, nodes, edges, subDags, withoutCloud, versions } = plan.start;
    const isPlain =
      pinned === undefined && minimumVersions.size === 0 && request.depth === undefined;
    const session = isPlain
      ? emptySession(id, attempt.number, level)
      : (pinned ?? this.#constrainedSession(invocation));
    const timeoutMs = Math.max(0, (deadlineUsOf(invocation) - ports.clock.nowUs()) / 1_000);
    const controllerAheadMs = ports.clock.controllerAheadMs?.();
    const { nominalStartMs = Math.floor(ports.clock.wallMs()) } = request;
    const sent = invocation.externalEffects.clocks;
    const clocks = sent?.size ? addClocks(new Map(request.clocks), sent) : request.clocks;
    const executors = executorsOf(schedule);
    const messages = executors.map((executor) => {
      const message: MessageOf<'executor.start'> = {
        type: 'executor.start',
        space: plan.space,
        dag,
        nodes,
        edges,
        subDags,
        withoutCloud,
        versions,
        clusterStart,
        schedule,
        arguments:
          executors.length === 1
            ? request.arguments
            : argumentsFor(request.arguments, schedule, executor),
        definitions: this.#unsentDefinitions(plan, schedule, executor),
        session,
        sessionToken: isPlain ? request.sessionToken : longTokenOf(invocation),
        timeoutMs,
        sliceMs,
        isSequential: isSequential(invocation.contention) ? true : request.replay?.isSequential,
        ...(isSequential(invocation.contention) &&
          invocation.externalEffects.senders && {
            senders: sendersInOrder(invocation.externalEffects),
          }),
        reportsStart: reportsStart ? true : undefined,
        reportsWait: plan.python === 'none' ? undefined : true,
        arrivedUs: plan.hasTimedNodes ? invocation.time.startedUs : undefined,
        ...(controllerAheadMs !== undefined && { controllerAheadMs }),
        secrets: request.secrets,
        ...(request.secretsStamp !== undefined && { secretsStamp: request.secretsStamp }),
        ...(invocation.hasMadeCalls && { repeatsCalls: true }),
        store: request.store,
        isDryRun: request.isDryRun,
        ...(request.replay && { isReplay: true }),
        ...(request.hold && { holds: request.hold.send === undefined ? 'all' : 'all-but-one' }),
        keepsResults: request.keepsResults,
        isTokenBinding: request.isTokenBinding,
        ...(request.firstRun !== undefined && { firstRun: request.firstRun }),
        nominalStartMs,
        seed: request.seed,
        locksReads: levelTraits[level].validatesAll ? true : undefined,
        ...(clocks && { clocks }),
        ...(request.family !== undefined && { family: request.family }),
        ...(mayHaveSent(invocation) && { hasSent: true }),
        ...((plan.onMismatch === 'stop' || request.onMismatch !== undefined) && {
          mayMoveItems: true,
        }),
        ...(request.requestLog !== undefined && { tellsResults: true }),
        ...(request.stream &&
          sinksOf(plan.dag).length === 1 &&
          plan.responders?.length !== 0 && {
            stream: request.stream,
            ...(request.on4xx === 'roll-back' && { rollsBack4xx: true }),
          }),
        ...(request.isOfEndpoint === true && { isOfEndpoint: true }),
        only: request.only,
        given: request.given,
        ...(plan.dag.onFailure && { keepsOutcomes: true }),
        trace: request.trace,
        ...ofLocks,
      };
      return [executorAddress(executor), message] as const;
    });
    for (const [address, message] of messages) ports.transport.send(address, message);
  }

  cancel({ id, attempt }: Invocation, isCancelled = false): void {
    for (const executor of executorsOf(scheduleOf(attempt))) {
      this.#options.ports.transport.send(executorAddress(executor), {
        type: 'executor.cancel',
        invocation: id,
        attempt: attempt.number,
        ...(isCancelled && { isCancelled }),
      });
    }
  }

  /**
   * Ends a committed attempt on the executors that were assigned shares of a list. If the list was short,
   * some of them are still waiting for items.
   */
  releaseShares(invocation: Invocation): void {
    const { plan, attempt } = invocation;
    if (plan.lists.length > 0 && scheduleOf(attempt).keys().some(isShareId))
      this.cancel(invocation);
  }

  #withLenders(schedule: Schedule): Schedule {
    return new Map(
      Array.from(schedule, ([node, place]) => {
        const lender = this.#options.fleet.worker(place.worker)?.lender;
        return [node, { ...place, ...(lender && { machine: lender.id }) }] as const;
      }),
    );
  }

  /**
   * Builds the starting session, with the minimum versions from earlier attempts and, unless it is long, the
   * session token.
   */
  #constrainedSession(invocation: Invocation): Session {
    const { id, attempt, level, minimumVersions, request } = invocation;
    const token =
      request.sessionToken === undefined || longTokenOf(invocation) !== undefined
        ? undefined
        : decodeSessionToken(request.sessionToken, this.#options.clusterStart());
    const session = startSession({
      invocation: id,
      attempt: attempt.number,
      level,
      token,
      isTokenBinding: request.isTokenBinding,
      minimumVersions,
    });
    // A run that was started from an outbox entry reads fresh values, because the entry carries no versions.
    // Otherwise 10,000 starts would each carry the versions of all their parent run's writes.
    return request.depth === undefined ? session : { ...session, isFresh: true };
  }

  #unsentDefinitions(plan: Plan, schedule: Schedule, executor: ExecutorId): FunctionDefinition[] {
    const { fleet } = this.#options;
    const state = must(fleet.executor(executor), `${executor} was just chosen`);
    return plan.dag.nodes.flatMap((node) =>
      takesPart(schedule, node, executor) ? fleet.takeUnsent(state, definitionsIn(plan, node)) : [],
    );
  }
}

/**
 * The request's token, if it is too long for the scheduler to decode. A restarted attempt then pins without
 * it, and its sources merge the two sessions like branches. That takes one more attempt if a pinned version
 * is older than the token requires.
 */
const longTokenOf = ({ request: { sessionToken } }: Invocation): string | undefined =>
  (sessionToken?.length ?? 0) > TOKEN_LENGTH_PER_TURN_MAX ? sessionToken : undefined;

/**
 * The arguments that an executor needs: all arguments of its own nodes, but only the key references of other
 * nodes. Those references determine what its edge triggers carry. Values are omitted because they may be
 * large and are encoded separately for each executor.
 */
function argumentsFor(all: ArgumentMap, schedule: Schedule, executor: ExecutorId): ArgumentMap {
  const needed: ArgumentMap = new Map();
  for (const [node, parameters] of all) {
    const own =
      schedule.get(node)?.executor === executor
        ? parameters
        : new Map([...parameters].filter(([, argument]) => 'ref' in argument));
    if (own.size > 0) needed.set(node, own);
  }
  return needed;
}
