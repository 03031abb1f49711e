/**
 * A function's requests to its machine's server, and the answers. A body is text, or bytes in base64.
 */
import * as z from 'zod';

const headers = z.array(z.tuple([z.string(), z.string()]));

const fetchRequest = z.object({
  method: z.string(),
  url: z.string(),
  headers,
  body: z.string().optional(),
  isBase64Encoded: z.boolean(),
  redirect: z.enum(['follow', 'manual', 'error']),
});
export type FetchRequest = z.infer<typeof fetchRequest>;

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
});

/** `code` is that of the `TypeError` which the function gets. */
const outboundError = z.object({ type: z.literal('error'), code: z.string(), message: z.string() });
export type OutboundError = z.infer<typeof outboundError>;

export const fetchOutcome = z.discriminatedUnion('type', [fetchResponse, outboundError]);
export type FetchOutcome = z.infer<typeof fetchOutcome>;

export const hmacOutcome = z.discriminatedUnion('type', [
  /** `hex` is in base64 if the request's options say so. */
  z.object({ type: z.literal('hmac'), hex: z.string() }),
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

export const outboundAsk = z.discriminatedUnion('type', [
  z.object({ type: z.literal('fetch'), fetch: fetchRequest, timeoutMs: z.number() }),
  /** Ends the fetch with the same `request` number. It gets no answer. */
  z.object({ type: z.literal('abort') }),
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

export const fetchFailed = (message: string): OutboundError => ({
  type: 'error',
  code: 'fetch-failed',
  message,
});
