/**
 * Replies of storage nodes. `request` repeats the number of the request.
 */
import * as z from 'zod';
import { capsuleOrAbsent, dependencies, vectorClock } from './values/capsule.ts';
import { earlyValues } from './values/early-values.ts';
import { failure } from './values/failure.ts';
import { invocationAnswer, idempotentResult } from './values/request-identity.ts';
import { keyedCapsule } from './values/packed-writes.ts';
import { keyspace, term } from './to-storage.ts';
import { conflict } from './values/conflict.ts';
import { foundPositions, indexList } from './values/query.ts';

const keyAnswer = z.object({
  key: z.string(),
  found: capsuleOrAbsent,
  /** The id of the cache's registration, if the request subscribed. */
  registration: z.number().optional(),
  /** The key's position in the node's order of arrival, for the `cache.read` event. */
  arrival: z.number().optional(),
  /** The value cannot be served; `found` is then meaningless. */
  failure: failure.optional(),
});
export type KeyAnswer = z.infer<typeof keyAnswer>;

const getResult = z.object({
  type: z.literal('storage.get-result'),
  request: z.number(),
  from: z.string(),
  keyspace,
  ...keyAnswer.shape,
  /** The answers for further keys of the request. */
  more: z.array(keyAnswer).optional(),
});

/** Answers `storage.register`. */
const cacheRegistered = z.object({
  type: z.literal('cache.registered'),
  from: z.string(),
  registration: z.number(),
  round: z.number(),
  /** False: the registration has expired or is unknown, and the cache must announce every key again. */
  isRenewed: z.boolean(),
  /** Values newer than the cache's reported versions, because a push was missed (T16). */
  newer: z.array(keyedCapsule),
  /** Reported keys whose newer value did not fit into this reply. This round does not confirm them. */
  postponedKeys: z.array(z.string()).optional(),
  /** Stable clocks of the queried keys, and of the cache's keys whose stable clock has advanced. */
  stable: dependencies,
});

/** All writes are durable or, with `failure`, none was applied. */
const writeResult = z.object({
  type: z.literal('storage.write-result'),
  request: z.number(),
  from: z.string(),
  /** The versions after the join, in the order of the request. */
  versions: z.array(z.tuple([z.string(), vectorClock])),
  failure: z.union([conflict, failure]).optional(),
  /** For a lock request with `readsEarly`: the values that are newer than `versions` and not yet durable. */
  early: earlyValues.optional(),
  /**
   * For a validation with `withinUs`: how long ago the versions' common period began and ended. Absent if
   * there is none. `versions` then has the keys whose durable version is another.
   */
  ages: z.object({ fromUs: z.number(), untilUs: z.number() }).optional(),
  /** Another invocation's answer for the same idempotency key. The commit was not applied. */
  earlier: invocationAnswer.optional(),
  /**
   * In the reply to one part of a commit: the commit must go to the keys' owners instead of replicas. In the
   * reply to the commit itself: it was rerouted to the owners.
   */
  isElsewhere: z.boolean().optional(),
  term,
});

const recallResult = z.object({
  type: z.literal('storage.recall-result'),
  request: z.number(),
  from: z.string(),
  found: idempotentResult.optional(),
  /** The idempotency record exists but is damaged. */
  failure: failure.optional(),
});

const scanResult = z.object({
  type: z.literal('storage.scan-result'),
  request: z.number(),
  from: z.string(),
  entries: z.array(keyedCapsule),
  /** Each key with its epoch, which is 0 for a register. */
  names: z.array(z.tuple([z.string(), z.number()])).optional(),
  found: foundPositions.optional(),
  /** False if `limit` truncated the result. */
  complete: z.boolean(),
});

const indexesResult = z.object({
  type: z.literal('storage.indexes-result'),
  request: z.number(),
  from: z.string(),
  /** The list of indexes that the node has saved. */
  list: indexList,
  /** The ids of the indexes that the node has not built yet. */
  building: z.array(z.string()),
  failure: failure.optional(),
});

const answersForgotten = z.object({
  type: z.literal('storage.answers-forgotten'),
  request: z.number(),
  from: z.string(),
  /** The cursor for requesting the next page. Absent after the last page. */
  after: z.string().optional(),
  failure: failure.optional(),
});

const usageResult = z.object({
  type: z.literal('storage.usage-result'),
  request: z.number(),
  from: z.string(),
  /**
   * The number and size of durable keys that have a value, by space. For `main`, `bytes` covers the node's
   * whole store.
   */
  usage: z.map(z.string(), z.object({ keys: z.number(), bytes: z.number() })),
  /** Figures for the whole node. */
  totals: z.object({
    term: z.number(),
    tombstones: z.number(),
    memoryBytes: z.number(),
    /**
     * The usage and limit of `main`'s budget for large answers. Of the two such budgets, the fuller is
     * reported.
     */
    answerBytes: z.number().optional(),
    answerBytesMax: z.number().optional(),
    /**
     * How long answers are effectively kept: the current age of the last answer dropped for lack of room.
     */
    answersKeptMs: z.number().optional(),
  }),
});

export const fromStorage = [
  getResult,
  cacheRegistered,
  writeResult,
  recallResult,
  scanResult,
  indexesResult,
  answersForgotten,
  usageResult,
] as const;

/** The replies to a get, a write and a scan. */
export type StorageReply = z.infer<
  typeof getResult | typeof writeResult | typeof scanResult | typeof recallResult
>;
