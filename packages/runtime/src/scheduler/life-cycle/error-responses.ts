/**
 * Decides what happens to the writes of an HTTP endpoint's run whose response has a status of 400 or above.
 * Web frameworks catch an exception and respond with such a status, which leaves the writes of a
 * half-finished route in the session.
 */
import {
  errorResponseOf,
  type Failure,
  hasChanges,
  type Key,
  localName,
  responderAmong,
  responseAmong,
  type Session,
} from '@stormglass/core';
import type { EventSink } from '../../ports/event-sink.ts';
import { replayedChangesOf } from '../../protocol/values/replayed-changes.ts';
import type { Invocation } from '../state/invocation.ts';

/**
 * Returns the run's error response. Plain data results are always sent with status 200, and checkpoints with
 * 202.
 */
function errorResponseIn({ request, plan, attempt: { results } }: Invocation) {
  const isResponse = request.isOfEndpoint === true && request.isTokenBinding !== true;
  if (
    (!isResponse && (request.on5xx ?? request.on4xx) === undefined) ||
    results.checkpoint !== undefined
  )
    return undefined;
  const values = results.values();
  const [node, value] =
    responseAmong(values, plan.responders && responderAmong(values, plan.responders)) ?? [];
  const error = value === undefined ? undefined : errorResponseOf(value);
  return error && { ...error, node, sentence: `The response has ${error.what}` };
}

/** Like {@link errorResponseIn}, if the request rolls back in that status range. */
function rolledBackResponse(invocation: Invocation) {
  const found = errorResponseIn(invocation);
  return found && invocation.request[`on${found.range}`] !== undefined ? found : undefined;
}

/**
 * The failure of a run that is about to write or send, although a repeat of its request would do so again.
 */
export const failureOfMissingId = ({ request: { missingId } }: Invocation): Failure | undefined =>
  missingId === undefined
    ? undefined
    : {
        type: 'invalid-idempotency-key',
        detail: `The request has no value at ${missingId}, by which this endpoint recognizes a repeat.`,
      };

const KEYS_NAMED_MAX = 5;

/** Such as `written "stock:mug" and started, resumed or cancelled a run`. */
function changesText(keys: readonly Key[], hasStarts: boolean): string {
  const named = keys.slice(0, KEYS_NAMED_MAX).map((key) => JSON.stringify(localName(key)));
  const more = keys.length > named.length ? ` and ${keys.length - named.length} more keys` : '';
  return [
    ...(keys.length > 0 ? [`written ${named.join(', ')}${more}`] : []),
    ...(hasStarts ? ['started, resumed or cancelled a run'] : []),
  ].join(' and ');
}

/** The changes that the session has to commit, and those of them that no flush has made durable. */
export function changesOf({ request, attempt: { commits } }: Invocation, session: Session) {
  if (request.replay !== undefined) return replayedChangesOf(session);
  return {
    hasChanges: hasChanges(session),
    unflushedKeys: commits.unflushedOf(session),
    hasUnflushedStarts: session.starts?.keys().some((id) => !commits.isStarted(id)) === true,
  };
}

/** The failure of a finished attempt that must not commit. */
export function rollbackOf(invocation: Invocation, session: Session): Failure | undefined {
  const found = errorResponseIn(invocation);
  if (found === undefined) return undefined;
  const { node, range, sentence } = found;
  if (found.isAmbiguous === true) {
    const detail =
      'The result has a statusCode, and a field that no response has. To send it as data, return ' +
      '{ statusCode: 200, body: value }.';
    return { type: 'rolled-back', node, detail };
  }
  const isRolledBack = invocation.request[`on${range}`] !== undefined;
  const { isQueued, failsOn4xx } = invocation.request;
  const isDropped = isRolledBack && (range === '5xx' || failsOn4xx !== true);
  if (isQueued === true && (isDropped || !changesOf(invocation, session).hasChanges)) {
    const detail = `${sentence}, but the sender has already had its 202, so it will not try again.`;
    return { type: 'rolled-back', node, detail };
  }
  if (!isRolledBack) return undefined;
  if (range === '5xx') {
    const detail = `${sentence}, and the endpoint has "rollbackOn5xx". So the run's writes are dropped.`;
    return { type: 'rolled-back', node, detail };
  }
  if (invocation.request.failsOn4xx !== true) return undefined;
  const { unflushedKeys: keys, hasUnflushedStarts: hasStarts } = changesOf(invocation, session);
  if (keys.length === 0 && !hasStarts) return undefined;
  const detail =
    `${sentence}, but the run has ${changesText(keys, hasStarts)}, and none of that is committed. ` +
    'In the "http" of the trigger, set "rollbackOn4xx": true to drop such changes, or false to ' +
    'commit them. To keep only some, call cloud.commit() after them.';
  return { type: 'refused-after-write', node, detail };
}

/** Whether a finished attempt succeeds without a commit. */
export const dropsWrites = (invocation: Invocation): boolean =>
  invocation.request.on4xx !== undefined && rolledBackResponse(invocation)?.range === '4xx';

/**
 * Call when a successful run's writes are dropped. Without this warning, nothing would show that its requests
 * were still sent.
 */
export function warnOfDrop(events: EventSink, invocation: Invocation): void {
  const { id, request, attempt, workers, externalEffects } = invocation;
  const { senders, commit } = externalEffects;
  const isAsked = request.trace && request.failsOn4xx !== true;
  const hasNoRecord = isAsked && senders !== undefined && commit === undefined;
  const found = hasNoRecord && rolledBackResponse(invocation);
  if (!found) return;
  const text =
    `${found.sentence}, so "rollbackOn4xx" drops the run's writes. But the run already sent ` +
    'an unsafe request, which cannot be undone. Return the error before sending the request, ' +
    'or keep the record of it with cloud.commit().';
  events.emit({
    kind: 'log',
    ...{ space: request.space, invocation: id, attempt: attempt.number },
    ...{ node: found.node, worker: workers.at(-1) ?? '', level: 'warn', text },
  });
}
