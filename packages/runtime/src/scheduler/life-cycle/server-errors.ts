/**
 * Judges the run of an HTTP endpoint whose response has a status of 500 or above. Frameworks catch a throw
 * and answer so, which leaves the writes of a half-done route in the session.
 */
import { type Failure, hasChanges, serverErrorOf, type Session } from '@stormglass/core';
import type { EventSink } from '../../ports/event-sink.ts';
import type { Invocation } from '../state/invocation.ts';

/** The results of several sinks are always sent with 200, and a checkpoint with 202. */
function responseErrorOf({ attempt: { results } }: Invocation) {
  if (results.checkpoint !== undefined) return undefined;
  const values = results.values();
  const [node, value] = (values.size === 1 ? values.entries().next().value : undefined) ?? [];
  const error = value === undefined ? undefined : serverErrorOf(value);
  return error === undefined ? undefined : { node, sentence: `The response has ${error}` };
}

/** The failure of a finished attempt that must not commit. */
export function rollbackOf(invocation: Invocation): Failure | undefined {
  const found = invocation.request.on5xx === 'roll-back' ? responseErrorOf(invocation) : undefined;
  if (found === undefined) return undefined;
  const detail = `${found.sentence}, and the endpoint has "rollbackOn5xx". So the run's writes are dropped.`;
  return { type: 'rolled-back', node: found.node, detail };
}

/** Call when the session is committed. */
export function warnOfServerError(
  events: EventSink,
  invocation: Invocation,
  session: Session,
): void {
  const { id, request, attempt, workers } = invocation;
  if (request.on5xx !== 'warn' || !request.trace || !hasChanges(session)) return;
  const found = responseErrorOf(invocation);
  if (found === undefined) return;
  events.emit({
    kind: 'log',
    ...{ space: request.space, invocation: id, attempt: attempt.number },
    ...{ node: found.node, worker: workers.at(-1) ?? '' },
    level: 'warn',
    text:
      `${found.sentence}, and the run's writes are committed all the same. ` +
      'To drop them, set "rollbackOn5xx": true in the "http" of the trigger.',
  });
}
