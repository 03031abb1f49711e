/**
 * The request of a function's `fetch`, as the history keeps it.
 */
import * as z from 'zod';
import { route } from './route.ts';

/** The value of a secret reads `[secret NAME]`, and any other credential `[masked]`. */
export const recordedRequest = z.object({
  method: z.string(),
  url: z.string(),
  /** The function's own headers in their order, with names in lower case. */
  headers: z.array(z.tuple([z.string(), z.string()])),
  body: z.string().optional(),
  /** The size of the whole body. */
  bodyBytes: z.number().int(),
  /** The parts of which the record has only the beginning. */
  truncated: z.array(z.enum(['url', 'headers', 'body'])).optional(),
  /** The body is not UTF-8. `body` has U+FFFD in place of each byte that is no text. */
  isBinary: z.boolean().optional(),
  /** The run's endpoint has `keepBodies: false`, so the record has no query, headers or body. */
  isNotKept: z.boolean().optional(),
});
export type RecordedRequest = z.infer<typeof recordedRequest>;

export const getRecordedRequestRoute = route(
  'GET',
  '/invocations/{id}/requests/{request}',
  recordedRequest,
);
