/**
 * Decides what happens to the writes of an HTTP endpoint's run whose response has a status of 400 or above.
 * Web frameworks catch an exception and respond with such a status, which leaves the writes of a
 * half-finished route in the session.
 */
import {
  errorResponseOf,
  type Failure,
  hasChanges,
  responderAmong,
  responseAmong,
  type Session,
} from '@stormglass/core';
import type { EventSink } from '../../ports/event-sink.ts';
import type { Invocation } from '../state/invocation.ts';

/**
 * Returns the run's error response, if the request's policy for that status range is `rule`. Plain data
 * results are always sent with status 200, and checkpoints with 202.
 */
function responseUnder(
  rule: 'roll-back' | 'warn',
  { request, plan, attempt: { results } }: Invocation,
) {
  if (request.on5xx !== rule && request.on4xx !== rule) return undefined;
  if (results.checkpoint !== undefined) return undefined;
  const values = results.values();
  const [node, value] =
    responseAmong(values, plan.responders && responderAmong(values, plan.responders)) ?? [];
  const error = value === undefined ? undefined : errorResponseOf(value);
  if (error === undefined || request[`on${error.range}`] !== rule) return undefined;
  const { range, what } = error;
  return { node, range, sentence: `The response has ${what}`, field: `"rollbackOn${range}"` };
}

/** The failure of a finished attempt that must not commit. */
export function rollbackOf(invocation: Invocation): Failure | undefined {
  const found = invocation.request.on5xx === 'roll-back' && responseUnder('roll-back', invocation);
  if (!found || found.range !== '5xx') return undefined;
  const detail = `${found.sentence}, and the endpoint has ${found.field}. So the run's writes are dropped.`;
  return { type: 'rolled-back', node: found.node, detail };
}

/** Whether a finished attempt succeeds without a commit. */
export const dropsWrites = (invocation: Invocation): boolean =>
  invocation.request.on4xx === 'roll-back' &&
  responseUnder('roll-back', invocation)?.range === '4xx';

function warn(
  events: EventSink,
  invocation: Invocation,
  node: string | undefined,
  text: string,
): void {
  const { id, request, attempt, workers } = invocation;
  events.emit({
    kind: 'log',
    ...{ space: request.space, invocation: id, attempt: attempt.number },
    ...{ node, worker: workers.at(-1) ?? '', level: 'warn', text },
  });
}

/** Call when the session is committed. */
export function warnOfCommit(events: EventSink, invocation: Invocation, session: Session): void {
  const found =
    invocation.request.trace && hasChanges(session) && responseUnder('warn', invocation);
  if (!found) return;
  const keep = found.range === '4xx' ? ' If they are meant to stay, set it to false.' : '';
  const text =
    `${found.sentence}, and the run's writes are committed anyway. To drop them, set ` +
    `${found.field}: true in the "http" of the trigger.${keep}`;
  warn(events, invocation, found.node, text);
}

/**
 * Call when a successful run's writes are dropped. Without this warning, nothing would show that its requests
 * were still sent.
 */
export function warnOfDrop(events: EventSink, invocation: Invocation): void {
  const { senders, commit } = invocation.externalEffects;
  const hasNoRecord = invocation.request.trace && senders !== undefined && commit === undefined;
  const found = hasNoRecord && responseUnder('roll-back', invocation);
  if (!found) return;
  const text =
    `${found.sentence}, so ${found.field} drops the run's writes. But the run already sent ` +
    'an unsafe request, which cannot be undone. Return the error before sending the request, ' +
    'or keep the record of it with cloud.commit().';
  warn(events, invocation, found.node, text);
}
