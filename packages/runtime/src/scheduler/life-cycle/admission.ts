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
import { INVOCATION_TIMEOUT_MS_DEFAULT, INVOCATIONS_MAX } from '../../limits.ts';
import type { Ports } from '../../ports/ports.ts';
import type { MessageOf } from '../../protocol/role-message.ts';
import type { Plan } from '../registry/plan.ts';
import type { InvocationTerms } from '../state/invocation.ts';

/**
 * Decides whether to accept an invocation, and resolves its level and time-out.
 * @param underWay the number of invocations in progress
 */
export const admit = (
  request: MessageOf<'scheduler.invoke'>,
  plan: Plan,
  underWay: number,
): Result<InvocationTerms> => {
  if (underWay >= INVOCATIONS_MAX) {
    return fail({
      type: 'overloaded',
      detail: `${INVOCATIONS_MAX} invocations are under way. Try again in a moment.`,
    });
  }
  // Only a quick check. The worker decodes the token, since a long one would block the server's thread.
  if (request.sessionToken !== undefined && !mayBeSessionToken(request.sessionToken)) {
    return fail(unreadableToken(request.sessionToken));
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
    timeoutMs: request.timeoutMs ?? plan.dag.timeoutMs ?? INVOCATION_TIMEOUT_MS_DEFAULT,
  });
};

/** Replies to a request that was not accepted and so had no effect. */
export const refuse = (
  request: MessageOf<'scheduler.invoke'>,
  failure: Failure,
  ports: Ports,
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
  });
