/**
 * The sentences for a request that does not fit: the failure of a run that stops, and the warning of one that
 * is marked.
 */
import { type Failure, pathOfCallName, topNodeOf } from '@stormglass/core';
import type {
  KeyedRequest,
  RequestFinding,
  ShownRequest,
  StoppedRequest,
} from '../../protocol/values/keyed-requests.ts';
import type { Mismatch } from './judge-request.ts';

const HOSTS_MAX = 5;
const SEND = `check the service's records, and let it leave with "stormglass retry --send"`;
const OWN_KEY = "Make the idempotency key from an id of your own, such as the invoice's";

const shownOf = ({ call, method, url, idempotencyKey, body }: ShownRequest): ShownRequest => ({
  call: pathOfCallName(call),
  method,
  url,
  idempotencyKey,
  body,
});

function remedyOf(request: KeyedRequest, { kind, earlier }: Mismatch): string {
  if (kind === 'unknown' || earlier === undefined) return `To go on, ${SEND}.`;
  if (request.exactDigest !== undefined)
    return `The key is in the URL or the body, so only the same call can repeat it. Retry with the former data, or ${SEND}.`;
  if (kind === 'moved')
    return `Retry with that request under its former key, so that the service can tell. Or ${SEND}.`;
  return (
    `${OWN_KEY}, keep the URL and the body as they are, and retry: only what is missing is then sent. ` +
    `If both stand for the same thing, ${SEND}.`
  );
}

export const stoppedRequestOf = (request: KeyedRequest, mismatch: Mismatch): StoppedRequest => ({
  kind: mismatch.kind,
  request: shownOf(request),
  earlier: mismatch.earlier && { ...shownOf(mismatch.earlier), status: mismatch.earlier.status },
  remedy: remedyOf(request, mismatch),
});

function causeOf({ kind, request, earlier }: StoppedRequest): string {
  if (earlier === undefined)
    return 'The requests of the failed run were not kept, so nothing shows that its key still stands for the same thing.';
  const sent = `${earlier.call} has sent ${earlier.method} ${earlier.url} before`;
  if (kind === 'reused-key')
    return `${sent} with that key, ${earlier.url === request.url ? 'and another body' : 'for another URL'}. The service would take the two for one.`;
  const answer = earlier.status === undefined ? 'no answer' : `the answer ${earlier.status}`;
  return `${sent} with the same content and the key ${earlier.idempotencyKey}, and has got ${answer}. The service may act twice.`;
}

/** It leaves out the bodies, which an endpoint may keep out of the history. */
export function failureOfStopped(stopped: StoppedRequest): Failure {
  const { call, method, url, idempotencyKey } = stopped.request;
  return {
    type: 'retry-does-not-fit',
    detail: `${call} has not sent ${method} ${url} with the key ${idempotencyKey}. ${causeOf(stopped)} ${stopped.remedy}`,
  };
}

const FINDINGS: Readonly<Record<RequestFinding['kind'], (request: string) => string>> = {
  moved: (request) =>
    `The run has sent ${request} under another idempotency key than before. The service may have acted twice. ${OWN_KEY}.`,
  'reused-key': (request) =>
    `The run has sent ${request} with an idempotency key that has gone with another request before. The ` +
    `service may have taken it for a repeat, and not have acted. ${OWN_KEY}, and keep the time and random values out of URL and body.`,
  'after-doubt': (request) =>
    `The run has repeated ${request} under another idempotency key, after no answer or a server's error. The service may have acted twice. ${OWN_KEY}.`,
  unknown: (request) =>
    `The requests of the failed run were not kept, so nothing shows that the key of ${request} still stands for the same thing. Check the service's records.`,
  open: (request) =>
    `An earlier attempt or run has sent ${request} with an idempotency key, and this one has ended without making it again. ` +
    "The service may have acted on something that the run has not committed. Check the service's records.",
};

/** The fields of one line of the log for each host. */
export const linesOfFindings = (findings: readonly RequestFinding[]) =>
  [...Map.groupBy(findings, ({ host }) => host)].slice(0, HOSTS_MAX).flatMap(([host, all]) => {
    const [first] = all;
    if (first === undefined) return [];
    const { size } = new Set(all.filter(({ kind }) => kind === first.kind).map(({ node }) => node));
    const more = size === 1 ? '' : ` and ${size - 1} more`;
    const text = FINDINGS[first.kind](`a ${first.method} of ${first.node}${more} to ${host}`);
    return [{ node: topNodeOf(first.node), text, repeatedRequest: { host } }];
  });
