/**
 * Finds the API key that has signed a request to Lambda Invoke, and receives the signed body.
 */
import { subtle } from 'node:crypto';
import type { ServerResponse } from 'node:http';
import type { ApiKey } from '@stormglass/control';
import { prefixOf } from '../../../http/public-address.ts';
import type { SpaceServices } from '../../../spaces/space-services.ts';
import { receiveBody } from '../receive-body.ts';
import { type LambdaResponse, refusalOf, serviceError } from './lambda-errors.ts';
import { parseAuthorization, signatureProblemOf } from './signature.ts';

export interface Authenticated {
  readonly key: ApiKey;
  readonly bytes: Buffer;
  readonly bodyHash: string;
}

const UNSIGNED = serviceError(
  'UnrecognizedClientException',
  "The request has no Signature Version 4. Sign it with an API key's id and secret.",
);
export const UNKNOWN_KEY = serviceError(
  'UnrecognizedClientException',
  "No API key has this access key id here. Check that the endpoint is the API key's url.",
);

export async function authenticate(
  { apiKeys, cluster }: SpaceServices,
  response: ServerResponse,
  nowMs: number,
): Promise<Authenticated | LambdaResponse> {
  const { method = '', url = '', headers, headersDistinct } = response.req;
  const authorization = parseAuthorization(headers.authorization);
  if (authorization === undefined) return UNSIGNED;
  const key = apiKeys.get(authorization.accessKeyId);
  if (key === undefined) return UNKNOWN_KEY;
  const body = await receiveBody(response, cluster, { isSigned: true });
  if (!body.ok) return refusalOf(body.failure);
  const secret = await apiKeys.secretOf(key);
  if (!secret.ok) return refusalOf(secret.failure);
  // Off this thread, since a body may have megabytes.
  const bodyHash = Buffer.from(await subtle.digest('SHA-256', body.value)).toString('hex');
  // It may have been revoked while the body arrived.
  if (apiKeys.get(key.id) === undefined) return UNKNOWN_KEY;
  // The client has signed the path as it was before a proxy shortened it.
  const signed = { method, url: prefixOf(headers) + url, headers: headersDistinct, bodyHash };
  const problem = signatureProblemOf(signed, authorization, secret.value, nowMs);
  return problem === undefined
    ? { key, bytes: body.value, bodyHash }
    : serviceError('InvalidSignatureException', problem);
}
