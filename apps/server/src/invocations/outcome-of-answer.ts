/**
 * How an invocation ended, as the cluster keeps it and as the server remembers it.
 */
import type { ConsistencyLevel, InvocationId } from '@stormglass/core';
import type { InvocationAnswer } from '@stormglass/runtime';
import type { InvocationOutcome } from '../cluster-port.ts';

/** @param sessionToken as clients see it */
export function outcomeOfAnswer(
  answer: InvocationAnswer,
  sessionToken = answer.sessionToken,
): InvocationOutcome {
  const { attempts, durationUs, failure, results, workers } = answer;
  return failure === undefined
    ? { ok: true, results, attempts, durationUs, sessionToken, workers }
    : { ok: false, failure, attempts, durationUs, workers };
}

export function answerOfOutcome(
  run: { readonly invocation: InvocationId; readonly consistency: ConsistencyLevel },
  outcome: InvocationOutcome,
): InvocationAnswer {
  const { invocation, consistency } = run;
  const { attempts, durationUs, workers } = outcome;
  const ended = outcome.ok
    ? { results: new Map(outcome.results), sessionToken: outcome.sessionToken }
    : { results: new Map(), sessionToken: '', failure: outcome.failure };
  return { invocation, consistency, attempts, durationUs, workers, ...ended };
}
