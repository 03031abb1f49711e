/**
 * Messages to storage nodes. Keyspaces separate user keys from functions and DAGs, so a user key may have
 * any name.
 */
import * as z from 'zod';
import { lockWaiters } from './values/lock-waiters.ts';
import { capsuleKinds } from '@stormglass/core';
import { executorDeliver, executorReceipt } from './to-executor.ts';
import { capsule, dependencies, vectorClock } from './values/capsule.ts';
import { commitNote } from './values/note.ts';
import { keyedWrites } from './values/packed-writes.ts';
import { idempotentResult } from './values/request-identity.ts';
import { indexList, positionScan } from './values/query.ts';

export const keyspaces = ['user', 'functions', 'dags'] as const;
export const keyspace = z.enum(keyspaces);
export type Keyspace = (typeof keyspaces)[number];

/** A cache's newest version of a key. */
const heldEntry = z.object({
  key: z.string(),
  version: vectorClock,
  /** A clock covered by every version that the cache may serve. Omitted if it equals `version`. */
  minimumVersion: vectorClock.optional(),
});

/**
 * Answered with one `storage.get-result` or several, which have each key once. `subscribe` registers the
 * cache for pushes of the keys, even absent ones.
 */
const storageGet = z.object({
  type: z.literal('storage.get'),
  request: z.number(),
  from: z.string(),
  keyspace,
  key: z.string(),
  /** Further keys of the same owner. */
  moreKeys: z.array(z.string()).optional(),
  subscribe: z.boolean(),
  /**
   * Asks for the recipient's own copy, whether it is the owner or a replica, without collecting from other
   * replicas.
   */
  isAny: z.boolean().optional(),
  /** Asks for a `watch-notice` at each key's next change. */
  isWatch: z.boolean().optional(),
});

/**
 * Renews a cache's registration and reports the keys whose versions have changed. Answered with
 * `cache.registered`.
 */
const storageRegister = z.object({
  type: z.literal('storage.register'),
  from: z.string(),
  /** The registration to renew. If absent, the cache requests a new one. */
  registration: z.number().optional(),
  /** Counts the rounds of this cache. */
  round: z.number(),
  entries: z.array(heldEntry),
  /** Keys that cached values depend on but that are not cached. The reply has their stable clocks. */
  polledKeys: z.array(z.string()).optional(),
});

/** Renews a gateway's lease for notices. Answered with `watch-notice`. */
const storageRenewWatch = z.object({
  type: z.literal('storage.renew-watch'),
  from: z.string(),
  /** The keys that the gateway no longer watches. */
  dropped: z.array(z.string()),
});

const storageUnsubscribe = z.object({
  type: z.literal('storage.unsubscribe'),
  from: z.string(),
  keys: z.array(z.string()),
});

const entityTags = z.union([z.literal('*'), z.array(z.string()).readonly()]);

/** A precondition that the key's owner checks before it accepts a write. */
const writeCondition = z.object({
  ifMatch: entityTags.optional(),
  ifNoneMatch: entityTags.optional(),
  /** A delete of a counter, set, map or maximum must cover every merge so far. */
  ifAllSeen: z.boolean().optional(),
  /**
   * The commit's lock holder, as in `storage.lock`. No other holder may have locked the key or validated a
   * write to it.
   */
  validatedBy: z.string().optional(),
  /** With `validatedBy`: the key must have this version, and no prepared write. Absent for a blind merge. */
  ifVersion: vectorClock.optional(),
  /**
   * With `validatedBy`: the write comes from the keys API. It has read nothing, and must leave no sibling,
   * unless `isFinal` is set. If it has been applied already, it passes.
   */
  isBlind: z.boolean().optional(),
  /** With `validatedBy`: the run cannot restart, so range locks do not cause its commit to be refused. */
  isFinal: z.boolean().optional(),
  /**
   * With `validatedBy`: an external effect depends on the run's locks, so they are held until the commit is
   * durable.
   */
  keepsLocks: z.boolean().optional(),
});
export type WriteCondition = z.infer<typeof writeCondition>;

const conditions = z.map(z.string(), writeCondition).optional();

/** For writes to a limited space: the size of its functions' artifacts, which are stored on another node. */
const artifactBytes = z.number().optional();

/** The `depth` of the outbox entry that started the writing run. Absent for other runs. */
const depth = z.number().optional();

/** The id of the key trigger that has started the writing run. */
const ownWatch = z.string().optional();

/**
 * The term of the sending storage node. The recipient ignores messages from a term older than the newest it
 * knows.
 */
export const term = z.number().optional();
/**
 * The recipient's newest term, as far as the sender knows. A recipient in a later term ignores the message.
 */
const ownerTerm = z.number().optional();

/**
 * Set in all parts of a commit that uses replicas. Such a part never waits for a replica to be recalled,
 * because the recall may itself be waiting for the commit's prepared writes. It is answered with
 * `isElsewhere` instead.
 */
const route = z.enum(['replica', 'beside-replica']).optional();
export type Route = z.infer<typeof route>;

/**
 * Joins capsules into keys that the recipient owns. Answered with `storage.write-result` once they are
 * durable. Idempotent.
 */
const storageMerge = z.object({
  type: z.literal('storage.merge'),
  /**
   * Sent between machines: the generation that the sender's latest compaction started, if there has been one.
   */
  generation: z.number().optional(),
  request: z.number(),
  from: z.string(),
  keyspace,
  writes: keyedWrites,
  conditions,
  artifactBytes,
  invocation: z.string().optional(),
  depth,
  watch: ownWatch,
  /** The writes load stored data, which is no event, so they start no key trigger. */
  isLoad: z.literal(true).optional(),
  /** The id under which the writes were prepared, if they were. */
  commit: z.string().optional(),
  route,
  term,
  trace: z.boolean(),
  /**
   * For a registry change: the controller's term. The write is ignored once a later controller has scanned
   * the registry.
   */
  controllerTerm: z.number().optional(),
});

/** One write of a commit, announced in a prepare. */
const kindOffer = z.object({
  key: z.string(),
  kind: z.enum(capsuleKinds),
  /** If the key already covers this version, the write is a retry and cannot mismatch. */
  version: vectorClock,
  /** The write's tombstones for other kinds of lattice. */
  deleted: capsule.optional(),
  /** The write itself, for the checks of value size and disk space. */
  capsule: capsule.optional(),
  condition: writeCondition.optional(),
});
export type KindOffer = z.infer<typeof kindOffer>;

/**
 * The first phase of a two-phase commit: the owner promises that the keys will accept these writes. Answered
 * with `storage.write-result`. Idempotent by `commit`.
 */
const storagePrepare = z.object({
  type: z.literal('storage.prepare'),
  /**
   * Sent between machines: the generation that the sender's latest compaction started, if there has been one.
   */
  generation: z.number().optional(),
  request: z.number(),
  from: z.string(),
  commit: z.string(),
  offers: z.array(kindOffer),
  route,
  term,
  ownerTerm,
  /** The recipient already prepared these writes in an earlier term, so it must not refuse them. */
  isRestored: z.boolean().optional(),
});

/**
 * The second round of a validated commit: each key must have this version, and no prepared write. Answered
 * with `storage.write-result`, once those versions are durable. The recipient keeps nothing.
 */
const storageValidate = z.object({
  type: z.literal('storage.validate'),
  request: z.number(),
  from: z.string(),
  /** By key, or by the name of this node's part of a range. */
  reads: dependencies,
  /** The commit being validated. Its own prepared writes do not count as conflicts. */
  commit: z.string().optional(),
  /**
   * Asks when these versions were current, in place of whether they are now. The sender has no use for a
   * period that ended longer ago than this.
   */
  withinUs: z.number().optional(),
  term,
});

/**
 * Queues a run for the locks of keys, or renews its place. Answered with `storage.write-result`, which has
 * the keys' versions, once the run holds them all.
 */
const storageLock = z.object({
  type: z.literal('storage.lock'),
  request: z.number(),
  from: z.string(),
  /** The holder: the request's idempotency key, so that its tries share their locks, or else the run's id. */
  invocation: z.string(),
  keys: z.array(z.string()),
  /** The keys that the run will not write. Several runs can hold such a lock together. */
  shared: z.array(z.string()).optional(),
  /** Sent with renewals: the run and its latest unsafe request, for the errors of the runs behind it. */
  activity: z.string().optional(),
  /** Do not queue. If a lock is taken, the reply is a conflict. */
  ifFree: z.boolean().optional(),
  /** The run keeps these locks while it waits for further ones, in any order. */
  cannotYield: z.literal(true).optional(),
  /** Do not queue behind a request that `cannotYield`. The reply is then a conflict that names the lock. */
  givesWay: z.literal(true).optional(),
  /** The run accepts values that are not yet durable, so the reply need not wait for them to be saved. */
  readsEarly: z.literal(true).optional(),
  /**
   * Sent with a waiting run's renewals: the run itself, followed by the runs that it is known to wait for.
   * The pending lock request is then answered with `scheduler.blocked`.
   */
  waiters: lockWaiters.optional(),
});

/**
 * Releases or cancels the `storage.lock` with this number. Not answered: if the message is lost, the locks
 * expire.
 */
const storageUnlock = z.object({
  type: z.literal('storage.unlock'),
  lock: z.number(),
  from: z.string(),
});

/** Discards the prepared writes of an aborted commit. Answered with `storage.write-result`. */
const storageRelease = z.object({
  type: z.literal('storage.release'),
  request: z.number(),
  from: z.string(),
  commit: z.string(),
  term,
});

/**
 * Announces that the sender has begun a new term (docs/internals/machines.md#take-over). Answered with
 * `storage.reopened` once the sender has restored the prepared writes that the recipient's commits depend on.
 */
const storageReopen = z.object({
  type: z.literal('storage.reopen'),
  request: z.number(),
  from: z.string(),
  term: z.number(),
  /** The ids of the recipient's parts of the commits that the sender will finish. */
  recorded: z.array(z.string()),
});

const storageReopened = z.object({
  type: z.literal('storage.reopened'),
  request: z.number(),
  from: z.string(),
  term: z.number(),
});

/** Answers `scheduler.list-caches` with the caches' addresses. */
const storageCaches = z.object({
  type: z.literal('storage.caches'),
  request: z.number(),
  caches: z.array(z.string()),
});

/** Answers `cache.roll-call`: every key that the cache may serve is reported under this registration. */
const storagePresent = z.object({
  type: z.literal('storage.present'),
  from: z.string(),
  registration: z.number(),
});

/** Looks up an idempotency key. Answered with `storage.recall-result`. */
const storageRecall = z.object({
  type: z.literal('storage.recall'),
  request: z.number(),
  from: z.string(),
  key: z.string(),
  /** This invocation's own record is found even when it has expired. */
  invocation: z.string().optional(),
});

/**
 * Commits an invocation's writes atomically, whichever nodes own the keys
 * (docs/internals/commits.md#commits). Answered with `storage.write-result`. Idempotent by (invocation,
 * attempt, ordinal).
 *
 * `idempotentResult` becomes durable with the writes. If its key already has a record, nothing is written
 * and the reply has the earlier answer.
 */
const storageCommit = z.object({
  type: z.literal('storage.commit'),
  /**
   * Sent between machines: the generation that the sender's latest compaction started, if there has been one.
   */
  generation: z.number().optional(),
  request: z.number(),
  from: z.string(),
  invocation: z.string(),
  attempt: z.number(),
  /** Counts the commits of the invocation: one per flush, and the final one. */
  ordinal: z.number(),
  writes: keyedWrites,
  conditions,
  /** The keys that a validated commit has only read, with the versions that they must still have. */
  reads: dependencies.optional(),
  artifactBytes,
  idempotentResult: idempotentResult.optional(),
  /** Outbox entries, which are saved in the batch that decides the commit. */
  starts: z.array(commitNote).optional(),
  depth,
  watch: ownWatch,
  trace: z.boolean(),
  /**
   * Earlier commits of the same key that this commit builds on. The message is ignored unless each of them
   * is committed or in progress at the recipient.
   */
  follows: z.array(z.string()).optional(),
  /** For each key, the replica that should take the write instead of the owner. */
  replicas: z.map(z.string(), z.string()).optional(),
  ownerTerm,
});

/**
 * Lists up to `limit` live keys with `prefix` after `after`, in order. Answered with `storage.scan-result`.
 */
const storageScan = z.object({
  type: z.literal('storage.scan'),
  request: z.number(),
  from: z.string(),
  keyspace,
  prefix: z.string(),
  after: z.string().optional(),
  limit: z.number(),
  /** Asks for `names` in place of `entries`. */
  isNamesOnly: z.boolean().optional(),
  /**
   * With `isNamesOnly`, for user keys: the reply may give 0 as each key's epoch, so that no value has to be
   * read.
   */
  omitsEpochs: z.boolean().optional(),
  /**
   * Asks for `found` instead of `entries`. `prefix` then only identifies the space and a prefix common to all
   * scanned keys.
   */
  positions: positionScan.optional(),
  /** For user keys: the recipient also answers for these nodes, in the same page. */
  moreNodes: z.array(z.string()).optional(),
  /** When a new controller loads the registry: its term. */
  controllerTerm: z.number().optional(),
});

/**
 * Asks for the indexes of a space. The recipient first adopts `list`, if that is newer than its own list.
 * Answered with `storage.indexes-result`.
 */
const storageIndexes = z.object({
  type: z.literal('storage.indexes'),
  request: z.number(),
  from: z.string(),
  space: z.string(),
  list: indexList.optional(),
});

/**
 * Erases the values from these runs' stored answers, one page per request. Answered with
 * `storage.answers-forgotten`.
 */
const storageForgetAnswers = z.object({
  type: z.literal('storage.forget-answers'),
  request: z.number(),
  from: z.string(),
  runs: z.array(z.string()).readonly(),
  after: z.string().optional(),
});

/** Removes the answers, notes, watches and indexes of a space. Answered with `storage.write-result`. */
const storageClearAnswers = z.object({
  type: z.literal('storage.clear-answers'),
  request: z.number(),
  from: z.string(),
  space: z.string(),
});

/**
 * Removes the record of an idempotency key that will never be used again. Not answered: if the message is
 * lost, the record expires like any other.
 */
const storageDiscardAnswer = z.object({
  type: z.literal('storage.discard-answer'),
  key: z.string(),
});

/**
 * The controller has saved the outcome of an accepted run, so storage may drop the run's answer when it needs
 * room. Not answered: if the message is lost, the answer stays until it expires.
 */
const storageReleaseAnswer = z.object({
  type: z.literal('storage.release-answer'),
  key: z.string(),
  invocation: z.string(),
});

/** Asks how much of these spaces' data the recipient stores. Answered with `storage.usage-result`. */
const storageUsage = z.object({
  type: z.literal('storage.usage'),
  request: z.number(),
  from: z.string(),
  spaces: z.array(z.string()),
});

/** Drops the registration of a lost cache. */
const storageForget = z.object({ type: z.literal('storage.forget'), cache: z.string() });

/** Requests the stable clocks of keys on which values or a session depend. Answered with `storage.stable`. */
const storageStability = z.object({
  type: z.literal('storage.stability'),
  request: z.number(),
  from: z.string(),
  keys: z.array(z.string()),
});

/** Stable clocks by key. Keys whose stable clock is unknown or empty are omitted. */
const storageStable = z.object({
  type: z.literal('storage.stable'),
  request: z.number(),
  stable: dependencies,
});

/** Relays direct messages between executors that may not be able to reach each other. */
const storageRelay = z.object({
  type: z.literal('storage.relay'),
  to: z.string(),
  message: z.discriminatedUnion('type', [executorDeliver, executorReceipt]),
});

export const toStorage = [
  storageGet,
  storageRegister,
  storageRenewWatch,
  storageUnsubscribe,
  storageMerge,
  storagePrepare,
  storageValidate,
  storageLock,
  storageUnlock,
  storageRelease,
  storageReopen,
  storageReopened,
  storageCaches,
  storagePresent,
  storageCommit,
  storageRecall,
  storageScan,
  storageIndexes,
  storageForgetAnswers,
  storageClearAnswers,
  storageDiscardAnswer,
  storageReleaseAnswer,
  storageUsage,
  storageForget,
  storageStability,
  storageStable,
  storageRelay,
] as const;
