/**
 * A function's requests to its machine's server, and the answers. A body is text, or bytes in base64.
 */
import { PREVIEW_LENGTH_MAX } from '@stormglass/contract';
import {
  deliveries,
  type Delivery,
  keyOrigins,
  copyOfText,
  isIdempotencyHeader,
} from '@stormglass/core';
import * as z from 'zod';
import { migrateFetchOutcome } from '@stormglass/migrations';
import { sentItem } from './family-keys.ts';
import { callClocks } from './clock-readings.ts';
import { dependencies } from './capsule.ts';

const headers = z.array(z.tuple([z.string(), z.string()]));

export const fetchRequest = z.object({
  method: z.string(),
  url: z.string(),
  headers,
  body: z.string().optional(),
  isBase64Encoded: z.boolean(),
  redirect: z.enum(['follow', 'manual', 'error']),
  /** As in `OutboundRequest`. */
  isVerbatim: z.literal(true).optional(),
  /** These two are as in `OutboundRequest`. */
  stopAt302: z.literal(true).optional(),
  judgeBody: z.literal(true).optional(),
  /** A 2xx response is kept for later runs, until a call that has received it commits. */
  once: z.literal(true).optional(),
});
export type FetchRequest = z.infer<typeof fetchRequest>;

const delivery = z.enum(deliveries);

const fetchResponse = z.object({
  type: z.literal('response'),
  status: z.number(),
  statusText: z.string(),
  url: z.string(),
  isRedirected: z.boolean(),
  headers,
  body: z.string(),
  isBase64Encoded: z.boolean(),
  /** The size of the body. */
  bytes: z.number(),
  /** More of the body follows, or has been left out. */
  isStreamed: z.literal(true).optional(),
  delivery,
});

/** `code` becomes the `code` of the `TypeError` that the function receives. */
const outboundError = z.object({
  type: z.literal('error'),
  code: z.string(),
  message: z.string(),
});

const fetchError = outboundError.extend({ delivery });

export const fetchOutcome = z.preprocess(
  migrateFetchOutcome,
  z.discriminatedUnion('type', [fetchResponse, fetchError]),
);
export type FetchOutcome = z.infer<typeof fetchOutcome>;

export const hmacOutcome = z.discriminatedUnion('type', [
  z.object({
    type: z.literal('hmac'),
    /** In base64 if the request's options say so. */
    hex: z.string(),
    /**
     * The state of the space's secrets with which the signature was made. If absent, workers do not cache the
     * signature.
     */
    secretsStamp: z.string().optional(),
  }),
  outboundError,
]);
export type HmacOutcome = z.infer<typeof hmacOutcome>;

const hmacRequest = z.object({
  secret: z.string(),
  text: z.string(),
  isBase64Encoded: z.boolean().optional(),
  /** The function's options as JSON text, not checked yet. */
  options: z.string().optional(),
});
export type HmacRequest = z.infer<typeof hmacRequest>;

/** The values of the secrets that a space's functions may read, by name. */
export const readableSecrets = z.map(z.string(), z.string());
export type ReadableSecrets = z.infer<typeof readableSecrets>;

/**
 * How an HTTP endpoint receives a call's response.
 *
 * - `live`: in chunks.
 * - `whole`: as the result, in the format of a stream.
 * - `early`: whole, possibly before the call ends.
 * - `committed`: whole, and before the call ends only after a `cloud.commit()`.
 */
export const streamMode = z.enum(['live', 'whole', 'early', 'committed', 'head']);

/**
 * Whether chunks are sent as they are produced. `head` is `live` for a `HEAD` request, which does not start a
 * generator.
 */
export const isLive = (mode: z.infer<typeof streamMode> | undefined): boolean =>
  mode === 'live' || mode === 'head';

/** The values or bytes of the chunks that follow in the same message. */
const more = z.array(z.string()).optional();

const sentChunk = z.discriminatedUnion('kind', [
  /** Each text has one line of JSON for each value. */
  z.object({ kind: z.literal('event'), value: z.string(), more }),
  /** The first chunk carries the response's `{statusCode, headers}`. */
  z.object({ kind: z.literal('bytes'), base64: z.string(), response: z.string().optional(), more }),
  z.object({ kind: z.literal('response'), response: z.string() }),
]);
export type SentChunk = z.infer<typeof sentChunk>;

/** The idempotency key of an unsafe request, and the call that sends it. */
const requestKey = z.object({
  /**
   * The value of the idempotency header or, without that header, each `cloud.invocation.key` found anywhere
   * in the request. Empty if there is neither.
   */
  text: z.string(),
  hasCallKey: z.boolean(),
  /** Each `cloud.invocation.key` in the URL or the body, as it is spelled there. */
  inContent: z.array(z.string()),
  /** `drawn` if the call's function says so, or if the key is a UUID that the run has drawn. */
  idempotencyKeys: z.enum(keyOrigins).optional(),
  /** These two fields are as in `CallId`, where `call` is called `name`. */
  call: z.string(),
  retriedIn: z.string().optional(),
  /** The path from which the call's key is derived, if that is not the call's own path. */
  keyPath: z.string().optional(),
});
export type RequestKey = z.infer<typeof requestKey>;

export const outboundAsk = z.discriminatedUnion('type', [
  /** With `streams`, the reply may be only the head of the response, marked `isStreamed`. */
  z.object({
    type: z.literal('fetch'),
    fetch: fetchRequest,
    timeoutMs: z.number(),
    streams: z.literal(true).optional(),
    /** Stream any content type, not only server-sent events and JSON lines. */
    streamsAnyType: z.literal(true).optional(),
    /** The list items whose idempotency key the request carries, innermost first. */
    items: z.array(sentItem).optional(),
    key: requestKey.optional(),
    /** For an unsafe request: the attempt's clock readings that no earlier request has carried. */
    clocks: callClocks.optional(),
  }),
  /** Asks which of a list's idempotency keys the run has already sent, before the list starts again. */
  z.object({ type: z.literal('sent-list'), list: z.string() }),
  /**
   * Reads the streamed body of the fetch numbered `fetch`, and is answered like a fetch. `part` asks for the
   * next bytes, and `whole` for the whole response. `end` asks for the outcome without the body, once the
   * host has sent everything.
   */
  z.object({ type: z.literal('read'), fetch: z.number(), what: z.enum(['part', 'whole', 'end']) }),
  /** A chunk for the endpoint's caller. Answered when there is room for the next chunk. */
  z.object({ type: z.literal('chunk'), chunk: sentChunk }),
  /**
   * A run that cannot restart is about to use these keys or ranges. The scheduler answers with
   * `executor.locked` when the run has their locks.
   */
  z.object({
    type: z.literal('lock'),
    key: z.string(),
    moreKeys: z.array(z.string()).optional(),
    /** The run will only read them. */
    isShared: z.literal(true).optional(),
  }),
  /**
   * Ends a read-only transaction within the attempt: validates these reads, if any, and releases the run's
   * locks. Answered with `executor.locked`, unless the attempt ends.
   */
  z.object({ type: z.literal('end-reads'), reads: dependencies }),
  /**
   * The call is about to learn a key's kind from a `lattice-mismatch`, so the attempt must not be validated
   * in the past. The call waits for `executor.noted`. May arrive more than once.
   */
  z.object({ type: z.literal('mismatch') }),
  /** The call keeps reading these versions again. If one is stale, the attempt restarts. Not answered. */
  z.object({ type: z.literal('reread'), reads: dependencies }),
  /** The call only sleeps and reads, until a key changes. Not answered. */
  z.object({ type: z.literal('waiting') }),
  /** A shielded node is about to begin, and waits for `executor.noted`. May arrive more than once. */
  z.object({ type: z.literal('shield') }),
  /** A call that made an unsafe request is returning this JSON text, and waits for `executor.noted`. */
  z.object({ type: z.literal('returned'), value: z.string() }),
  /**
   * A `retry` is about to begin the named call, and waits for `executor.noted`. Sent only if the attempt has
   * made an unsafe request. May arrive more than once.
   */
  z.object({ type: z.literal('next-try'), call: z.string() }),
  /** Answered when the endpoint's caller has disconnected. */
  z.object({ type: z.literal('hang-up') }),
  /** Ends the fetch with the same `request` number. It gets no answer. */
  z.object({
    type: z.literal('abort'),
    /**
     * The call has been stopped, so abort only if the request has not been sent. A sent request continues,
     * for the next attempt.
     */
    ifUnsent: z.literal(true).optional(),
  }),
  z.object({ type: z.literal('hmac'), ...hmacRequest.shape }),
  /** For `cloud.resumeUrl`. */
  z.object({ type: z.literal('link'), path: z.string() }),
  /** Loads the parts that hold the results of a list's earlier items, when the list ends. */
  z.object({ type: z.literal('parts'), parts: z.array(z.string()) }),
]);
export type OutboundAsk = z.infer<typeof outboundAsk>;

/** By the rules of HTTP a safe request changes nothing, so it does not count as an effect. */
export const isSafeRequest = ({ method }: Pick<FetchRequest, 'method'>): boolean =>
  method === 'GET' || method === 'HEAD' || method === 'OPTIONS';

/** An unsafe request as a run's log names it. */
export const unsafeRequest = z.object({ node: z.string(), method: z.string(), host: z.string() });
export type UnsafeRequest = z.infer<typeof unsafeRequest>;

/** An unsafe request whose outcome is unknown because of a fault. The strings are truncated like previews. */
export const interruptedRequest = z.object({
  ordinal: z.number(),
  method: z.string(),
  url: z.string(),
  idempotencyKey: z.string(),
});
export type InterruptedRequest = z.infer<typeof interruptedRequest>;

const CONNECTION_HEADER =
  /^(?:host|connection|keep-alive|content-length|transfer-encoding|te|trailer|upgrade|expect)$/u;

/**
 * Whether the header is controlled by the connection, so that a value set by a function is not sent. A
 * different `Host`, for example, would reach another site at the same address.
 * @param name in lower case
 */
export const isConnectionHeader = (name: string): boolean => CONNECTION_HEADER.test(name);

export const previewOf = (text: string): string => copyOfText(text.slice(0, PREVIEW_LENGTH_MAX));

/** Empty if the request has no such header. */
export const idempotencyHeaderOf = ({ headers: sent }: FetchRequest): string =>
  sent.find(([name]) => isIdempotencyHeader(name))?.[1] ?? '';

export const withIdempotencyHeader = (request: FetchRequest, key: string): FetchRequest => ({
  ...request,
  headers: request.headers.map(([name, value]) => [name, isIdempotencyHeader(name) ? key : value]),
});

/** The parts of a request that appear in a trace. `idempotencyKey` is empty if the request has none. */
export const tracedPartsOf = (request: FetchRequest) => ({
  method: request.method,
  url: previewOf(request.url),
  idempotencyKey: previewOf(idempotencyHeaderOf(request)),
});

const HOST_LENGTH_MAX = 260;

/** The host of a URL. If the whole URL is a secret's placeholder, the placeholder is used as the host. */
export const hostOfUrl = (url: string): string =>
  copyOfText((/^[^/]*\/\/(?:[^/?#]*@)?([^/?#]*)/u.exec(url)?.[1] ?? url).slice(0, HOST_LENGTH_MAX));

export const fetchFailed = (
  message: string,
  stated: Delivery = 'unknown',
): z.infer<typeof fetchError> => ({
  type: 'error',
  code: 'fetch-failed',
  message,
  delivery: stated,
});
