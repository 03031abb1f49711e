/**
 * What storage nodes answer. `request` is the asker's number.
 */
import * as z from 'zod';
import { capsuleOrAbsent, dependencies, vectorClock } from './values/capsule.ts';
import { failure } from './values/failure.ts';
import { invocationAnswer, idempotentResult } from './values/request-identity.ts';
import { keyedCapsule } from './values/packed-writes.ts';
import { space } from './to-storage.ts';

const got = z.object({
  type: z.literal('storage.get-result'),
  request: z.number(),
  from: z.string(),
  space,
  key: z.string(),
  found: capsuleOrAbsent,
  /** Of the asking cache, where it subscribed. */
  registration: z.number().optional(),
  /** For the `cache.read` event. */
  arrival: z.number().optional(),
  /** The value cannot be served; `found` says nothing then. */
  failure: failure.optional(),
});

/** Answers `storage.register`. */
const cacheRegistered = z.object({
  type: z.literal('cache.registered'),
  from: z.string(),
  registration: z.number(),
  round: z.number(),
  /** False: the registration that was named is over, nothing was renewed; announce every key again. */
  isRenewed: z.boolean(),
  /** Where storage is newer than what the cache has told: a push was missed (T16). */
  newer: z.array(keyedCapsule),
  /** What every place where a key could be read covers now, for keys of this cache where it grew. */
  stable: dependencies,
});

/** Durable, or refused as a whole. */
const stored = z.object({
  type: z.literal('storage.write-result'),
  request: z.number(),
  from: z.string(),
  /** The versions after the join, in the order of the request. */
  versions: z.array(z.tuple([z.string(), vectorClock])),
  failure: failure.optional(),
  /** Of a commit that was not made: another invocation has answered the same request. */
  earlier: invocationAnswer.optional(),
});

const recalled = z.object({
  type: z.literal('storage.recall-result'),
  request: z.number(),
  from: z.string(),
  found: idempotentResult.optional(),
  /** There was an answer, and it cannot be read. */
  failure: failure.optional(),
});

const scanned = z.object({
  type: z.literal('storage.scan-result'),
  request: z.number(),
  from: z.string(),
  entries: z.array(keyedCapsule),
  /** False when `limit` cut the answer. */
  complete: z.boolean(),
});

export const fromStorage = [got, cacheRegistered, stored, recalled, scanned] as const;
