/**
 * Accepts or refuses a request to invoke, before it becomes an invocation.
 */
import {
  fail,
  type Failure,
  invocationLevel,
  mayBeSessionToken,
  type Result,
  succeed,
  unreadableToken,
} from '@stormglass/core';
import { INVOCATIONS_MAX, INVOCATIONS_RESERVED } from '../../limits.ts';
import type { Ports } from '../../ports/ports.ts';
import type { MessageOf } from '../../protocol/role-message.ts';
import type { Line } from '../queue/line.ts';
import type { Plan } from '../registry/plan.ts';
import type { InvocationTerms } from '../state/invocation.ts';

/** A function or DAG with fewer invocations under way may use the reserve. */
const FEW_INVOCATIONS = 50;

export const overloaded = ({ target }: MessageOf<'scheduler.invoke'>, cause: string): Failure => ({
  type: 'overloaded',
  detail: `${cause} Try again in a moment.`,
  ...target,
});

export const causeOfBacklog = (line: Line, nowUs: number): string =>
  line.isHeldByStorage(nowUs / 1_000)
    ? 'These calls come faster than their reads and writes can be served.'
    : 'These calls come faster than the workers can run them.';

/** Whether the scheduler has room for another invocation of a target that has `ofTarget` under way. */
export const isWithinLimit = (underWay: number, ofTarget: number): boolean =>
  underWay < INVOCATIONS_MAX + (ofTarget < FEW_INVOCATIONS ? INVOCATIONS_RESERVED : 0);

/** Checks that the request fits its plan, and resolves its level and time-out. */
export const admit = (
  request: MessageOf<'scheduler.invoke'>,
  plan: Plan,
): Result<InvocationTerms> => {
  // Only a quick check. The worker decodes the token, since a long one would block the server's thread.
  if (request.sessionToken !== undefined && !mayBeSessionToken(request.sessionToken)) {
    return fail(unreadableToken(request.sessionToken));
  }
  // Its sender has not kept the run's versions, and would take a checkpoint for the end.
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
    level: invocationLevel(request.consistency, plan.dag),
    timeoutMs: request.timeoutMs ?? plan.timeoutMs,
  });
};

/** Replies to a request that was not accepted and so had no effect. */
export const refuse = (
  request: MessageOf<'scheduler.invoke'>,
  failure: Failure,
  ports: Ports,
  lack?: Pick<MessageOf<'invoked'>, 'refusal' | 'fullForMs'>,
): void =>
  ports.transport.send(request.from, {
    type: 'invoked',
    request: request.request,
    invocation: request.invocation,
    consistency: request.consistency ?? 'lww',
    attempts: 0,
    durationUs: 0,
    results: new Map(),
    sessionToken: '',
    failure,
    ...lack,
  });
