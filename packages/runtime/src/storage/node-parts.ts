/**
 * Builds the parts of a storage node, and connects them.
 */
import {
  correctedProtocol,
  type Key,
  MAIN_SPACE,
  type ProtocolStrategies,
  spaceOf,
  type StorageId,
} from '@stormglass/core';
import {
  ANSWER_BUDGETS,
  type AnswerBudgets,
  ATTEMPT_TIMEOUT_MS_DEFAULT,
  DELTA_SIZES,
  type DeltaSizes,
  REGISTRATION_PACE,
  type RegistrationPace,
  SILENT_ATTEMPT_TIMEOUTS,
  STORAGE_BYTES_MAX,
} from '../limits.ts';
import type { Codec } from '../ports/codec.ts';
import type { Ownership } from '../ports/ownership.ts';
import type { Ports } from '../ports/ports.ts';
import { type Store, StoreRefusal } from '../ports/store.ts';
import { storageAddress } from '../protocol/address.ts';
import { Pieces } from '../turns/pieces.ts';
import { ReplyPacer } from '../turns/reply-pacer.ts';
import { KindPromises } from './admission/kind-promises.ts';
import { OpenWork } from './admission/open-work.ts';
import { SpaceQuotas } from './admission/space-quotas.ts';
import { WriteAdmission } from './admission/write-admission.ts';
import { CacheIndex } from './caches/cache-index.ts';
import { Pushes } from './caches/pushes.ts';
import { RollCall } from './caches/roll-call.ts';
import { Stability } from './caches/stability.ts';
import { Watchers } from './caches/watchers.ts';
import { CommitCoordinator } from './commits/commit-coordinator.ts';
import { CommitRecords } from './commits/commit-records.ts';
import { IdempotencyStore } from './commits/idempotency-store.ts';
import { Outbox } from './outbox/outbox.ts';
import { Gets } from './reads/gets.ts';
import { JointScans } from './reads/joint-scans.ts';
import { Scans } from './reads/scans.ts';
import type { CommitRecord } from './records/commit-record.ts';
import type { IdempotencyRecord } from './records/idempotency-record.ts';
import type { OutboxRecord } from './records/outbox-record.ts';
import { storeKeyOf } from './records/store-key.ts';
import type { StoredCapsule } from './records/stored-capsule.ts';
import { ownedValuesOf } from './replicas/owned-values.ts';
import type { HolderOf } from './replicas/place-replicas.ts';
import { Replication } from './replicas/replication.ts';
import { Reopening } from './terms/reopening.ts';
import { Term } from './terms/term.ts';
import type { WaitingMessages } from './terms/waiting-messages.ts';
import { Expiries } from './values/expiries.ts';
import { NodeValues } from './values/node-values.ts';
import type { LocalNodes } from './writes/local-nodes.ts';
import { Merges } from './writes/merges.ts';
import { Prepares } from './writes/prepares.ts';
import { KeyLocks } from './admission/key-locks.ts';
import { Validation } from './writes/validation.ts';
import { ownerOfRead } from '../messaging/validate-reads.ts';
import { IndexBuilder } from './indexes/index-builder.ts';
import { IndexLists } from './indexes/index-lists.ts';
import { NodeIndexes } from './indexes/node-indexes.ts';
import { RangeChanges } from './indexes/range-changes.ts';
import { Queries } from './reads/queries.ts';
import { RangeValidation } from './writes/range-validation.ts';

export interface StorageNodeOptions {
  readonly id: StorageId;
  /** The node's term, which increases each time the node starts on any machine. */
  readonly incarnation: number;
  readonly ports: Ports;
  readonly store: Store;
  readonly codec: Codec<StoredCapsule>;
  readonly recordCodec: Codec<CommitRecord>;
  readonly answerCodec: Codec<IdempotencyRecord>;
  readonly outboxCodec: Codec<OutboxRecord>;
  readonly ring: Ownership;
  /** Default {@link correctedProtocol}. */
  readonly strategies?: ProtocolStrategies | undefined;
  /** Default {@link REGISTRATION_PACE}. */
  readonly pace?: RegistrationPace | undefined;
  /** Memory budget for values; default {@link STORAGE_BYTES_MAX}. */
  readonly memoryBytesMax?: number | undefined;
  /** Must equal the scheduler's; default {@link ATTEMPT_TIMEOUT_MS_DEFAULT}. */
  readonly attemptTimeoutMs?: number | undefined;
  /** Writes in one part of a large commit; default {@link WRITES_PER_TURN_MAX}. */
  readonly writesPerPartMax?: number | undefined;
  /** Size limit of one key's value; default `KEY_BYTES_MAX`. */
  readonly keyBytesMax?: number | undefined;
  /** Default {@link DELTA_SIZES}. */
  readonly deltaSizes?: DeltaSizes | undefined;
  /** Default {@link ANSWER_BUDGETS}. */
  readonly answerBudgets?: AnswerBudgets | undefined;
  /**
   * A key gets replicas above this many writes per second. With 0, the default, replicas are added only on
   * request.
   */
  readonly hotKeyWrites?: number | undefined;
  /** The delay before gossip is sent. For simulations in which the schedule decides when gossip arrives. */
  readonly gossipMs?: number | undefined;
  /**
   * The group of nodes on this node's machine, which this node joins. Absent if the node is treated as a
   * separate machine.
   */
  readonly localNodes?: LocalNodes | undefined;
  /** Finds the machine that holds a node. Absent on a single server. */
  readonly holderOf?: HolderOf | undefined;
  /**
   * Called when writes of user keys have become durable on this node. Writes received by gossip are not
   * counted.
   */
  readonly onMerges?: ((role: 'owner' | 'replica', writes: number) => void) | undefined;
  /** Called when the disk may have lost data. The node must not continue. */
  readonly onStoreFailure: (cause: unknown) => void;
}

export interface NodeParts {
  readonly pieces: Pieces;
  readonly values: NodeValues;
  readonly index: CacheIndex;
  readonly watchers: Watchers;
  readonly quotas: SpaceQuotas;
  readonly promises: KindPromises;
  readonly expiries: Expiries;
  readonly outbox: Outbox;
  readonly indexBuilder: IndexBuilder;
  readonly indexLists: IndexLists;
  readonly replication: Replication;
  readonly idempotency: IdempotencyStore;
  readonly coordinator: CommitCoordinator;
  readonly reopening: Reopening;
  readonly rollCall: RollCall;
  readonly stability: Stability;
  readonly locks: KeyLocks;
  readonly validation: Validation;
  readonly prepares: Prepares;
  readonly merges: Merges;
  readonly gets: Gets;
  readonly scans: Scans;
  readonly jointScans: JointScans;
  readonly term: Term;
}

export function buildNodeParts(
  options: StorageNodeOptions,
  waiting: WaitingMessages,
  isClosed: () => boolean,
): NodeParts {
  const { id, incarnation, ports, store, ring, writesPerPartMax, localNodes } = options;
  const { clock, random, timers, transport } = ports;
  const { pace = REGISTRATION_PACE, attemptTimeoutMs = ATTEMPT_TIMEOUT_MS_DEFAULT } = options;
  const address = storageAddress(id);
  const { deltaSizes = DELTA_SIZES } = options;
  // Ignore two harmless kinds of failure: failures after `close`, and refused cleanup, which the next start
  // repeats.
  const failed = (cause: unknown): void => {
    if (!isClosed() && !(cause instanceof StoreRefusal)) options.onStoreFailure(cause);
  };
  let arrivals = 0;
  const nextArrival = (): number => (arrivals += 1);
  const ownerOf = (key: Key): StorageId => ownerOfRead(ring, key);
  const lifetimeMs = pace.leaseMs + SILENT_ATTEMPT_TIMEOUTS * attemptTimeoutMs;
  const pieces = new Pieces(timers);
  const work = new OpenWork();
  const index = new CacheIndex({ clock, random, pieces, lifetimeMs, isFirst: incarnation === 1 });
  const pushes = new Pushes({ address, transport, index, deltaSizes });
  const watchers = new Watchers(address, ports);
  const values: NodeValues = new NodeValues({
    store,
    codec: options.codec,
    incarnation,
    timers,
    clock: ports.clock,
    pieces,
    bytesMax: options.memoryBytesMax ?? STORAGE_BYTES_MAX,
    deltaSizes,
    // Dependency records are read only during recovery.
    isNeeded: (key) => stability.hasDependencies(key) || replication.owned.has(key),
    onLoaded: (key, capsule) => stability.onDurable(key, capsule),
    placeEntries: (storeKey, before, after, batch) => indexes.place(storeKey, before, after, batch),
    findOutdated: (capsules) => indexes.findOutdated(capsules),
    onDurable: (change) => {
      const { key, before, after } = change;
      changes.onDurable(change);
      indexBuilder.onDurable(key);
      if (spaceOf(key) !== MAIN_SPACE) quotas.onDurable(key, after, before);
      stability.onDurable(key, after);
      expiries.onDurable(after);
    },
    onBatch: (changed) => {
      pushes.send(changed);
      if (watchers.hasAny) watchers.onChanged(changed);
    },
    failed,
  });
  const { codec, durable, groupCommit, heldOf } = values;
  const clusterStart = (): number | undefined => values.clusterStart;
  const quotas = new SpaceQuotas({ store, codec, heldOf, clusterStart, failed });
  const admission = new WriteAdmission({
    clock: ports.clock,
    store,
    codec,
    heldOf,
    damageOf: (key) => durable.damageOf(storeKeyOf('user', key)),
    keyBytesMax: options.keyBytesMax,
  });
  const indexes: NodeIndexes = new NodeIndexes({
    store,
    tally: values.tally,
    groupCommit,
    durable,
  });
  const changes: RangeChanges = new RangeChanges({
    id,
    term: incarnation,
    clock: ports.clock,
    values,
    admission,
    indexes,
  });
  const indexBuilder: IndexBuilder = new IndexBuilder({
    ...{ store, timers, indexes, failed },
    readPage: (range) => scans.durableValues(range),
  });
  const expiries = new Expiries({
    ports,
    store,
    durable,
    groupCommit,
    merge: (key, tombstone, trace, done) =>
      merges.merge(
        { keyspace: 'user', writes: [[key, tombstone]], trace, isExpiry: true },
        (_, failure) => done(failure),
      ),
    failed,
  });
  const outbox = new Outbox({
    address,
    term: incarnation,
    ports,
    transport,
    store,
    codec: options.outboxCodec,
    groupCommit,
    work,
    failed,
  });
  const replication = new Replication({
    id,
    term: incarnation,
    ports,
    ring,
    store,
    codec,
    groupCommit,
    reserve: (bytes) => admission.reserve(bytes),
    values: ownedValuesOf(values, admission, (capsule) => stability.pruned(capsule)),
    hotKeyWrites: options.hotKeyWrites ?? 0,
    isWatched: (key) => outbox.watches.of(key).length > 0,
    isIndexed: (key) => indexes.covers(key),
    gossipMs: options.gossipMs,
    holderOf: options.holderOf ?? (() => undefined),
  });
  const idempotency = new IdempotencyStore({
    store,
    codec: options.answerCodec,
    clock,
    timers,
    tally: values.tally,
    groupCommit,
    budgets: options.answerBudgets ?? ANSWER_BUDGETS,
    failed,
  });
  const commitRecords = new CommitRecords({
    store,
    codec: options.recordCodec,
    save: (entries, saved) => groupCommit.save([], entries, saved),
    failed,
  });
  const coordinator: CommitCoordinator = new CommitCoordinator({
    address,
    ownerOf,
    nodes: ring.nodes,
    id,
    incarnation,
    termOf: (node) => reopening.termOf(node),
    work,
    idempotency,
    outbox,
    ports,
    pieces,
    records: commitRecords,
    writesPerPartMax,
    mergeHere: (request, done) => merges.merge(request, done),
    localNodes,
    prepareHere: (request, done) => prepares.prepare(request, done),
    reserveRecord: (bytes) => admission.reserve(bytes),
    reserveQuota: (writes) => quotas.reserve(writes),
    onSettled: (writes) => quotas.release(writes),
    releaseHere: (commit) => prepares.release(commit),
  });
  const self = { address, term: incarnation, ports };
  const reopening = new Reopening({
    ...self,
    promisedBy: (owner) => coordinator.promisedBy(owner).map((commit) => commit.id),
    restoreAt: (owner, done) => coordinator.restoreAt(owner, done),
    release: (commit) => prepares.release(commit),
  });
  const indexLists = new IndexLists({
    ...{ ...self, id, ring, indexes, builder: indexBuilder, failed },
    settleReplicas: (then) => replication.owned.settle(then),
  });
  const rollCall = new RollCall({ ...self, index });
  const stability = new Stability({
    incarnation,
    address,
    ports,
    ownerOf,
    index,
    pieces,
    intervalMs: pace.intervalMs,
    writesPerPartMax,
    withLoaded: (keys, then) =>
      durable.withLoaded(
        keys.map((key) => storeKeyOf('user', key)),
        then,
      ),
    durable: (key) => durable.get(storeKeyOf('user', key)),
    forCache: (before, after) => pushes.forCache(before, after),
    replace: (key, capsule) => durable.set(storeKeyOf('user', key), capsule),
    records: values.records,
  });
  const promises = new KindPromises();
  const locks = new KeyLocks(timers);
  const ranges = new RangeValidation({ ring, locks, changes });
  const validation = new Validation({
    ports,
    values,
    admission,
    expiries,
    replication,
    locks,
    ranges,
  });
  const prepares = new Prepares({
    validation,
    values,
    promises,
    admission,
    replication,
    onReleased: (commit) => reopening.onReleased(commit),
  });
  const { strategies = correctedProtocol, onMerges } = options;
  const base = {
    id,
    address,
    ports,
    store,
    pieces,
    values,
    work,
    index,
    quotas,
    admission,
    expiries,
    outbox,
    replication,
    failed,
  };
  const merges = new Merges({
    ...base,
    strategies,
    promises,
    stability,
    prepares,
    validation,
    nextArrival,
    onMerges,
  });
  localNodes?.add({ ...base, validation, merges, isOpen: () => waiting.stage === 'open' });
  const pacer = new ReplyPacer(pieces, transport);
  const gets = new Gets({ ...base, watchers, pacer, nextArrival });
  const scans: Scans = new Scans({ ...base, queries: new Queries({ ...base, indexes, changes }) });
  const term = new Term({
    ...base,
    indexes,
    indexLists,
    ring,
    rollCall,
    idempotency,
    commitRecords,
    coordinator,
    reopening,
    waiting,
    isClosed,
  });
  return {
    pieces,
    values,
    index,
    watchers,
    quotas,
    promises,
    expiries,
    outbox,
    replication,
    idempotency,
    coordinator,
    reopening,
    rollCall,
    stability,
    locks,
    validation,
    prepares,
    merges,
    gets,
    scans,
    indexBuilder,
    indexLists,
    jointScans: new JointScans({ id, address, incarnation, ports, holderOf: options.holderOf }),
    term,
  };
}
