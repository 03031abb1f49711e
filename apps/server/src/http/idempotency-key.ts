/**
 * The HTTP headers of idempotent requests.
 */
import type { Result } from '@stormglass/core';
import { identifyRequest, type RequestIdentity } from '@stormglass/runtime';
import type { EndpointInput } from './endpoint.ts';
import { digestOf } from './read-body.ts';

export const idempotencyHeader = {
  name: 'Idempotency-Key',
  description: '1 to 255 visible ASCII characters, quotes allowed.',
};

/** Marks an answer as the replay of an earlier one. */
export const IDEMPOTENT_REPLAYED = { 'idempotent-replayed': 'true' };

/** `undefined` if the request has no such header. */
export const requestIdentityOf = (
  input: EndpointInput,
  path: string,
): Result<RequestIdentity | undefined> =>
  identifyRequest(input.header('idempotency-key'), path, input.bodyDigests, digestOf);
