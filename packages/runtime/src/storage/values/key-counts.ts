/**
 * Counts a node's keys, tombstones and bytes, updating the counts in the saves that change them. Records that
 * predate the tally are counted once, in the background and page by page, while writes continue.
 */
import {
  type Capsule,
  type CapsuleOrAbsent,
  EMPTY_CLOCK,
  encodedBytes,
  isDeleted,
} from '@stormglass/core';
import type { Codec } from '../../ports/codec.ts';
import { ignoreRefusal, type Store, type StoreEntry } from '../../ports/store.ts';
import type { Cancel, Timers } from '../../ports/timers.ts';
import { DELETED_PREFIX, deletedKeyOf, LAYER_PREFIX, USER_PREFIX } from '../records/store-key.ts';
import type { StoredCapsule } from '../records/stored-capsule.ts';
import { type Amounts, BYTES, KEYS, TOMBSTONES } from '../records/tally-record.ts';
import { APART_KEY } from './deleted-keys.ts';
import type { Tally } from './tally.ts';

export interface KeyCountsOptions {
  readonly store: Store;
  readonly codec: Pick<Codec<StoredCapsule>, 'decode'>;
  readonly timers: Timers;
  readonly tally: Tally;
  readonly clusterStart: () => number | undefined;
  /**
   * Runs `step` after all batches so far have been counted and before the next begins. Resolves with whether
   * it ran.
   */
  readonly betweenBatches: (step: () => void) => Promise<boolean>;
  readonly failed: (cause: unknown) => void;
}

/**
 * The key ranges to count, in key order. Each range ends before its `end`. All keys of values sort after `"`.
 */
const RANGES = [
  { prefix: DELETED_PREFIX, end: '!deleted0' },
  { prefix: LAYER_PREFIX, end: '"' },
  { prefix: '', end: true },
] as const;

const PAGE = { limit: 500, bytesMax: 1024 * 1024 };
/** A store up to this size is counted completely before its node starts serving. */
const AT_ONCE = { records: 1_000, bytes: 1024 * 1024 };
const PAUSE_MS = 200;
const RETRY_MS = 5_000;

/** The estimated size of a value's record, without its key and its members. */
const RECORD_BYTES = 100;

/**
 * The estimated size of a value. It excludes clocks, because a cluster start shortens them without a save.
 */
function bytesOf(capsule: Capsule): number {
  if (capsule.kind === 'register')
    return capsule.writes.reduce((sum, { value }) => sum + (value?.length ?? 0), RECORD_BYTES);
  const hasMembers = capsule.kind === 'set' || capsule.kind === 'map';
  if (!hasMembers) return RECORD_BYTES;
  return RECORD_BYTES + encodedBytes({ ...capsule, clock: EMPTY_CLOCK, tombstones: [] });
}

/** The key of the record that holds the state. */
const recordKeyOf = (storeKey: string, state: Capsule): string =>
  (isDeleted(state) ? deletedKeyOf(storeKey) : undefined) ?? storeKey;

/**
 * The amounts that a record adds to the tally. The record must not be a tombstone from an earlier cluster
 * start.
 */
export function amountsOfRecord(key: string, bytes: number, sign = 1): Amounts {
  if (key.startsWith(DELETED_PREFIX)) return [[TOMBSTONES, sign]];
  const size = [BYTES, sign * (key.length + bytes)] as const;
  return key.startsWith(USER_PREFIX) ? [size, [KEYS, sign]] : [size];
}

interface Page {
  readonly entries: readonly StoreEntry[];
  readonly damaged: readonly string[];
  /** How far the count has progressed once this page is counted. */
  readonly end: string | true;
}

export class KeyCounts {
  readonly #options: KeyCountsOptions;
  /**
   * Set while a page is being read: the keys that batches have changed meanwhile. The page may or may not
   * reflect those changes.
   */
  #changed: Map<string, Capsule> | undefined;
  /** Whether tombstones may be mixed with the values. */
  #isMixed = false;
  #cancelPause: Cancel | undefined;
  #isClosed = false;

  constructor(options: KeyCountsOptions) {
    this.#options = options;
  }

  get keys(): number {
    return this.#options.tally.sumOf(KEYS);
  }

  /** The tombstones of the current cluster start. */
  get tombstones(): number {
    return this.#options.tally.sumOf(TOMBSTONES);
  }

  /** The approximate size of the store. */
  get bytes(): number {
    const { store, tally } = this.#options;
    return store.bytes() ?? tally.sumOf(BYTES) + this.tombstones * RECORD_BYTES;
  }

  close(): void {
    this.#isClosed = true;
    this.#cancelPause?.();
  }

  /** Call when the tally and the cluster start are loaded, before the first write. */
  async load(): Promise<void> {
    const { store, tally } = this.#options;
    this.onStart();
    if (tally.marks.isInDoubt === true) {
      for (const name of [KEYS, TOMBSTONES, BYTES]) tally.reset(name);
      tally.mark({ counted: undefined, isInDoubt: undefined });
    }
    if (tally.marks.counted === true) return;
    this.#isMixed = (await store.load(APART_KEY).catch(ignoreRefusal)) === undefined;
    // A store that knows its own size is on this machine's disk, and can count its keys without reading their
    // values.
    if (!tally.hasBytes && !this.#isMixed && tally.marks.counted === undefined) {
      tally.add([[KEYS, await store.count(USER_PREFIX)]]);
      tally.mark({ counted: true });
      return;
    }
    for (let records = 0, bytes = 0; records < AT_ONCE.records && bytes < AT_ONCE.bytes;) {
      const page = await this.#nextPage();
      if (page === undefined) return;
      this.#count(page, new Map());
      records += page.entries.length;
      for (const entry of page.entries) bytes += entry.bytes.length;
    }
    this.#proceed(PAUSE_MS);
  }

  /** Call when the cluster start may have changed. Tombstones from earlier starts are not counted. */
  onStart(): void {
    const { tally, clusterStart } = this.#options;
    if (tally.marks.start === clusterStart()) return;
    tally.reset(TOMBSTONES);
    tally.mark({ start: clusterStart() });
  }

  /** The changes that a batch makes to the tally. */
  amountsOf(
    capsules: ReadonlyMap<string, Capsule>,
    durableOf: (storeKey: string) => CapsuleOrAbsent | undefined,
  ): Amounts {
    const { counted = '' } = this.#options.tally.marks;
    const isCounted = (key: string): boolean => counted === true || key <= counted;
    return [...capsules].flatMap(([storeKey, after]) => [
      ...this.#amountsOfState(storeKey, durableOf(storeKey), isCounted, -1),
      ...this.#amountsOfState(storeKey, after, isCounted, 1),
    ]);
  }

  onDurable(storeKey: string, after: Capsule): void {
    this.#changed?.set(storeKey, after);
  }

  /**
   * Adjusts the counts when a damaged record is replaced. The record is assumed to have been a value, as most
   * records are, and the next start recounts.
   */
  onDamagedReplaced(storeKey: string): void {
    const { tally } = this.#options;
    tally.add(amountsOfRecord(storeKey, RECORD_BYTES, -1));
    tally.mark({ isInDoubt: true });
  }

  #amountsOfState(
    storeKey: string,
    state: CapsuleOrAbsent | undefined,
    isCounted: (recordKey: string) => boolean,
    sign: number,
  ): Amounts {
    if (state === undefined || state === 'absent') return [];
    const key = recordKeyOf(storeKey, state);
    if (!isCounted(key)) return [];
    return amountsOfRecord(key, this.#options.tally.hasBytes ? bytesOf(state) : 0, sign);
  }

  #proceed(delayMs: number): void {
    const { timers, failed } = this.#options;
    if (this.#isClosed) return;
    this.#cancelPause = timers.after(delayMs, () => void this.#countBesideWrites().catch(failed));
  }

  async #countBesideWrites(): Promise<void> {
    const { betweenBatches } = this.#options;
    const changed = new Map<string, Capsule>();
    this.#changed = changed;
    const page = await this.#nextPage();
    if (this.#isClosed) return;
    // If there is no page, the batch just saves the fact that the count has finished.
    const hasRun = await betweenBatches(() => page && this.#count(page, changed));
    this.#changed = undefined;
    if (page !== undefined) this.#proceed(hasRun ? PAUSE_MS : RETRY_MS);
  }

  /** Reads the next page to count, or returns `undefined` when everything has been counted. */
  async #nextPage(): Promise<Page | undefined> {
    const { store, tally } = this.#options;
    const { counted = '' } = tally.marks;
    if (counted === true) return undefined;
    const { prefix, end } =
      RANGES.find((range) => range.end === true || counted < range.end) ?? RANGES[2];
    const damaged: string[] = [];
    const onDamaged = (key: string): void => void damaged.push(key);
    const entries = await store.scan({ prefix, after: counted, ...PAGE, onDamaged });
    return { entries, damaged, end: entries.at(-1)?.key ?? end };
  }

  #count({ entries, damaged, end }: Page, changed: ReadonlyMap<string, Capsule>): void {
    const { tally } = this.#options;
    const after = String(tally.marks.counted ?? '');
    const isInPage = (key: string): boolean => key > after && (end === true || key <= end);
    const isAsRead = (key: string): boolean =>
      key.includes('/') &&
      isInPage(key) &&
      !changed.has(key.startsWith(DELETED_PREFIX) ? key.slice(DELETED_PREFIX.length) : key);
    for (const entry of entries)
      if (isAsRead(entry.key) && !this.#isOver(entry))
        tally.add(amountsOfRecord(entry.key, entry.bytes.length));
    for (const key of damaged.filter(isAsRead)) tally.add(amountsOfRecord(key, RECORD_BYTES));
    for (const [storeKey, state] of changed)
      tally.add(this.#amountsOfState(storeKey, state, isInPage, 1));
    tally.mark({ counted: end });
  }

  /** Whether the record is a tombstone that is being removed. */
  #isOver({ key, bytes }: StoreEntry): boolean {
    const { codec, clusterStart } = this.#options;
    if (key.startsWith(DELETED_PREFIX)) return codec.decode(bytes).start !== clusterStart();
    if (!this.#isMixed || !key.startsWith(USER_PREFIX)) return false;
    const stored = codec.decode(bytes);
    return stored.layerCount === undefined && isDeleted(stored);
  }
}
