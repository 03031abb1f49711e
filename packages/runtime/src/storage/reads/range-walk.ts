/**
 * Reads the positions of one range from the store, page by page. Each page reflects a single durable state.
 * The store's scan may be ahead of that state or behind it, so the page is corrected with the moves that this
 * node has made meanwhile.
 */
import {
  compareTexts,
  isInRange,
  type Key,
  keyOfPosition,
  localName,
  type Position,
  positionOf,
  qualify,
  type QueryRange,
  rangeBehind,
  rangeUpTo,
  type ReadRange,
} from '@stormglass/core';
import type { Store, StoreRange } from '../../ports/store.ts';
import { chunksOf } from '../../turns/pieces.ts';
import type { Move, RangeChanges } from '../indexes/range-changes.ts';
import { entryPrefixOf, storeKeyOf } from '../records/store-key.ts';
import type { Expiries } from '../values/expiries.ts';
import type { NodeValues } from '../values/node-values.ts';
import type { Ports } from '../../ports/ports.ts';
import { hideExpired } from '../../time/hide-expired.ts';

export interface RangeWalkParts {
  readonly ports: Ports;
  readonly store: Store;
  readonly values: NodeValues;
  readonly expiries: Expiries;
  readonly changes: RangeChanges;
}

export interface RangePage {
  /** In the range's order. */
  readonly positions: readonly Position[];
  /** The page is complete up to this position. Absent if the page reaches the end of the range. */
  readonly end: Position | undefined;
}

/**
 * How many keys are loaded at a time. Values may be large, and they stay in memory until their tombstones are
 * saved.
 */
const KEYS_LOADED_TOGETHER = 64;

/** Deletes the expired writes of these keys. `onLoaded` is called for each key while it is in memory. */
export async function expireDue(
  { values, expiries }: Pick<RangeWalkParts, 'values' | 'expiries'>,
  storeKeys: readonly string[],
  onLoaded?: (storeKey: string) => void,
): Promise<void> {
  const expire = (storeKey: string): Promise<unknown> => {
    onLoaded?.(storeKey);
    if (!expiries.isDue(values.durable.get(storeKey))) return Promise.resolve();
    return new Promise((resolve) => expiries.expire(storeKey, resolve));
  };
  for (const some of chunksOf(storeKeys, KEYS_LOADED_TOGETHER))
    await new Promise((resolve) =>
      values.durable.withLoaded(some, () => resolve(Promise.all(some.map(expire)))),
    );
}

export class RangeWalk {
  readonly #parts: RangeWalkParts;
  readonly #range: QueryRange & ReadRange;
  readonly #storePrefix: string;
  /**
   * Whether each key's value must be read, because a key's presence in the store does not prove that it is
   * live.
   */
  readonly #readsValues: boolean;
  /**
   * While a page is being read: the correct positions, by local name, of the keys that the store's scan may
   * show wrongly.
   */
  readonly #known = new Map<Key, Position | undefined>();
  /** The last position of the pages so far. */
  #end: Position | undefined;
  /** Ends the walk. */
  readonly close: () => void;

  /**
   * @param onPassed called when a key enters (1) or leaves (-1) the part of the range that has already been
   * read
   */
  constructor(
    parts: RangeWalkParts,
    range: QueryRange & ReadRange,
    readsValues: boolean,
    onPassed?: (key: Key, change: number) => void,
  ) {
    const { space, index } = range;
    this.#parts = parts;
    this.#range = range;
    this.#readsValues = readsValues;
    this.#storePrefix =
      index.id === undefined ? this.#storeKeyOf('') : entryPrefixOf(space, index.id);
    this.close = parts.changes.follow(range, ({ key, from, to }: Move) => {
      this.#known.set(localName(key), to);
      const passed = this.#end === undefined ? undefined : rangeUpTo(range, this.#end);
      if (passed)
        onPassed?.(localName(key), Number(isInRange(passed, to)) - Number(isInRange(passed, from)));
    });
  }

  /** Calls `take` with the next page, in the event-loop turn in which that page matches the durable state. */
  async next<T>(limit: number, take: (page: RangePage) => T): Promise<T> {
    const { index, isDescending } = this.#range;
    const rest = this.#end === undefined ? this.#range : rangeBehind(this.#range, this.#end);
    const inOrder = (a: Position, b: Position): number =>
      isDescending ? compareTexts(b, a) : compareTexts(a, b);
    this.#known.clear();
    const { shown, isAll } = await this.#scan(rest, limit);
    if (this.#readsValues)
      await this.#readValues(shown.map((position) => keyOfPosition(index, position)));
    for (const { key, from } of this.#parts.changes.pendingIn(this.#range))
      this.#known.set(localName(key), from);
    this.#end = isAll ? undefined : shown.at(-1);
    if (this.#known.size === 0) return take({ positions: shown, end: this.#end });
    const page = rangeUpTo(rest, this.#end);
    const positions = [
      ...shown.filter((position) => !this.#known.has(keyOfPosition(index, position))),
      ...this.#known.values().filter((position): position is Position => isInRange(page, position)),
    ];
    return take({ positions: positions.toSorted(inOrder), end: this.#end });
  }

  async #scan({ prefix, from, before, isDescending }: QueryRange, limit: number) {
    const inStore = (position: Position | undefined) =>
      position === undefined ? undefined : this.#storePrefix + position;
    const damaged: string[] = [];
    const range: StoreRange = {
      ...{ prefix: this.#storePrefix + prefix, from: inStore(from), before: inStore(before) },
      ...{ isDescending, limit, isKeysOnly: true },
      // Include damaged entries. The store key alone gives the position, and reading the value later reports
      // the damage.
      onDamaged: (key) => void damaged.push(key),
    };
    const keys = (await this.#parts.store.scan(range)).map(({ key }) => key);
    const all = damaged.length === 0 ? keys : [...keys, ...damaged].toSorted(compareTexts);
    const shown = (damaged.length > 0 && isDescending ? all.toReversed() : all).map((key) =>
      key.slice(this.#storePrefix.length),
    );
    return { shown, isAll: keys.length < limit };
  }

  #readValues(names: readonly Key[]): Promise<void> {
    const { durable } = this.#parts.values;
    const start = this.#storeKeyOf('').length;
    return expireDue(
      this.#parts,
      names.map((name) => this.#storeKeyOf(name)),
      (storeKey) => {
        const name = storeKey.slice(start);
        const shown = hideExpired(durable.get(storeKey), this.#parts.ports.clock);
        if (durable.damageOf(storeKey) === undefined)
          this.#known.set(name, positionOf(this.#range.index, name, shown));
      },
    );
  }

  #storeKeyOf(name: Key): string {
    return storeKeyOf('user', qualify(this.#range.space, name));
  }
}
