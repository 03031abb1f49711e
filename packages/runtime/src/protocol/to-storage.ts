/**
 * What storage nodes are told.
 * Spaces keep user keys apart from the topology, so a user key may have any name (decision 10).
 */
import * as z from 'zod';
import { capsuleKinds } from '@stormglass/core';
import { executorDeliver, executorReceipt } from './to-executor.ts';
import { capsule, dependencies, vectorClock } from './values/capsule.ts';
import { keyedWrites } from './values/packed-writes.ts';
import { idempotentResult } from './values/request-identity.ts';

export const spaces = ['user', 'functions', 'dags'] as const;
export const space = z.enum(spaces);
export type Keyspace = (typeof spaces)[number];

/** What a cache holds of a key. */
const heldEntry = z.object({
  key: z.string(),
  version: vectorClock,
  /** What everything that the cache could serve covers, where that is less than `version`. */
  floor: vectorClock.optional(),
});

/**
 * Answered with `got`. `subscribe` puts the asking cache into the cache index for the key, absent
 * keys included.
 */
const storageGet = z.object({
  type: z.literal('storage.get'),
  request: z.number(),
  from: z.string(),
  space,
  key: z.string(),
  subscribe: z.boolean(),
});

/**
 * A cache renews its registration, and tells what changed in what it serves of the addressee's
 * keys. Answered with `cache.registered`.
 */
const storageRegister = z.object({
  type: z.literal('storage.register'),
  from: z.string(),
  /** The one that the cache knows of; without it, it asks for one. */
  registration: z.number().optional(),
  /** Counts the rounds of this cache. */
  round: z.number(),
  entries: z.array(heldEntry),
  /** Keys that what the cache holds depends on, and that it does not hold: are they stable? */
  asks: z.array(z.string()).optional(),
});

const storageUnsubscribe = z.object({
  type: z.literal('storage.unsubscribe'),
  from: z.string(),
  keys: z.array(z.string()),
});

const entityTags = z.union([z.literal('*'), z.array(z.string()).readonly()]);

/** What the owner of a key checks before it takes a write. */
const writeCondition = z.object({
  ifMatch: entityTags.optional(),
  ifNoneMatch: entityTags.optional(),
  /** Where it deletes a merged value, it has seen every merge. */
  ifAllSeen: z.boolean().optional(),
});
export type WriteCondition = z.infer<typeof writeCondition>;

const conditions = z.map(z.string(), writeCondition).optional();

/**
 * Join these capsules and answer `stored` when they are durable. Idempotent. All keys are owned by
 * the addressee.
 */
const storageMerge = z.object({
  type: z.literal('storage.merge'),
  request: z.number(),
  from: z.string(),
  space,
  writes: keyedWrites,
  conditions,
  invocation: z.string().optional(),
  /** For which the kinds of the keys were promised. */
  commit: z.string().optional(),
  trace: z.boolean(),
});

/** What a commit will write to a key that then has a value. */
const kindOffer = z.object({
  key: z.string(),
  kind: z.enum(capsuleKinds),
  /** Where this has come before, there is nothing to promise. */
  version: vectorClock,
  /** What it deletes there of other kinds. */
  deleted: capsule.optional(),
  /** The write itself, for which there has to be room in the key and on the disk. */
  capsule: capsule.optional(),
  condition: writeCondition.optional(),
});
export type KindOffer = z.infer<typeof kindOffer>;

/**
 * Before a commit over several nodes is recorded: promise that these keys will take these kinds of
 * lattice, also where they do not exist yet. Answered with `stored`. Idempotent by `commit`.
 */
const storagePrepare = z.object({
  type: z.literal('storage.prepare'),
  request: z.number(),
  from: z.string(),
  commit: z.string(),
  offers: z.array(kindOffer),
});

/**
 * The commit was refused: what was promised for it is not needed any more. Answered with `stored`.
 */
const storageRelease = z.object({
  type: z.literal('storage.release'),
  request: z.number(),
  from: z.string(),
  commit: z.string(),
});

/** What has the request with this key been answered? Answered with `recalled`. */
const storageRecall = z.object({
  type: z.literal('storage.recall'),
  request: z.number(),
  from: z.string(),
  key: z.string(),
});

/**
 * Make an invocation's writes durable as one record, then bring them to the owners of their keys,
 * then answer `stored` (decision 5). Keys may belong to any storage node. Idempotent by
 * (invocation, attempt, ordinal). With `kept`, the answer of the invocation becomes durable with
 * its writes, unless the request has been answered before: then nothing is written, and `stored`
 * brings that earlier answer.
 */
const storageCommit = z.object({
  type: z.literal('storage.commit'),
  request: z.number(),
  from: z.string(),
  invocation: z.string(),
  attempt: z.number(),
  /** Counts the commits of the invocation: every flush is one, and the end. */
  ordinal: z.number(),
  writes: keyedWrites,
  conditions,
  kept: idempotentResult.optional(),
  trace: z.boolean(),
  /**
   * Commits of the same key that this one counts on. It is neither made nor answered unless each of them is
   * made or under way at this node.
   */
  follows: z.array(z.string()).optional(),
});

/**
 * Answered with `scanned`: keys after `after` that start with `prefix`, in order, at most `limit`,
 * tombstones left out.
 */
const storageScan = z.object({
  type: z.literal('storage.scan'),
  request: z.number(),
  from: z.string(),
  space,
  prefix: z.string(),
  after: z.string().optional(),
  limit: z.number(),
});

/** A cache is gone: forget what it held. */
const storageForget = z.object({ type: z.literal('storage.forget'), cache: z.string() });

/** Another storage node holds values that depend on these keys of the addressee. Answered with `storage.stable`. */
const storageStability = z.object({
  type: z.literal('storage.stability'),
  request: z.number(),
  from: z.string(),
  keys: z.array(z.string()),
});

/** What every place where these keys could be read covers; keys of which nothing is known are left out. */
const storageStable = z.object({
  type: z.literal('storage.stable'),
  request: z.number(),
  stable: dependencies,
});

/** Forward this: the sender may not reach the recipient, and its mail is not delivered yet. */
const storageRelay = z.object({
  type: z.literal('storage.relay'),
  to: z.string(),
  message: z.discriminatedUnion('type', [executorDeliver, executorReceipt]),
});

export const toStorage = [
  storageGet,
  storageRegister,
  storageUnsubscribe,
  storageMerge,
  storagePrepare,
  storageRelease,
  storageCommit,
  storageRecall,
  storageScan,
  storageForget,
  storageStability,
  storageStable,
  storageRelay,
] as const;
