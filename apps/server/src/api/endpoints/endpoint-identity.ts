/**
 * The idempotency key of a request to an HTTP endpoint (docs/reference/endpoints.md#idempotent-webhooks). A
 * key belongs to one caller, one method and one path, because a replay skips the function's own checks. An
 * API key names the caller. Without one the credentials do, unless the trigger says where the key is: then it
 * names a delivery, whose sender may renew its credentials, and they only decide who sees the response.
 */
import { createHash } from 'node:crypto';
import type { IncomingMessage } from 'node:http';
import { lastingMsOf } from '@stormglass/control';
import { fail, type Failure, type Result, succeed } from '@stormglass/core';
import {
  CONTENT_PART,
  ENDPOINT_KEY_PREFIX,
  identifyRequest,
  isFact,
  OF_DECLARED_ID,
  READER_PART,
  type RequestIdentity,
} from '@stormglass/runtime';
import { digestOf } from '../../http/read-body.ts';
import { type Content, keyOf } from '../../http/read-content.ts';
import { apiKeySecretsIn } from './api-key-headers.ts';
import type { TriggerAddress } from './endpoint-address.ts';
import { type RequestParts, valueInHead } from './request-values.ts';
import type { Route } from './route-table.ts';

/** The headers by which a function may tell its callers apart. */
const CREDENTIALS = ['authorization', 'x-api-key', 'cookie'];

const OF_UNKNOWN_CALLER: Failure = {
  type: 'idempotency-key-reused',
  detail:
    'A request with this Idempotency-Key ran before the server was upgraded. Its caller is ' +
    'not known, so its response is not shown. Use a new key for a new request.',
};

export const isInBody = (path: readonly string[] | undefined): boolean =>
  path?.[0] === 'body' || path?.[0] === 'text';

/** A read always runs, so that it gets the current state. */
export const keyHeaderOf = ({
  method,
  headers,
}: Pick<IncomingMessage, 'method' | 'headers'>): string | undefined =>
  method === 'GET' || method === 'HEAD' ? undefined : headers['idempotency-key']?.toString();

export interface KeyedRequest {
  readonly address: TriggerAddress;
  readonly route: Route;
  readonly request: Pick<IncomingMessage, 'method' | 'headers'>;
  readonly parts: RequestParts;
  readonly content: Result<Content>;
}

function sentKeyOf({
  route: { idempotencyPath },
  request,
  parts,
  content,
}: KeyedRequest): Result<string | undefined> {
  if (idempotencyPath === undefined) {
    const identity = identifyRequest(keyHeaderOf(request), '', new Map(), String);
    return identity.ok ? succeed(identity.value?.key) : identity;
  }
  if (!isInBody(idempotencyPath)) return succeed(keyOf(valueInHead(parts, idempotencyPath)));
  return succeed(content.ok ? content.value.key : undefined);
}

/** The trigger's `idempotencyKey`, if the request has no value there. */
export function missingIdOf(keyed: KeyedRequest): string | undefined {
  const path = keyed.route.http.idempotencyKey;
  const sent = path === undefined ? undefined : sentKeyOf(keyed);
  return sent?.ok === true && sent.value === undefined ? path : undefined;
}

const WEBHOOK_ID = 'webhook-id';

/** The header of Standard Webhooks names a delivery, unless the trigger or the caller names another id. */
export function withWebhookId(route: Route, request: KeyedRequest['request']): Route {
  const isRead = request.method === 'GET' || request.method === 'HEAD';
  const hasOther = (route.idempotencyPath ?? keyHeaderOf(request)) !== undefined;
  return isRead || hasOther || !request.headers[WEBHOOK_ID]
    ? route
    : { ...route, idempotencyPath: ['headers', WEBHOOK_ID] };
}

const BOUNDARY = /^multipart\/.*;\s*boundary="?([^";]+)/iu;

/** Adds a digest of the query and the body. A client draws a form's boundary anew for each repeat. */
export function withContent(
  { key, digests }: RequestIdentity,
  { route, parts, request }: KeyedRequest,
  body: Buffer = Buffer.alloc(0),
): RequestIdentity {
  const boundary = BOUNDARY.exec(request.headers['content-type'] ?? '')?.[1];
  const bytes = boundary
    ? Buffer.from(body.toString('latin1').replaceAll(boundary, ''), 'latin1')
    : body;
  const digest = createHash('sha256')
    .update(`${parts.queryText}\n`)
    .update(bytes)
    .digest('base64url');
  const kind = route.idempotencyPath === undefined ? '' : OF_DECLARED_ID;
  return { key, digests: new Map(digests).set(CONTENT_PART, kind + digest) };
}

const identityWith = (key: string): RequestIdentity => ({ key, digests: new Map() });

/** `undefined` for a request without a key. Rejects with a `StoreRefusal` if a record is damaged. */
export async function resolveIdentity(
  keyed: KeyedRequest,
): Promise<Result<RequestIdentity | undefined>> {
  const sent = sentKeyOf(keyed);
  if (!sent.ok) return sent;
  if (sent.value === undefined) return succeed(undefined);
  const { address, route, request, parts } = keyed;
  // It begins no generator, so it has no answer that a repeat could get.
  if (request.method === 'HEAD' && route.http.stream === true) return succeed(undefined);
  const { apiKeys, cluster } = address.services;
  const credentials = CREDENTIALS.map((name) => parts.headers().get(name) ?? null);
  // No header has a line break, so the key is none of the API's.
  const shared = `${ENDPOINT_KEY_PREFIX}${route.trigger.id}\n${sent.value}`;
  // Stored answers may have one of two former keys, until a day after the data's upgrade.
  const hasFormerKeys = cluster.eras.mayHaveFormerKeys(lastingMsOf(cluster, cluster.ports.nowMs()));
  // The first kind is the same for all callers.
  const earlier = hasFormerKeys ? await cluster.gateway.recall(shared) : undefined;
  if (earlier !== undefined && (earlier.answer.failure === undefined || isFact(earlier.answer))) {
    const isPublic =
      credentials.every((credential) => credential === null) && parts.params.size === 0;
    const mayBeShown = route.idempotencyPath !== undefined || isPublic;
    return mayBeShown ? succeed(identityWith(shared)) : fail(OF_UNKNOWN_CALLER);
  }
  const apiKey = apiKeys.keyForTrigger(apiKeySecretsIn(request.headers), route.trigger)?.id ?? null;
  const keyWith = (headers: readonly (string | null)[]): string =>
    `${shared}\n${digestOf([apiKey, headers, parts.method, [...parts.params]])}`;
  const [ofCredentials, ofAll] = [keyWith(credentials), keyWith(CREDENTIALS.map(() => null))];
  const isByCredentials =
    ofCredentials === ofAll ||
    (apiKey === null && route.idempotencyPath === undefined) ||
    // The second kind always includes the credentials.
    (hasFormerKeys && (await cluster.gateway.recall(ofCredentials)) !== undefined);
  if (isByCredentials) return succeed(identityWith(ofCredentials));
  if (apiKey !== null) return succeed(identityWith(ofAll));
  return succeed({ key: ofAll, digests: new Map([[READER_PART, digestOf(credentials)]]) });
}

/** Two requests to one path that have the same digest look the same to its function. */
export const digestOfRequest = (parts: RequestParts, body: Uint8Array = new Uint8Array()): string =>
  createHash('sha256')
    .update(JSON.stringify([parts.queryText, [...parts.headers()]]))
    .update(body)
    .digest('base64url');

/**
 * Whether a request that repeats an earlier one may get its response. Rejects as {@link resolveIdentity}
 * does.
 */
export async function maySeeReplay(
  { address, route }: Pick<KeyedRequest, 'address' | 'route'>,
  { key, digests }: RequestIdentity,
): Promise<boolean> {
  if (route.idempotencyPath === undefined) return true;
  const recorded = await address.services.cluster.gateway.recall(key);
  return (
    recorded !== undefined &&
    recorded.identity.digests.get(READER_PART) === digests.get(READER_PART)
  );
}
