/**
 * Makes a request take effect exactly once, by storing its result under its idempotency key
 * (docs/internals/commits.md#idempotency-records).
 *
 * A caller that gets no response cannot tell whether its request has committed, so it sends it again:
 *
 *   1. A run adds 10 to `balance` and commits.
 *   2. The server crashes before the response reaches the caller.
 *   3. The caller retries with the same idempotency key, and a second run adds 10 again.
 *
 * To prevent this, the coordinator saves an *idempotency record*, with the run's result, in the same atomic
 * batch that decides the commit. The writes and the record are therefore both durable or both lost. In step
 * 3, the lookup finds the record and the caller gets the stored result. Two runs with one key can also
 * overlap, for example on two machines, so every commit looks the key up again. The second commit then
 * finds the first one's record, and writes nothing.
 *
 * Invariant: only one commit per idempotency key is being decided at a time. Whoever reads a record in
 * order to act on it first takes the key's turn in `queue`, and keeps it until the result is known.
 * Otherwise two commits could both find no record.
 *
 * A record expires after `ANSWER_TTL_MS`, except for the invocation that wrote it, which may be resumed
 * after any downtime. If there is no room for its result, the record stays without it, so the request still
 * does not run twice. A record with `leavesKeyFree` counts only for its own invocation, and the next commit
 * with its key replaces it. Records and their indexes are on disk; memory holds only hints that save reads.
 *
 * Tests: idempotency-store.test.ts covers this class, and the simulator's exactly-once.sim.test.ts repeats
 * requests across crashes. The planted defect `early-discard` removes a record while it is still needed.
 */
import { type Failure, type InvocationId, type SpaceId } from '@stormglass/core';
import { IdempotencyQueue } from '../../idempotency/idempotency-queue.ts';
import {
  INCLUDING_EXPIRED,
  isKeyOfOwnRecord,
  OWN_RECORD_PREFIX,
} from '../../idempotency/request-identity.ts';
import { ANSWER_TTL_MS } from '../../limits.ts';
import { StoreRefusal } from '../../ports/store.ts';
import type { IdempotentResult } from '../../protocol/values/request-identity.ts';
import {
  ageKeyOf,
  amountsOfEntry,
  type AnswerEntry,
  type AnswerName,
  indexEntriesOf,
  isWorthDropping,
} from '../records/answer-index.ts';
import type { IdempotencyRecord } from '../records/idempotency-record.ts';
import { ANSWER_PREFIX } from '../records/store-key.ts';
import { BYTES, type TalliedEntry } from '../records/tally-record.ts';
import { AnswerMaintenance, type AnswerMaintenanceOptions } from './answer-maintenance.ts';
import { latestMsOf } from '../../ports/clock.ts';

/** An encoded record that is not durable yet. */
export interface PendingRecord {
  /** The record first, then its entries in the indexes. */
  readonly entries: readonly TalliedEntry[];
  readonly onDurable: () => void;
}

/** A record that its writer will release or discard. */
interface Awaited {
  readonly name: AnswerName;
  readonly invocation: InvocationId;
  readonly entry: AnswerEntry;
  /** Whether the record counts against its budget once it is released. */
  readonly isLarge: boolean;
}

/** The maximum number of keys in each of the three in-memory collections. They are only optimizations. */
const REMEMBERED_MAX = 10_000;

export class IdempotencyStore {
  /**
   * Serializes access to each key. Code that reads a key's record in order to act on it must go through this
   * queue.
   */
  readonly queue = new IdempotencyQueue();
  readonly maintenance: AnswerMaintenance;
  readonly #options: Omit<AnswerMaintenanceOptions, 'queue'>;
  /** Keys that were looked up and have no record, so that their commits need not look again. */
  readonly #absent = new Set<string>();
  readonly #awaited = new Map<string, Awaited>();
  /**
   * The keys of all records that commits made for themselves, or `undefined` if there are too many. This
   * avoids a read for most such commits, because they are sent only once.
   */
  #ownKeys: Set<string> | undefined;

  constructor(options: Omit<AnswerMaintenanceOptions, 'queue'>) {
    this.#options = options;
    this.maintenance = new AnswerMaintenance({ ...options, queue: this.queue });
  }

  /** Call when the tally is loaded, before the first commit. */
  async load(): Promise<void> {
    const keys: string[] = [];
    const note = (storeKey: string): void => void keys.push(storeKey.slice(ANSWER_PREFIX.length));
    const range = { prefix: ANSWER_PREFIX + OWN_RECORD_PREFIX, limit: REMEMBERED_MAX };
    for (const { key } of await this.#options.store.scan({ ...range, onDamaged: note })) note(key);
    if (keys.length < REMEMBERED_MAX) this.#ownKeys = new Set(keys);
    this.maintenance.indexEarlier();
  }

  /**
   * Looks up a key's record. Call this only while first in the key's `queue`. `then` may run before this
   * returns.
   * @param requester the invocation that would run if there were no record
   */
  find(
    key: string,
    requester: InvocationId | undefined,
    then: (found: IdempotentResult | undefined, damage?: Failure) => void,
  ): void {
    if (this.#absent.has(key) || (isKeyOfOwnRecord(key) && this.#ownKeys?.has(key) === false)) {
      then(undefined);
      return;
    }
    const { store, codec, clock, failed } = this.#options;
    const counts = ({ answer, keptAtMs }: IdempotencyRecord): boolean => {
      if (answer.invocation === requester) return true;
      if (answer.leavesKeyFree === true) return false;
      return requester === INCLUDING_EXPIRED || clock.wallMs() - keptAtMs <= ANSWER_TTL_MS;
    };
    store.load(ANSWER_PREFIX + key).then(
      (bytes) => {
        const record = bytes && codec.decode(bytes);
        if (this.#absent.size >= REMEMBERED_MAX) this.#absent.clear();
        if (record === undefined) this.#absent.add(key);
        if (record === undefined || !counts(record)) then(undefined);
        else then({ identity: record.identity, answer: record.answer });
      },
      (cause: unknown) =>
        cause instanceof StoreRefusal ? then(undefined, cause.failure) : failed(cause),
    );
  }

  /**
   * Encodes the record. The caller must save it atomically with the invocation's writes, while first in the
   * key's `queue`.
   */
  encode({ identity, answer, isAwaited }: IdempotentResult): PendingRecord {
    const { codec, clock, budgets } = this.#options;
    const { key } = identity;
    const keptAtMs = latestMsOf(clock);
    const name = { key, atMs: Math.floor(keptAtMs) };
    const bytes = codec.encode({ identity, answer, keptAtMs });
    const isOwn = isKeyOfOwnRecord(key);
    const isLarge = !isOwn && isWorthDropping(answer, bytes.length, budgets);
    const entry = { bytes: bytes.length, isBudgeted: isLarge && isAwaited !== true };
    const record = { key: ANSWER_PREFIX + key, bytes };
    this.#absent.delete(key);
    return {
      entries: [{ ...record, amounts: amountsOfEntry(key, entry) }, ...indexEntriesOf(name, entry)],
      onDurable: () => {
        this.#awaited.delete(key);
        if (isOwn) this.#noteOwn(key);
        if (isOwn || isAwaited === true)
          this.#await({ name, invocation: answer.invocation, entry, isLarge });
        this.maintenance.onSaved(Math.min(keptAtMs, clock.wallMs()), entry);
      },
    };
  }

  /**
   * Allows an accepted run's answer to be dropped to save space, because the controller has saved the run's
   * outcome. After a takeover, or if this is never called, the answer stays until it expires.
   */
  release(key: string, invocation: InvocationId): void {
    const awaited = this.#awaited.get(key);
    if (awaited?.invocation !== invocation) return;
    this.#awaited.delete(key);
    if (awaited.isLarge) this.maintenance.addToBudget(awaited.name).catch(this.#options.failed);
  }

  /**
   * Removes a record that will never be looked up again. If the disk refuses the removal, the record expires
   * normally.
   */
  discard(key: string): void {
    const { store, tally, failed } = this.#options;
    const { name, entry } = this.#awaited.get(key) ?? {};
    this.#awaited.delete(key);
    const isTallied = amountsOfEntry(key, entry).some(([sum]) => sum !== BYTES || tally.hasBytes);
    // A removal that changes no sum in the tally bypasses the group commit, so that it does not delay the
    // node's next batch.
    const removed =
      name === undefined || isTallied
        ? this.maintenance.remove(key)
        : this.queue.run(key, () => store.remove([ANSWER_PREFIX + key, ageKeyOf(name)]));
    removed.then(() => this.#ownKeys?.delete(key), failed);
  }

  /** Removes the records of a space other than `main`. */
  clear(space: SpaceId, then: (refusal?: Failure) => void): void {
    this.maintenance.removeSpace(space).then(
      () => then(),
      (cause: unknown) =>
        cause instanceof StoreRefusal ? then(cause.failure) : this.#options.failed(cause),
    );
  }

  /** See {@link AnswerMaintenance.forget}. */
  forget(
    runs: readonly InvocationId[],
    after: string | undefined,
    then: (outcome: { readonly after?: string | undefined; readonly failure?: Failure }) => void,
  ): void {
    this.maintenance.forget(new Set(runs), after).then(
      (next) => then({ after: next }),
      (cause: unknown) =>
        cause instanceof StoreRefusal
          ? then({ failure: cause.failure })
          : this.#options.failed(cause),
    );
  }

  #noteOwn(key: string): void {
    if ((this.#ownKeys?.add(key).size ?? 0) > REMEMBERED_MAX) this.#ownKeys = undefined;
  }

  #await(awaited: Awaited): void {
    this.#awaited.set(awaited.name.key, awaited);
    if (this.#awaited.size <= REMEMBERED_MAX) return;
    for (const key of this.#awaited.keys().take(REMEMBERED_MAX / 2)) this.#awaited.delete(key);
  }
}
