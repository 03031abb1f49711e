/**
 * What a client calls its request by, and the answer that this request has got: kept so that the
 * same request, sent again, is answered again and takes effect once.
 */
import * as z from 'zod';
import { consistencyLevels } from '@stormglass/core';
import { failure } from './failure.ts';

/** `digests`: part of the request → a digest of it, to tell another request with the same key. */
export const requestIdentity = z.object({
  key: z.string(),
  digests: z.map(z.string(), z.string()),
});
export type RequestIdentity = z.infer<typeof requestIdentity>;

export const invocationAnswer = z.object({
  invocation: z.string(),
  consistency: z.enum(consistencyLevels),
  attempts: z.number(),
  durationUs: z.number(),
  /** Sink → JSON text of its result, in the order of the DAG's nodes. */
  results: z.map(z.string(), z.string().optional()),
  sessionToken: z.string(),
  failure: failure.optional(),
  /** Where its attempts were placed. */
  workers: z.array(z.string()).readonly().optional(),
});
export type InvocationAnswer = z.infer<typeof invocationAnswer>;

/** The answer that the request of this identity has got. */
export const idempotentResult = z.object({ identity: requestIdentity, answer: invocationAnswer });
export type IdempotentResult = z.infer<typeof idempotentResult>;
