/**
 * Answers a query as a sequence of index scans and key reads, which the caller performs. The index only
 * supplies candidate keys. The values that the session then reads decide which rows match
 * (docs/internals/protocol.md#queries). Keys have local names here.
 */
import { must } from '../base/assert.ts';
import type { Failure } from '../base/failure.ts';
import { type EncodedValue, type Key, KEY_PAGE_SIZE_DEFAULT } from '../base/ids.ts';
import type { Capsule } from '../lattice/capsule.ts';
import { valueOf } from '../lattice/capsule-view.ts';
import { isoTimeOfMs } from '../text/iso-time.ts';
import { compareTexts } from '../text/text-order.ts';
import type { KeyIndex } from './key-index.ts';
import { isInRange, keyOfPosition, type Position, positionOfValue } from './position.ts';
import { cursorOf, type QueryRange, rangeOfQuery, rangeUpTo } from './query-range.ts';
import { type Query, shownValue } from './query.ts';

/** A page ends with the row that reaches this many characters. */
const PAGE_LENGTH_MAX = 8 * 1024 * 1024;
/**
 * The batch sizes for reads. Value sizes are unknown until some are read, and a page must not load far more
 * than it returns.
 */
const READ_AT_ONCE = { first: 64, max: 256 };

/** The positions that storage has found. */
export interface Scanned {
  /** Absent if there is no such index. */
  readonly index?: KeyIndex | undefined;
  readonly isReady: boolean;
  /** In the query's order. Empty for a count. */
  readonly positions: readonly Position[];
  /**
   * The scan is complete up to this position, and more may follow. Absent if the scan covered the whole
   * range.
   */
  readonly end?: Position | undefined;
  readonly count: number;
}

export interface Row {
  readonly key: Key;
  readonly value: EncodedValue | undefined;
  readonly expiresAtMs?: number | undefined;
}

export interface QueryAnswer {
  /** Empty for a count. A list has no values. */
  readonly rows: readonly Row[];
  readonly count: number;
  readonly cursor?: string | undefined;
  /** The range of positions on which the answer depends. */
  readonly range: QueryRange;
}

export type QueryStep =
  /** A count stops at `limit`, and leaves out the keys in `except`. */
  | { readonly type: 'scan'; readonly limit: number; readonly except?: readonly Key[] | undefined }
  | { readonly type: 'read'; readonly keys: readonly Key[] }
  | { readonly type: 'done'; readonly answer: QueryAnswer }
  | { readonly type: 'failed'; readonly failure: Failure };

interface Placed extends Row {
  readonly position: Position;
}

export const indexNotFound = (name: string | undefined): Failure => ({
  type: 'index-not-found',
  detail: `There is no index ${shownValue(name)}. Declare it in indexes/, or with PUT /indexes/{name}.`,
});

const indexBuilding = (name: string | undefined): Failure => ({
  type: 'index-building',
  detail: `The index ${shownValue(name)} is still being built. Try again when its status is ready.`,
});

export class QueryPlan {
  readonly method: 'query' | 'count' | 'list';
  readonly query: Query;
  readonly #own: ReadonlyMap<Key, Capsule>;
  readonly #limit: number;
  /** The keys that have been read, each with its row if that is in the range. */
  readonly #read = new Map<Key, Placed | undefined>();
  #readLength = 0;
  #scanLimit = 0;
  #failure: Failure | undefined;
  #range: QueryRange | undefined;
  #scanned: Scanned | undefined;
  /** The keys in the scanned part of the range, from storage and from the session's own writes, in order. */
  #candidates: readonly Pick<Placed, 'key' | 'position'>[] = [];
  /** The keys that the session has merged into. Their full value is only known after a read. */
  #merged: readonly Key[] = [];

  /** @param own the reader's uncommitted writes */
  constructor(
    method: QueryPlan['method'],
    query: Query,
    own: ReadonlyMap<Key, Capsule> = new Map(),
  ) {
    this.method = method;
    this.query = query;
    this.#own = own;
    this.#limit =
      query.limit ?? (method === 'count' ? Number.MAX_SAFE_INTEGER : KEY_PAGE_SIZE_DEFAULT);
  }

  /** After `scan` call {@link onScanned}, and after `read` {@link onRead}. */
  next(): QueryStep {
    if (this.#failure !== undefined) return { type: 'failed', failure: this.#failure };
    const [range, scanned] = [this.#range, this.#scanned];
    if (range === undefined || scanned === undefined) return this.#scan();
    const merged = this.#merged.filter((key) => !this.#read.has(key));
    if (merged.length > 0) return { type: 'read', keys: merged.slice(0, READ_AT_ONCE.max) };
    if (this.method !== 'count') return this.#nextOfPage(range, scanned);
    const own = this.#candidates.length + this.#placed(range).length;
    const count = Math.min(scanned.count + own, this.#limit);
    return { type: 'done', answer: { rows: [], count, range } };
  }

  onScanned(scanned: Scanned): void {
    const { index, isReady, positions, end } = scanned;
    const found = index && rangeOfQuery(index, this.query);
    if (found === undefined) this.#failure = indexNotFound(this.query.index);
    else if (!found.ok) this.#failure = found.failure;
    else if (!isReady) this.#failure = indexBuilding(this.query.index);
    if (found?.ok !== true || !isReady) return;
    const range = found.value;
    // The index was deleted and recreated since the last scan.
    if (range.tag !== this.#range?.tag) this.#read.clear();
    [this.#range, this.#scanned] = [range, scanned];
    const stored = positions
      .map((position) => ({ key: keyOfPosition(range.index, position), position }))
      .filter(({ key }) => !this.#own.has(key));
    this.#candidates = inOrder(range, [...stored, ...this.#ownIn(rangeUpTo(range, end))]);
    const isOfKeys = range.index.fields.length === 0;
    this.#merged = [...this.#own].flatMap(([key, { kind }]) =>
      kind !== 'register' && (isOfKeys ? isInRange(range, key) : key.startsWith(range.index.prefix))
        ? [key]
        : [],
    );
  }

  onRead(rows: readonly Row[]): void {
    const range = must(this.#range, 'a scan comes before a read');
    for (const row of rows) {
      const position = positionOfValue(range.index, row.key, row.value);
      const isRow = position !== undefined && isInRange(range, position);
      this.#read.set(row.key, isRow ? { ...row, position } : undefined);
      this.#readLength += row.value?.length ?? 0;
    }
  }

  /**
   * A repeated scan starts from the beginning of the page, so that it finds keys that have moved there in the
   * meantime.
   */
  #scan(): QueryStep {
    const { prefix = '' } = this.query;
    const own = [...this.#own.keys()].filter((key) => key.startsWith(prefix));
    if (this.method === 'count') return { type: 'scan', limit: this.#limit, except: own };
    this.#scanLimit = this.#scanLimit === 0 ? this.#limit + 1 : 4 * this.#scanLimit;
    return { type: 'scan', limit: this.#scanLimit };
  }

  #ownIn(range: QueryRange): Pick<Placed, 'key' | 'position'>[] {
    return [...this.#own].flatMap(([key, capsule]) => {
      if (capsule.kind !== 'register' || !key.startsWith(range.index.prefix)) return [];
      const position = positionOfValue(range.index, key, valueOf(capsule));
      return position !== undefined && isInRange(range, position) ? [{ key, position }] : [];
    });
  }

  #placed(range: QueryRange): Placed[] {
    const read = [...this.#read.values()].filter((row) => row !== undefined);
    const names = this.method === 'list' ? [...read, ...this.#candidates] : undefined;
    return inOrder(range, names?.map((row) => ({ ...row, value: undefined })) ?? read);
  }

  #nextOfPage(range: QueryRange, { end }: Scanned): QueryStep {
    const placed = this.#placed(range);
    const unread =
      this.method === 'list' ? [] : this.#candidates.filter(({ key }) => !this.#read.has(key));
    // Beyond this part a row may still be missing.
    const settled = rangeUpTo(range, unread[0]?.position ?? end);
    const rows: Placed[] = [];
    let length = 0;
    const isFull = (): boolean => rows.length === this.#limit || length >= PAGE_LENGTH_MAX;
    for (const row of placed) {
      if (isFull() || !isInRange(settled, row.position)) break;
      rows.push(row);
      length += row.value?.length ?? 0;
    }
    if (!isFull() && unread.length > 0) {
      const count = Math.min(this.#limit - rows.length, this.#readAtOnce(PAGE_LENGTH_MAX - length));
      return { type: 'read', keys: unread.slice(0, count).map(({ key }) => key) };
    }
    const [behind] = inOrder(range, [
      ...placed.slice(rows.length, rows.length + 1),
      ...unread.slice(0, 1),
    ]);
    if (end !== undefined && (!isFull() || behind === undefined)) return this.#scan();
    const last = rows.at(-1);
    const cursor = behind && last && cursorOf(range, last.position);
    const answer = { rows, count: rows.length, cursor, range: rangeUpTo(range, behind?.position) };
    return { type: 'done', answer };
  }

  #readAtOnce(lengthLeft: number): number {
    if (this.#read.size === 0) return READ_AT_ONCE.first;
    const fitting = Math.ceil((lengthLeft * this.#read.size) / (this.#readLength + 1));
    return Math.min(fitting, READ_AT_ONCE.max);
  }
}

const inOrder = <T extends { readonly position: Position }>(
  { isDescending }: QueryRange,
  items: readonly T[],
): T[] => items.toSorted((a, b) => (isDescending ? -1 : 1) * compareTexts(a.position, b.position));

/** The JSON text of a page, in pieces. Values are spliced in as they are stored. */
export function pageTexts({ rows, cursor }: Pick<QueryAnswer, 'rows' | 'cursor'>): string[] {
  const texts = rows.flatMap(({ key, value = 'null', expiresAtMs }, at) => [
    `${at === 0 ? '' : ','}{"key":${JSON.stringify(key)},"value":`,
    value,
    expiresAtMs === undefined ? '}' : `,"expiresAt":"${isoTimeOfMs(expiresAtMs)}"}`,
  ]);
  return ['{"rows":[', ...texts, cursor === undefined ? ']}' : `],"cursor":"${cursor}"}`];
}
