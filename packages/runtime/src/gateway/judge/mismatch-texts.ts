/**
 * Builds the failure of a run that stops at a conflicting request. The message shows both requests and a
 * remedy.
 */
import { type Failure, pathOfCallName } from '@stormglass/core';
import type {
  KeyedRequest,
  ShownRequest,
  StoppedRequest,
} from '../../protocol/values/keyed-requests.ts';
import { harmlessRemedy, OWN_KEY } from '../../protocol/values/request-findings.ts';
import type { Mismatch } from './compare-request.ts';
import { idOfRequest } from './earlier-request.ts';

const SEND =
  'check the service\'s records, and use "stormglass retry --send", which sends every request ' +
  'as it is, even those that already succeeded under another key';
const VARYING =
  'If they differ only by the time or a random value, take that from an input or a committed key.';

const shownOf = ({ call, method, url, idempotencyKey, body }: ShownRequest): ShownRequest => ({
  call: pathOfCallName(call),
  method,
  url,
  idempotencyKey,
  body,
});

function remedyOfReplaced(conflictKey: string | undefined): string {
  const key = JSON.stringify(conflictKey);
  const remedy =
    conflictKey === undefined
      ? 'Make the request only from arguments and stored values.'
      : `The run restarted after a conflict on the key ${key}. Read ${key} before the request, ` +
        'and at a weaker level than serializable update it there, so that it is locked first.';
  return (
    `${remedy} Check the service's records before you run it again. If a package makes its keys ` +
    'from random bytes, give the function "idempotencyKeys": "drawn".'
  );
}

function remedyOf(
  request: KeyedRequest,
  { kind, earlier }: Mismatch,
  conflictKey?: string,
): string {
  if (kind === 'unknown' || earlier === undefined) return `To continue, ${SEND}.`;
  if (kind === 'replaced') return remedyOfReplaced(conflictKey);
  if (request.isKeyless === true)
    return `Give the request an idempotency key, or ${SEND}. ${harmlessRemedy(request.host)}`;
  if (request.exactDigest !== undefined)
    return (
      'The key is in the URL or the body, so only the same call can repeat it. Retry with ' +
      `the original data, or ${SEND}.`
    );
  if (earlier.id === idOfRequest(request))
    return 'Give this request another idempotency key, and retry.';
  if (kind === 'moved')
    return (
      'Retry with that request under its original key, so that the service can detect the ' +
      `repeat. Or ${SEND}.`
    );
  const isSameCall = pathOfCallName(request.call) === pathOfCallName(earlier.call);
  return (
    `${OWN_KEY}, and retry: a request whose URL and body are unchanged is then not sent ` +
    'again, but any other request is. If both are the same operation, ' +
    `${SEND}.${isSameCall ? ` ${VARYING}` : ''}`
  );
}

export const stoppedRequestOf = (
  request: KeyedRequest,
  mismatch: Mismatch,
  conflictKey: string | undefined,
): StoppedRequest => ({
  kind: mismatch.kind,
  request: shownOf(request),
  earlier: mismatch.earlier && { ...shownOf(mismatch.earlier), status: mismatch.earlier.status },
  remedy: remedyOf(request, mismatch, conflictKey),
});

const withKey = ({ idempotencyKey }: ShownRequest): string =>
  idempotencyKey === '' ? 'without an idempotency key' : `with the key ${idempotencyKey}`;

function causeOf({ kind, request, earlier }: StoppedRequest, isRepeat: boolean): string {
  if (earlier === undefined)
    return (
      'The requests of the failed run were not kept, so there is no way to check that this ' +
      'one is neither a repeat nor taken for one.'
    );
  if (isRepeat)
    return (
      `It was sent earlier, and ${earlier.call} has committed its response for an equal request. ` +
      'The service would treat the two requests as one.'
    );
  const sent = `${earlier.call} sent ${earlier.method} ${earlier.url} earlier`;
  if (kind === 'reused-key')
    return (
      `${sent} with that key, ` +
      `${earlier.url === request.url ? 'but with a different body' : 'for a different URL'}. ` +
      'The service would treat the two requests as one.'
    );
  const answer =
    earlier.status === undefined ? 'no complete answer' : `the answer ${earlier.status}`;
  const received = `${withKey(earlier)}, and received ${answer}`;
  return kind === 'replaced'
    ? `${sent}, ${received}. After a restart it made this different request instead.`
    : `${sent} with the same content, ${received}. That response cannot be used again, and the ` +
        'service may act twice.';
}

/**
 * The message omits the bodies, because an endpoint may be configured to keep them out of the history.
 * @param isRepeat whether the earlier request has the same key and the same content
 */
export function failureOfStopped(stopped: StoppedRequest, isRepeat: boolean): Failure {
  const { call, method, url } = stopped.request;
  return {
    type: 'retry-does-not-fit',
    detail:
      `${call} did not send ${method} ${url} ${withKey(stopped.request)}. ` +
      `${causeOf(stopped, isRepeat)} ${stopped.remedy}`,
  };
}
