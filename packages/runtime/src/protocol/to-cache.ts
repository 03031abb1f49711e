/**
 * Messages to caches. Replies from storage are in `from-storage.ts`.
 */
import * as z from 'zod';
import type { MergeOperand } from '@stormglass/core';
import { capsule, capsuleOrAbsent, vectorClock } from './values/capsule.ts';
import { earlyValues } from './values/early-values.ts';
import { keyedWrites } from './values/packed-writes.ts';
import { session } from './values/session.ts';
import { type SchemasOfKinds, unionOfKinds } from '../schemas/union-of-kinds.ts';

const mergeOperand: z.ZodType<MergeOperand> = unionOfKinds({
  counter: z.object({ kind: z.literal('counter'), add: z.number() }),
  set: z.object({ kind: z.literal('set'), elements: z.array(z.string()) }),
  map: z.object({ kind: z.literal('map'), fields: z.array(z.tuple([z.string(), z.string()])) }),
  max: z.object({ kind: z.literal('max'), max: z.number() }),
} satisfies SchemasOfKinds<MergeOperand>);

/** The access comes from `cloud.update` or `cloud.putIfAbsent`, and so is validated at the commit. */
const isValidated = z.boolean().optional();

export const writeOperation = z.discriminatedUnion('type', [
  z.object({
    type: z.literal('put'),
    value: z.string(),
    ttlMs: z.number().optional(),
    /**
     * The existing expiry time that an update preserves, in milliseconds since 1970. Never set together with
     * `ttlMs`.
     */
    expiresAtMs: z.number().optional(),
    isValidated,
  }),
  z.object({ type: z.literal('delete') }),
  z.object({ type: z.literal('merge'), operand: mergeOperand }),
]);
export type WriteOperation = z.infer<typeof writeOperation>;

/** Identifies the requesting call. `trace: false` suppresses events. */
const requester = {
  request: z.number(),
  /** Address of the executor. */
  from: z.string(),
  executor: z.string(),
  node: z.string(),
  session,
  trace: z.boolean(),
  /** The invocation runs nothing but this call. */
  isOnlyCall: z.boolean().optional(),
  /** The attempt sees these values as if they were cached. They never enter the cache. */
  early: earlyValues.optional(),
  /** For the event: the line of the call in the function's source. */
  line: z.number().optional(),
};

/** Answered with `cache.get-result`, synchronously if the cache can serve every key. */
const cacheGet = z.object({
  type: z.literal('cache.get'),
  ...requester,
  keys: z.array(z.string()),
  /** Groups the `cache.read` events of keys that were requested together. */
  together: z.number().optional(),
  /** For the `cache.read` event: the function asked with `cloud.siblings`. */
  allSiblings: z.boolean().optional(),
  /**
   * The keys are a query's rows. They are fetched from storage first, unless the session must repeat an
   * earlier read.
   */
  isOfQuery: z.boolean().optional(),
  isValidated,
});

/**
 * Pins one version of each key on which earlier attempts conflicted. Answered with `cache.get-result`,
 * whose session the next attempt starts with.
 */
const cachePin = z.object({
  type: z.literal('cache.pin'),
  request: z.number(),
  /** Address of the scheduler. */
  from: z.string(),
  session,
  keys: z.array(z.string()),
  trace: z.boolean(),
});

/** Answered with `cache.write-result`. The write stays in the session until the invocation commits. */
const cacheWriteRequest = z.object({
  type: z.literal('cache.write'),
  ...requester,
  key: z.string(),
  write: writeOperation,
});

/**
 * Drops these writes from an attempt that continues. `kept` is the version of the session's write that
 * remains.
 */
const cacheDrop = z.object({
  type: z.literal('cache.drop'),
  invocation: z.string(),
  attempt: z.number(),
  versions: z.array(z.object({ key: z.string(), dropped: vectorClock, kept: vectorClock })),
});

/** `cloud.commit()` has made these writes durable. The attempt continues with a new session, and no pins. */
const cacheCommitted = z.object({
  type: z.literal('cache.committed'),
  invocation: z.string(),
  attempt: z.number(),
  committed: z.array(z.tuple([z.string(), capsule])),
  trace: z.boolean(),
});

/**
 * Announces a put of this key, so that the cache fetches it if it is not cached. May be answered with
 * `cache.other-kind`.
 */
const cachePrefetch = z.object({
  type: z.literal('cache.prefetch'),
  from: z.string(),
  key: z.string(),
});

/** Asks which version of the key is held, and changes nothing. */
const cachePeek = z.object({
  type: z.literal('cache.peek'),
  request: z.number(),
  from: z.string(),
  key: z.string(),
});

/** Asks for the cached keys of one space, and changes nothing. */
const cacheList = z.object({
  type: z.literal('cache.list'),
  request: z.number(),
  from: z.string(),
  space: z.string(),
  /** Lists only keys that contain this string, ignoring case. Must be in lower case. */
  contains: z.string(),
  /** Lists only keys that sort after this key. */
  after: z.string().optional(),
  limit: z.number(),
});

/** The only call of an invocation has returned, with this session. Not answered. */
const cacheReturned = z.object({
  type: z.literal('cache.returned'),
  node: z.string(),
  session,
});

/** Trims stable versions from a session that has finished reading. Answered with `cache.write-result`. */
const cacheEnd = z.object({
  type: z.literal('cache.end'),
  request: z.number(),
  from: z.string(),
  session,
});

/** Requests the version that another cache holds for an attempt. Answered with `cache.fetched`. */
const cacheFetch = z.object({
  type: z.literal('cache.fetch'),
  request: z.number(),
  from: z.string(),
  invocation: z.string(),
  attempt: z.number(),
  key: z.string(),
});

const cacheFetched = z.object({
  type: z.literal('cache.fetched'),
  request: z.number(),
  from: z.string(),
  key: z.string(),
  /** `undefined` if the cache holds nothing for the attempt. The dependencies are transitively closed. */
  found: capsuleOrAbsent.optional(),
});

/** Pushed by storage: the joined state of a key that this cache subscribed to. */
const cacheUpdateMessage = z.object({
  type: z.literal('cache.update'),
  /**
   * Sent between machines: the generation that the sender's latest compaction started, if there has been one.
   */
  generation: z.number().optional(),
  from: z.string(),
  key: z.string(),
  capsule,
});

/** A push of several keys that became durable together. The cache considers them as a group. */
const cacheUpdates = z.object({
  type: z.literal('cache.updates'),
  /**
   * Sent between machines: the generation that the sender's latest compaction started, if there has been one.
   */
  generation: z.number().optional(),
  from: z.string(),
  writes: keyedWrites,
});

/** Hands the cache an attempt's durable writes, or reports that the attempt ended without any. */
const cacheFinish = z.object({
  type: z.literal('cache.finish'),
  invocation: z.string(),
  attempt: z.number(),
  /** The attempt is over: release its pins and writer slots. False after a flush. */
  final: z.boolean(),
  committed: keyedWrites,
  /** Writes other than `committed` may be durable too, so this attempt's writer ids must not be reused. */
  isUncertain: z.boolean(),
  trace: z.boolean(),
});

/** Answers `scheduler.attempts`: these attempts still run, so their pins and writers must stay. */
const cacheRenew = z.object({
  type: z.literal('cache.renew'),
  attempts: z.array(z.object({ invocation: z.string(), attempt: z.number() })),
});

/**
 * Asks the cache to register again, because a storage node has begun a new term and knows none of the cache's
 * keys. The cache reports its keys under the given registration, and then answers with `storage.present`.
 */
const cacheRollCall = z.object({
  type: z.literal('cache.roll-call'),
  from: z.string(),
  term: z.number(),
  registration: z.number(),
});

export const toCache = [
  cacheRollCall,
  cacheRenew,
  cacheGet,
  cachePin,
  cacheWriteRequest,
  cacheDrop,
  cacheCommitted,
  cachePrefetch,
  cachePeek,
  cacheList,
  cacheReturned,
  cacheEnd,
  cacheFetch,
  cacheFetched,
  cacheUpdateMessage,
  cacheUpdates,
  cacheFinish,
] as const;
