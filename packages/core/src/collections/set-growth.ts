/**
 * What a set adds to the one that it has grown from, so that a small merge into a large set is not followed
 * by passes over all its elements. No collection that is passed here may change afterwards.
 */

/** Smaller collections are as fast to walk as to look up. */
const MEMOIZED_SIZE_MIN = 500;

/** A token stands for a collection without keeping it alive, as a grown set would keep all earlier ones. */
const tokens = new WeakMap<object, object>();

function tokenOf(collection: object): object {
  const token = tokens.get(collection) ?? {};
  tokens.set(collection, token);
  return token;
}

interface Origin<T> {
  readonly baseToken: object;
  readonly added: readonly T[];
}

const origins = new WeakMap<object, Origin<unknown>>();

const originOf = <T>(grown: Iterable<T>): Origin<T> | undefined =>
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- a WeakMap cannot type a value by its key
  origins.get(grown) as Origin<T> | undefined;

/** The elements of `base`, then the new ones of `more`; `base` itself if there are none. */
export function grownSet<T>(base: ReadonlySet<T>, more: ReadonlySet<T>): ReadonlySet<T> {
  const added = more.difference(base);
  if (added.size === 0) return base;
  const grown = base.union(added);
  if (base.size >= MEMOIZED_SIZE_MIN) {
    origins.set(grown, { baseToken: tokenOf(base), added: [...added] });
  }
  return grown;
}

/**
 * The elements that follow `base` in `grown`, or `undefined` unless `grown` begins with them in the same
 * order. A set that has grown from another does, and walking both is many times faster than look-ups.
 */
export function growthOf<T>(base: ReadonlySet<T>, grown: ReadonlySet<T>): Iterable<T> | undefined {
  if (base === grown) return [];
  if (base.size > grown.size) return undefined;
  const origin = originOf(grown);
  if (origin !== undefined && origin.baseToken === tokens.get(base)) return origin.added;
  const rest = grown.values();
  for (const element of base) if (element !== rest.next().value) return undefined;
  return rest;
}

/**
 * The sum of `measure` over a set or a map. A large one is walked once, and a {@link grownSet} only where
 * it has grown.
 * @param sums the memo of this `measure`
 */
export function memoizedSum<T>(
  items: Iterable<T> & { readonly size: number },
  measure: (item: T) => number,
  sums: WeakMap<object, number>,
): number {
  if (items.size < MEMOIZED_SIZE_MIN) return sumOf(items, measure);
  const token = tokenOf(items);
  const known = sums.get(token);
  if (known !== undefined) return known;
  const origin = originOf(items);
  const before = origin && sums.get(origin.baseToken);
  const sum =
    origin === undefined || before === undefined
      ? sumOf(items, measure)
      : before + sumOf(origin.added, measure);
  sums.set(token, sum);
  return sum;
}

function sumOf<T>(items: Iterable<T>, measure: (item: T) => number): number {
  let sum = 0;
  for (const item of items) sum += measure(item);
  return sum;
}
