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
import { sentItem } from './family-keys.ts';

const headers = z.array(z.tuple([z.string(), z.string()]));

const fetchRequest = z.object({
  method: z.string(),
  url: z.string(),
  headers,
  body: z.string().optional(),
  isBase64Encoded: z.boolean(),
  redirect: z.enum(['follow', 'manual', 'error']),
  /** As in `OutboundRequest`. */
  isVerbatim: z.literal(true).optional(),
  /** As in `OutboundRequest`. */
  stopAt301: z.literal(true).optional(),
});
export type FetchRequest = z.infer<typeof fetchRequest>;

/** Read it with `deliveryOf`, since mocks and earlier records lack it. */
const delivery = z.enum(deliveries).optional();

const fetchResponse = z.object({
  type: z.literal('response'),
  status: z.number(),
  statusText: z.string(),
  url: z.string(),
  isRedirected: z.boolean(),
  /** As in `OutboundResponse`. */
  becameGetAt: z.number().optional(),
  headers,
  body: z.string(),
  isBase64Encoded: z.boolean(),
  /** The size of the body. */
  bytes: z.number(),
  /** More of the body follows, or has been left out. */
  isStreamed: z.literal(true).optional(),
  delivery,
});

/** `code` is that of the `TypeError` which the function gets. */
const outboundError = z.object({
  type: z.literal('error'),
  code: z.string(),
  message: z.string(),
  delivery,
});
export type OutboundError = z.infer<typeof outboundError>;

export const fetchOutcome = z.discriminatedUnion('type', [fetchResponse, outboundError]);
export type FetchOutcome = z.infer<typeof fetchOutcome>;

export const hmacOutcome = z.discriminatedUnion('type', [
  z.object({
    type: z.literal('hmac'),
    /** In base64 if the request's options say so. */
    hex: z.string(),
    /** The state of the space's secrets with which it was signed. Without it, no worker remembers it. */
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
 * How an HTTP endpoint takes a call's response. `live`: in chunks. `whole`: as the result, in the format of a
 * stream. `early`: whole, and perhaps before the call's end. `committed`: whole, and before the call's end
 * only after `cloud.commit()`.
 */
export const streamMode = z.enum(['live', 'whole', 'early', 'committed', 'head']);

/** Whether chunks leave as they come. `head` is `live` for a `HEAD` request, which begins no generator. */
export const isLive = (mode: z.infer<typeof streamMode> | undefined): boolean =>
  mode === 'live' || mode === 'head';

const sentChunk = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('event'), value: z.string() }),
  /** The first has the `{statusCode, headers}` of its response. */
  z.object({ kind: z.literal('bytes'), base64: z.string(), response: z.string().optional() }),
  z.object({ kind: z.literal('response'), response: z.string() }),
]);
export type SentChunk = z.infer<typeof sentChunk>;

/** The idempotency key of an unsafe request, and the call that sends it. */
const requestKey = z.object({
  /** The value of its header, or else each `cloud.invocation.key` that the request has anywhere. */
  text: z.string(),
  hasCallKey: z.boolean(),
  /** Each `cloud.invocation.key` in the URL or the body, as it is spelled there. */
  inContent: z.array(z.string()),
  /** The setting of the call's function. */
  idempotencyKeys: z.enum(keyOrigins).optional(),
  /** These two as in `CallId`, where `call` is the `name`. */
  call: z.string(),
  retriedIn: z.string().optional(),
});
export type RequestKey = z.infer<typeof requestKey>;

export const outboundAsk = z.discriminatedUnion('type', [
  /** With `streams`, the answer may be a head that says `isStreamed`. */
  z.object({
    type: z.literal('fetch'),
    fetch: fetchRequest,
    timeoutMs: z.number(),
    streams: z.literal(true).optional(),
    /** Not only events and JSON lines stream. */
    streamsAnyType: z.literal(true).optional(),
    /** The items whose key it sends, the innermost first. */
    items: z.array(sentItem).optional(),
    key: requestKey.optional(),
  }),
  /** Before a list begins again: which of its keys the run has sent. */
  z.object({ type: z.literal('sent-list'), list: z.string() }),
  /**
   * Asks about the streamed body of the fetch with the number `fetch`, and is answered like that. `part`: its
   * next bytes. `whole`: the whole response. `end`: the outcome without the body, once the host has sent all.
   */
  z.object({ type: z.literal('read'), fetch: z.number(), what: z.enum(['part', 'whole', 'end']) }),
  /** For the caller of an endpoint. Answered when there is room for the next. */
  z.object({ type: z.literal('chunk'), chunk: sentChunk }),
  /**
   * A run that cannot restart is about to update the key. The scheduler answers with `executor.locked` when
   * the run has its lock.
   */
  z.object({ type: z.literal('lock'), key: z.string() }),
  /** The node has a shield, and begins when `executor.noted` has answered. May arrive more than once. */
  z.object({ type: z.literal('shield') }),
  /** The call has made an unsafe request, and ends with this JSON text when `executor.noted` has answered. */
  z.object({ type: z.literal('returned'), value: z.string() }),
  /**
   * A `retry` begins the call of this name when `executor.noted` has answered. The attempt has made a keyed
   * request. May arrive more than once.
   */
  z.object({ type: z.literal('next-try'), call: z.string() }),
  /** Answered when that caller has hung up. */
  z.object({ type: z.literal('hang-up') }),
  /** Ends the fetch with the same `request` number. It gets no answer. */
  z.object({
    type: z.literal('abort'),
    /** Its call has been stopped. A request that has left continues, for the next attempt. */
    ifUnsent: z.literal(true).optional(),
  }),
  z.object({ type: z.literal('hmac'), ...hmacRequest.shape }),
  /** For `cloud.resumeUrl`. */
  z.object({ type: z.literal('link'), path: z.string() }),
  /** For a list that ends: the parts with the results of its earlier items. */
  z.object({ type: z.literal('parts'), parts: z.array(z.string()) }),
]);
export type OutboundAsk = z.infer<typeof outboundAsk>;

/** By the rules of HTTP such a request changes nothing, so it is no effect. */
export const isSafeRequest = ({ method }: Pick<FetchRequest, 'method'>): boolean =>
  method === 'GET' || method === 'HEAD' || method === 'OPTIONS';

/** An unsafe request as a run's log names it. */
export const unsafeRequest = z.object({ node: z.string(), method: z.string(), host: z.string() });
export type UnsafeRequest = z.infer<typeof unsafeRequest>;

/** An unsafe request that a fault has left without an outcome. The texts are cut like previews. */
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
 * Whether the header belongs to the connection, so that a function's own is not sent. Another `Host` would
 * reach another site at the same address.
 * @param name in lower case
 */
export const isConnectionHeader = (name: string): boolean => CONNECTION_HEADER.test(name);

export const previewOf = (text: string): string => copyOfText(text.slice(0, PREVIEW_LENGTH_MAX));

/** Empty if the request has no such header. */
export const idempotencyHeaderOf = ({ headers: sent }: FetchRequest): string =>
  sent.find(([name]) => isIdempotencyHeader(name))?.[1] ?? '';

/** The parts of a request that a trace tells. The key is empty if it has none. */
export const tracedPartsOf = (request: FetchRequest) => ({
  method: request.method,
  url: previewOf(request.url),
  idempotencyKey: previewOf(idempotencyHeaderOf(request)),
});

const HOST_LENGTH_MAX = 260;

/** A URL may be a secret's placeholder as a whole, and then stands for its host. */
export const hostOfUrl = (url: string): string =>
  copyOfText((/^[^/]*\/\/(?:[^/?#]*@)?([^/?#]*)/u.exec(url)?.[1] ?? url).slice(0, HOST_LENGTH_MAX));

export const fetchFailed = (message: string, stated?: Delivery): OutboundError => ({
  type: 'error',
  code: 'fetch-failed',
  message,
  ...(stated && { delivery: stated }),
});
