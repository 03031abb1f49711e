/**
 * Background maintenance of idempotency records. It removes expired records, drops the oldest answers of a
 * full budget (keeping only the fact that each request ran), and indexes records that have no entries.
 * Saves trigger the work, so an idle node reads nothing. Each change goes through its key's queue, and is
 * based on what the store contains at that point.
 */
import {
  type InvocationId,
  MAIN_SPACE,
  qualify,
  segmentOfId,
  type SpaceId,
} from '@stormglass/core';
import type { IdempotencyQueue } from '../../idempotency/idempotency-queue.ts';
import { factOf, forgottenAnswerOf, isKeyOfOwnRecord } from '../../idempotency/request-identity.ts';
import { ANSWER_GRACE_MS, ANSWER_TTL_MS, type AnswerBudgets } from '../../limits.ts';
import { type Clock, latestMsOf } from '../../ports/clock.ts';
import type { Codec } from '../../ports/codec.ts';
import { ignoreRefusal, type Store, type StoreEntry, StoreRefusal } from '../../ports/store.ts';
import type { Cancel, Timers } from '../../ports/timers.ts';
import {
  ageKeyOf,
  amountsOfEntry,
  type AnswerEntry,
  answerEntry,
  type AnswerName,
  BUDGET_SUM,
  budgetKeyOf,
  budgetPrefixOf,
  ENDPOINTS_BUDGET,
  indexEntriesOf,
  isWorthDropping,
  nameOfEntry,
} from '../records/answer-index.ts';
import type { IdempotencyRecord } from '../records/idempotency-record.ts';
import { parseJsonRecord } from '../records/json-record.ts';
import { ANSWER_AGE_PREFIX, ANSWER_PREFIX } from '../records/store-key.ts';
import type { GroupCommit } from '../values/group-commit.ts';
import type { Tally } from '../values/tally.ts';

export interface AnswerMaintenanceOptions {
  readonly store: Store;
  readonly codec: Codec<IdempotencyRecord>;
  readonly clock: Clock;
  readonly timers: Timers;
  readonly tally: Tally;
  readonly groupCommit: Pick<GroupCommit, 'change'>;
  readonly queue: IdempotencyQueue;
  readonly budgets: AnswerBudgets;
  readonly failed: (cause: unknown) => void;
}

interface Listed {
  readonly name: AnswerName;
  /** Absent if the index entry is damaged. */
  readonly entry: AnswerEntry | undefined;
}

interface Revision {
  /** The record's new index entry. */
  readonly entry: AnswerEntry | undefined;
  /** Absent if the record stays as it is. */
  readonly record?: Uint8Array | 'removed';
}

/** Limits on how many records are read at a time. */
const PAGE = { limit: 200, bytesMax: 4 * 1024 * 1024 };
const FORGOTTEN_PAGE_LIMIT = 1_000;
/** The pause between two pages of background work, which leaves CPU time for requests. */
const PAUSE_MS = 40;
const EXPIRY_STEP_MS = 60_000;
/** A full budget is reduced to this fraction of its limit, so that not every new answer triggers a pass. */
const ROOMY_SHARE = 63 / 64;

const isOfMain = (budget: string): boolean => [MAIN_SPACE, ENDPOINTS_BUDGET].includes(budget);

/** Returns the leading records, up to the one at which their total size reaches `bytes` or a page's size. */
function firstOf(listed: readonly Listed[], bytes = Infinity): readonly Listed[] {
  let left = Math.min(bytes, PAGE.bytesMax);
  const last = listed.findIndex(({ entry }) => (left -= entry?.bytes ?? 0) <= 0);
  return last === -1 ? listed : listed.slice(0, last + 1);
}

export class AnswerMaintenance {
  readonly #options: AnswerMaintenanceOptions;
  /** For each pass in progress, whether another pass has been requested since it began. */
  readonly #passes = new Map<string, boolean>();
  readonly #pauses = new Set<Cancel>();
  /** The time of the save that began the previous grace period. */
  #lastPeriodMs = -Infinity;
  /** Records that had expired by this time are removed. */
  #expireAsOfMs = -Infinity;
  /** The save time of the answer that was most recently dropped from a budget of `main`. */
  #droppedAtMs = -Infinity;
  #isClosed = false;

  constructor(options: AnswerMaintenanceOptions) {
    this.#options = options;
  }

  /**
   * The usage of the fuller of the two budgets of `main`, and the minimum time for which they currently keep
   * an answer.
   */
  get usage(): Readonly<Record<'bytes' | 'bytesMax' | 'keepsMs', number>> {
    const { tally, budgets, clock } = this.#options;
    const sums = [MAIN_SPACE, ENDPOINTS_BUDGET].map((budget) => tally.sumOf(BUDGET_SUM + budget));
    const keepsMs = Math.min(latestMsOf(clock) - this.#droppedAtMs, ANSWER_TTL_MS);
    return { bytes: Math.max(...sums), bytesMax: budgets.mainBytes, keepsMs };
  }

  close(): void {
    this.#isClosed = true;
    for (const cancel of this.#pauses) cancel();
  }

  /**
   * Call when an indexed record has become durable.
   * @param keptAtMs the time of the save, excluding any unconfirmed clock jump
   */
  onSaved(keptAtMs: number, { isBudgeted }: AnswerEntry): void {
    const { tally } = this.#options;
    const { graceSinceMs = -Infinity } = tally.marks;
    // A clock that was set back begins a new period too.
    if (Math.abs(keptAtMs - graceSinceMs) >= ANSWER_GRACE_MS) {
      this.#lastPeriodMs = Math.min(graceSinceMs, keptAtMs);
      tally.mark({ graceSinceMs: keptAtMs });
    }
    // The cutoff advances gradually, and reaches the start of the previous period at the end of the current
    // period. Otherwise an hour's worth of records would expire together.
    const sinceMs = Math.max(0, keptAtMs - (tally.marks.graceSinceMs ?? keptAtMs));
    const asOfMs = this.#lastPeriodMs - ANSWER_GRACE_MS + sinceMs;
    if (Math.abs(asOfMs - this.#expireAsOfMs) >= EXPIRY_STEP_MS) {
      this.#expireAsOfMs = asOfMs;
      this.#start('expiry', () => this.#removeExpired());
    }
    if (isBudgeted) this.#makeRoomSoon();
  }

  /** Indexes the records that were saved without an index, unless that has already been done. */
  indexEarlier(): void {
    if (this.#options.tally.marks.answersIndexed !== true)
      this.#start('index', () => this.#indexAll());
  }

  /** Creates a record's index entries, unless they exist. */
  index(name: AnswerName, entry: AnswerEntry): Promise<void> {
    const { tally } = this.#options;
    return this.#revise({ name, entry: undefined }, async (before) => {
      // A damaged tally's sums do not include the existing entries, so add this entry again.
      if (before !== undefined && tally.isDamaged) tally.add(amountsOfEntry(name.key, before));
      return before === undefined ? { entry } : undefined;
    });
  }

  async addToBudget(name: AnswerName): Promise<void> {
    await this.#revise({ name, entry: undefined }, async (before) =>
      before?.isBudgeted === false ? { entry: { ...before, isBudgeted: true } } : undefined,
    );
    this.#makeRoomSoon();
  }

  /**
   * Removes the key's record, if there is one. A damaged record leaves its index entries behind, and they
   * expire later.
   */
  async remove(key: string): Promise<void> {
    const record = await this.#load(key);
    if (record === undefined) return;
    const atMs = record === 'damaged' ? 0 : Math.floor(record.keptAtMs);
    await this.#removeOne({ name: { key, atMs }, entry: undefined });
  }

  /** Removes all records of a space. Nothing may be saved for the space meanwhile. */
  async removeSpace(space: SpaceId): Promise<void> {
    const prefix = ANSWER_PREFIX + qualify(space, '');
    for (;;) {
      const { names } = await this.#recordsAfter(prefix, undefined);
      if (names.length === 0) return;
      await Promise.all(names.map(({ name }) => this.#removeOne({ name, entry: undefined })));
    }
  }

  /**
   * Removes the values from the answers of these runs, in one page of records. It has to scan, because no
   * index maps a run to its record. Resolves with the `after` of the next page, if there is one.
   */
  async forget(
    runs: ReadonlySet<InvocationId>,
    after: string | undefined,
  ): Promise<string | undefined> {
    const { store, codec } = this.#options;
    const range = { prefix: ANSWER_PREFIX, after, ...PAGE, limit: FORGOTTEN_PAGE_LIMIT };
    const page = await store.scan({ ...range, onDamaged: () => undefined });
    const forgetOne = async ({ key: storeKey, bytes }: StoreEntry): Promise<void> => {
      const { answer, keptAtMs } = codec.decode(bytes);
      if (!runs.has(segmentOfId(answer.invocation).run)) return;
      const name = { key: storeKey.slice(ANSWER_PREFIX.length), atMs: Math.floor(keptAtMs) };
      await this.#dropAnswer({ name, entry: undefined }, (whole) =>
        forgottenAnswerOf(whole, name.key),
      );
    };
    await Promise.all(page.map(forgetOne));
    return page.at(-1)?.key;
  }

  #start(name: string, pass: () => Promise<void>): void {
    const isInProgress = this.#passes.has(name);
    this.#passes.set(name, isInProgress);
    if (isInProgress) return;
    pass()
      .catch(this.#options.failed)
      .finally(() => {
        const isAskedAgain = this.#passes.get(name) === true;
        this.#passes.delete(name);
        if (isAskedAgain && !this.#isClosed) this.#start(name, pass);
      });
  }

  async #removeExpired(): Promise<void> {
    for (;;) {
      const listed = await this.#oldestOf(ANSWER_AGE_PREFIX);
      const expired = listed.filter(({ name }) => this.#expireAsOfMs - name.atMs > ANSWER_TTL_MS);
      const page = firstOf(expired);
      await Promise.all(page.map((one) => this.#removeOne(one)));
      if (page.length === expired.length && expired.length < PAGE.limit) return;
      await this.#pause();
    }
  }

  #makeRoomSoon(): void {
    if (this.#excesses(1).length > 0) this.#start('room', () => this.#makeRoom());
  }

  async #makeRoom(): Promise<void> {
    const spent = new Set<string>();
    const next = () => this.#excesses(1).find(([budget]) => !spent.has(budget));
    for (let full = next(); full !== undefined && !this.#isClosed; full = next()) {
      const [budget] = full;
      // The newest answer stays, however large it is.
      const older = (await this.#oldestOf(budgetPrefixOf(budget))).slice(0, -1);
      const [, excess] = this.#excesses(ROOMY_SHARE).find(([one]) => one === budget) ?? [];
      const dropped = excess === undefined ? [] : firstOf(older, excess);
      const last = dropped.at(-1);
      if (last === undefined) spent.add(budget);
      else if (isOfMain(budget)) this.#droppedAtMs = last.name.atMs;
      await Promise.all(dropped.map((one) => this.#dropAnswer(one)));
    }
  }

  /** The budgets that must shrink, each with the number of bytes by which it exceeds `share` of its limit. */
  #excesses(share: number): (readonly [budget: string, bytes: number])[] {
    const { mainBytes, spaceBytes, allSpacesBytes } = this.#options.budgets;
    const sums = this.#options.tally.sumsUnder(BUDGET_SUM);
    const ofSpaces = sums.filter(([budget]) => !isOfMain(budget));
    const overTotal = ofSpaces.reduce((all, [, sum]) => all + sum, 0) - share * allSpacesBytes;
    const overOwn = sums.map(
      ([budget, sum]) =>
        [budget, sum - share * (isOfMain(budget) ? mainBytes : spaceBytes)] as const,
    );
    const largestFirst = overTotal > 0 ? ofSpaces.toSorted(([, a], [, b]) => b - a) : [];
    return [
      ...overOwn.filter(([, excess]) => excess > 0),
      ...largestFirst.map(([budget]) => [budget, overTotal] as const),
    ];
  }

  async #indexAll(): Promise<void> {
    const { tally, store } = this.#options;
    while (tally.marks.answersIndexed !== true) {
      const { names, last } = await this.#recordsAfter(ANSWER_PREFIX, tally.marks.answersIndexed);
      // Stop if the disk is nearly full, because a refused batch would also fail the deletes that share it.
      // The next start continues from here.
      if (names.length > 0 && store.reserve?.(PAGE.bytesMax / 8) !== undefined) return;
      await Promise.all(names.map(({ name, entry }) => this.index(name, entry)));
      tally.mark({ answersIndexed: last ?? true });
      if (names.length >= PAGE.limit) await this.#pause();
    }
    this.#makeRoomSoon();
  }

  /**
   * Reads a page of records. A damaged record is treated as just saved, so that it is kept: its request took
   * effect and must not run again.
   */
  async #recordsAfter(prefix: string, after: string | undefined) {
    const { store, codec, clock, budgets } = this.#options;
    const names: { name: AnswerName; entry: AnswerEntry }[] = [];
    const note = (storeKey: string, keptAtMs: number, entry: AnswerEntry): void => {
      const name = { key: storeKey.slice(ANSWER_PREFIX.length), atMs: Math.floor(keptAtMs) };
      names.push({ name, entry });
    };
    const onDamaged = (key: string): void =>
      note(key, clock.wallMs(), { bytes: 0, isBudgeted: false });
    const page = await store.scan({ prefix, after, ...PAGE, onDamaged });
    for (const { key, bytes } of page) {
      const { identity, answer, keptAtMs } = codec.decode(bytes);
      const isBudgeted =
        !isKeyOfOwnRecord(identity.key) && isWorthDropping(answer, bytes.length, budgets);
      note(key, keptAtMs, { bytes: bytes.length, isBudgeted });
    }
    return { names, last: page.at(-1)?.key };
  }

  /**
   * Lists the oldest index entries under a prefix. Damaged entries are included, because an entry's key alone
   * identifies its record.
   */
  async #oldestOf(prefix: string): Promise<readonly Listed[]> {
    const listed: Listed[] = [];
    const note = (key: string, entry?: AnswerEntry): void =>
      void listed.push({ name: nameOfEntry(prefix, key), entry });
    const page = await this.#options.store.scan({ prefix, limit: PAGE.limit, onDamaged: note });
    for (const { key, bytes } of page) note(key, parseJsonRecord(answerEntry, bytes));
    return listed.toSorted((a, b) => a.name.atMs - b.name.atMs);
  }

  #removeOne(listed: Listed): Promise<void> {
    return this.#revise(listed, async () => {
      const record = await this.#recordOf(listed.name);
      return record === undefined ? { entry: undefined } : { entry: undefined, record: 'removed' };
    });
  }

  #dropAnswer(listed: Listed, restOf = factOf): Promise<void> {
    return this.#revise(listed, async (before) => {
      const record = await this.#recordOf(listed.name);
      if (record === undefined) return { entry: undefined };
      if (record === 'damaged') return { entry: { bytes: before?.bytes ?? 0, isBudgeted: false } };
      const fact = this.#options.codec.encode({ ...record, answer: restOf(record.answer) });
      return { entry: { bytes: fact.length, isBudgeted: false }, record: fact };
    });
  }

  /** Returns `undefined` if the key has no record, or if its record was saved at a different time. */
  async #recordOf({ key, atMs }: AnswerName): Promise<IdempotencyRecord | 'damaged' | undefined> {
    const record = await this.#load(key);
    return typeof record === 'object' && Math.floor(record.keptAtMs) !== atMs ? undefined : record;
  }

  #load(key: string): Promise<IdempotencyRecord | 'damaged' | undefined> {
    const { store, codec } = this.#options;
    return store.load(ANSWER_PREFIX + key).then(
      (bytes) => bytes && codec.decode(bytes),
      (cause: unknown) => ignoreRefusal(cause) ?? 'damaged',
    );
  }

  /**
   * Changes a record, its index entries and the tally in one batch. Rejects with a {@link StoreRefusal}.
   * @param decide receives the current entry, and resolves with `undefined` to change nothing
   */
  #revise(
    { name, entry: asListed }: Listed,
    decide: (before: AnswerEntry | undefined) => Promise<Revision | undefined>,
  ): Promise<void> {
    const { store, queue, groupCommit } = this.#options;
    const { key } = name;
    return queue.run(key, async () => {
      const before = await store.load(ageKeyOf(name)).then(
        (bytes) => bytes && parseJsonRecord(answerEntry, bytes),
        (cause: unknown) => ignoreRefusal(cause) ?? asListed,
      );
      const revision = await decide(before);
      if (revision === undefined) return;
      // Never settle once closed, like the promises of a closed store.
      if (this.#isClosed) await new Promise(() => undefined);
      const { entry, record } = revision;
      const entries = entry === undefined ? [] : indexEntriesOf(name, entry);
      const removed = entry === undefined ? [ageKeyOf(name)] : [];
      if (entry?.isBudgeted !== true) removed.push(budgetKeyOf(name));
      if (record === 'removed') removed.push(ANSWER_PREFIX + key);
      else if (record !== undefined) entries.push({ key: ANSWER_PREFIX + key, bytes: record });
      const amounts = [...amountsOfEntry(key, before, -1), ...amountsOfEntry(key, entry)];
      await new Promise<void>((resolve, reject) =>
        groupCommit.change({ entries, removed, amounts }, (failure) =>
          failure === undefined ? resolve() : reject(new StoreRefusal(failure)),
        ),
      );
    });
  }

  /** Never resolves once the node is closed. */
  #pause(): Promise<void> {
    return new Promise((resolve) => {
      if (this.#isClosed) return;
      const cancel = this.#options.timers.after(PAUSE_MS, () => {
        this.#pauses.delete(cancel);
        resolve();
      });
      this.#pauses.add(cancel);
    });
  }
}
