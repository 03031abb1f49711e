/**
 * Accepts or refuses a request to invoke, before it becomes an invocation.
 */
import {
  DEFAULT_LEVEL,
  fail,
  type Failure,
  mayBeSessionToken,
  type Result,
  succeed,
  unreadableToken,
} from '@stormglass/core';
import { INVOCATIONS_MAX, INVOCATIONS_RESERVED } from '../../limits.ts';
import type { Ports } from '../../ports/ports.ts';
import type { MessageOf } from '../../protocol/role-message.ts';
import type { Placer } from '../placement/placer.ts';
import type { FunctionQueue } from '../queue/function-queue.ts';
import type { RunQueue } from '../queue/run-queue.ts';
import type { Plan } from '../registry/plan.ts';
import { type Invocation, type InvocationTerms, openInvocation } from '../state/invocation.ts';
import type { Placement } from '../state/placement.ts';
import type { Fleet } from '../workers/fleet.ts';

/** A function or DAG with fewer than this many invocations in progress may use the reserved capacity. */
const FEW_INVOCATIONS = 50;

export const overloaded = (
  { target }: Pick<MessageOf<'scheduler.invoke'>, 'target'>,
  cause: string,
): Failure => ({
  type: 'overloaded',
  detail: `${cause} Try again in a moment.`,
  ...target,
});

const causeOfBacklog = (functionQueue: FunctionQueue, nowUs: number): string =>
  functionQueue.isHeldByStorage(nowUs / 1_000)
    ? 'These calls arrive faster than their reads and writes can be served.'
    : 'These calls arrive faster than the workers can run them.';

/** Whether the scheduler has room for another invocation of a target that has `ofTarget` in progress. */
const isWithinLimit = (inProgress: number, ofTarget: number): boolean =>
  inProgress < INVOCATIONS_MAX + (ofTarget < FEW_INVOCATIONS ? INVOCATIONS_RESERVED : 0);

/** Checks that the request fits its plan, and resolves its level and timeout. */
export const admit = (
  request: MessageOf<'scheduler.invoke'>,
  plan: Plan,
): Result<InvocationTerms> => {
  // Only a quick check. The worker decodes the token, since a long one would block the server's thread.
  if (request.sessionToken !== undefined && !mayBeSessionToken(request.sessionToken)) {
    return fail(unreadableToken(request.sessionToken));
  }
  // The sender has not saved the run's versions, and would mistake a checkpoint for the end of the run.
  if (plan.hasWaits && request.given === undefined && request.isDryRun !== true) {
    const detail = `${plan.label} has a wait, which its caller did not know of. Try again.`;
    return fail({ type: 'unavailable', detail });
  }
  if (request.store !== undefined && plan.sinks.length > 1) {
    return fail({
      type: 'invalid-request',
      detail: `"store" needs one sink; ${plan.label} has ${plan.sinks.join(', ')}.`,
    });
  }
  return succeed({
    plan,
    level: request.consistency ?? plan.dag.consistency ?? DEFAULT_LEVEL,
    timeoutMs: request.timeoutMs ?? plan.timeoutMs,
  });
};

type AdmissionRefusal = Pick<MessageOf<'invoked'>, 'refusal' | 'fullForMs'>;

export interface AdmissionOptions {
  readonly ports: Pick<Ports, 'clock'>;
  readonly fleet: Fleet;
  readonly placer: Placer;
  readonly queue: RunQueue;
  readonly place: (invocation: Invocation, functionQueue: FunctionQueue) => Placement | undefined;
}

type Entry =
  /** `excess` lists queued calls that are beyond the queue's limit. They fail with the same error. */
  | {
      readonly type: 'refuse';
      readonly failure: Failure;
      readonly reason: AdmissionRefusal;
      readonly excess: readonly Invocation[];
    }
  /** With a `placement` the call starts immediately, although its queue is full. */
  | {
      readonly type: 'take';
      readonly invocation: Invocation;
      readonly functionQueue: FunctionQueue;
      readonly placement: Placement | undefined;
    };

/** Decides whether there is room for an admitted request, beside the `running` invocations. */
export function entryOf(
  request: MessageOf<'scheduler.invoke'>,
  terms: InvocationTerms,
  running: number,
  { ports, fleet, placer, queue, place }: AdmissionOptions,
): Entry {
  const nowUs = ports.clock.nowUs();
  const functionQueue = queue.functionQueueOf({ plan: terms.plan, request });
  if (!isWithinLimit(running, functionQueue.inProgress)) {
    const failure = overloaded(request, `${INVOCATIONS_MAX} invocations are in progress.`);
    return { type: 'refuse', failure, reason: { refusal: 'limit' }, excess: [] };
  }
  queue.catchUp();
  const invocation = openInvocation(request, terms, nowUs);
  if (request.refusedBefore !== undefined)
    functionQueue.backlog?.noteRefused(nowUs / 1_000, request.refusedBefore);
  const isFull = !queue.offer(functionQueue, fleet.total);
  // A short call may be able to use a worker that is off limits to the long calls in its queue.
  const placement = isFull ? place(invocation, functionQueue) : undefined;
  if (!isFull || placement !== undefined)
    return { type: 'take', invocation, functionQueue, placement };
  const failure = overloaded(request, causeOfBacklog(functionQueue, nowUs));
  // `fullForMs` must hold for later calls too. It would not here if short calls can overtake long calls, or
  // for a dry run: a DAG with waits has only its dry runs in this queue.
  const isAlike = request.isDryRun !== true && !placer.wantsOwnWorkers(invocation);
  const fullForMs = isAlike ? functionQueue.backlog?.fullForMs(nowUs / 1_000) : undefined;
  const excess = functionQueue.backlog?.excess(nowUs / 1_000) ?? [];
  return { type: 'refuse', failure, reason: { refusal: 'queue', fullForMs }, excess };
}

/** Replies to a request that was not accepted and so had no effect. */
export const refuse = (
  request: MessageOf<'scheduler.invoke'>,
  failure: Failure,
  ports: Ports,
  reason?: AdmissionRefusal,
): void =>
  ports.transport.send(request.from, {
    type: 'invoked',
    request: request.request,
    invocation: request.invocation,
    consistency: request.consistency ?? DEFAULT_LEVEL,
    attempts: 0,
    durationUs: 0,
    results: new Map(),
    sessionToken: '',
    failure,
    ...reason,
  });
