/** The unsafe requests of a dry run: what has become of each, and how it can be sent. */
import type { RecordOf } from '@stormglass/contract';
import type { InvocationId } from '@stormglass/core';

export type TriedRequest = RecordOf<'fetch.finished'>;

/** The dry runs that this page has allowed to send a request. */
const allowedToSend = new Set<InvocationId>();

export const noteAllowedToSend = (invocation: InvocationId): void =>
  void allowedToSend.add(invocation);

/** Only an unsafe request has an `idempotencyKey`, if only an empty one. */
export const isUnsafe = ({ idempotencyKey }: TriedRequest): boolean => idempotencyKey !== undefined;

/** The run was allowed to send a request, and has made another one in its place. */
export const hasMissed = (invocation: InvocationId, requests: readonly TriedRequest[]): boolean =>
  allowedToSend.has(invocation) &&
  requests.every((request) => !isUnsafe(request) || request.notSent !== undefined);

/** The value of `hold.send`. A request that is never the same twice can only be named by its place. */
export const sendOf = ({ sendAs, node, notSent }: TriedRequest, isMissed: boolean): string =>
  sendAs === undefined || (isMissed && notSent === 'held') ? `next:${node}` : sendAs;

export function dispositionText({ notSent, status, error }: TriedRequest): string {
  const answer = status ?? error;
  if (notSent === undefined)
    return status === undefined ? `Sent: ${error}` : `Sent, and got ${status}`;
  if (notSent === 'held') return 'Not sent, and not answered';
  return `Not sent. Got the ${notSent} ${answer}`;
}

/** @param isOfRun the request has the keys of a real run */
export function sendingText({ idempotencyKey, notSent }: TriedRequest, isOfRun: boolean): string {
  if (idempotencyKey === '')
    return notSent === 'recorded'
      ? 'It was sent before, and has no idempotency key. If you send it, the service may act again.'
      : 'It has no idempotency key, so the service acts each time that it is sent.';
  return isOfRun
    ? 'Send it acts for real, with the cloud.invocation.key of the run whose input this is. That run’s page counts it.'
    : 'Send it acts for real.';
}
