/**
 * A function's `fetch` has ended. Emitted by executors, without headers other than an idempotency key.
 */
import { deliveries } from '@stormglass/core';
import * as z from 'zod';
import { line, ofNode } from './envelope.ts';

export const fetchFinished = z.object({
  kind: z.literal('fetch.finished'),
  ...ofNode,
  method: z.string(),
  /** As the function wrote it, so with the placeholders of secrets. Cut like a preview. */
  url: z.string(),
  /** Absent if there is no response. */
  status: z.number().optional(),
  /**
   * In place of `status`: the `code` of the `TypeError`, `aborted` if the function's signal ended the
   * request, `unanswered` if the function ended first, or `interrupted` if an earlier attempt has sent it
   * and a fault has left its outcome unknown.
   */
  error: z.string().optional(),
  /** The sender's verdict on it. Absent with `notSent`. */
  delivery: z.enum(deliveries).optional(),
  /** The size of the response's body. */
  bytes: z.number(),
  durationUs: z.number(),
  /** An earlier attempt has sent the request, and this one got its response. */
  replayed: z.boolean(),
  /** The request's number in its run, from 1, under which the history may have the response. */
  request: z.number().optional(),
  /** The value of an unsafe request's idempotency header, cut like `url`, or empty if it has none. */
  idempotencyKey: z.string().optional(),
  /** The stand-in for the service's answer. Only a dry run that holds has it, or the next two fields. */
  notSent: z.enum(['mocked', 'recorded', 'held']).optional(),
  /** Names an unsafe request for `hold.send`. */
  sendAs: z.string().optional(),
  /** The body of an unsafe request, if it is text. Cut like `url`. */
  body: z.string().optional(),
  line,
});
