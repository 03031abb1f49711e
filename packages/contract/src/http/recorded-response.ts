/**
 * The outcome of a function's `fetch`, as the history keeps it, or as a person makes it up.
 */
import * as z from 'zod';
import { route } from './route.ts';

/** It has `status` or `error`. The values of secrets are replaced by their placeholders. */
export const recordedResponse = z.object({
  status: z.number().int().optional(),
  statusText: z.string().optional(),
  /** Only after a redirect: where the response came from. */
  redirectedTo: z.string().optional(),
  /** Names are in lower case. A header that came several times is a list. */
  headers: z.record(z.string(), z.union([z.string(), z.array(z.string())])).optional(),
  body: z.string().optional(),
  /** True for a body that is not UTF-8. */
  isBase64Encoded: z.boolean().optional(),
  /** The `TypeError` with which `fetch` rejected. */
  error: z.object({ code: z.string(), message: z.string() }).optional(),
});
export type RecordedResponse = z.infer<typeof recordedResponse>;

/** An answer to `fetch` in place of a service's. `{url, body}` is enough; a recorded body fits too. */
export const mockResponse = recordedResponse.extend({
  /** The whole URL, or its beginning and `*`. */
  url: z.string(),
  /** Any by default. */
  method: z.string().optional(),
  /** Any by default. */
  node: z.string().optional(),
  /** 200 by default. */
  status: z.number().int().min(200).max(999).optional(),
  /** Anything but a string is sent as JSON. */
  body: z.unknown().optional(),
});
export type MockResponse = z.infer<typeof mockResponse>;

export const getRecordedResponseRoute = route(
  'GET',
  '/invocations/{id}/responses/{request}',
  recordedResponse,
);
