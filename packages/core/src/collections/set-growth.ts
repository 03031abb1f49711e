/**
 * The growth of a set over the one that it came from, so that a small merge into a large set is not followed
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

interface Origin {
  readonly baseToken: object;
  readonly added: readonly string[];
}

const origins = new WeakMap<object, Origin>();

/** The elements of `base`, then the new ones of `more`; `base` itself if there are none. */
export function grownSet(
  base: ReadonlySet<string>,
  more: ReadonlySet<string>,
): ReadonlySet<string> {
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
export function growthOf(
  base: ReadonlySet<string>,
  grown: ReadonlySet<string>,
): Iterable<string> | undefined {
  if (base === grown) return [];
  if (base.size > grown.size) return undefined;
  const origin = origins.get(grown);
  if (origin !== undefined && origin.baseToken === tokens.get(base)) return origin.added;
  const rest = grown.values();
  for (const element of base) if (element !== rest.next().value) return undefined;
  return rest;
}

/**
 * The sum of `measure` over a set or a map. A large one is walked once.
 * @param sums the memo of this `measure`
 */
export function memoizedSum<T>(
  items: Iterable<T> & { readonly size: number },
  measure: (item: T) => number,
  sums: WeakMap<object, number>,
): number {
  if (items.size < MEMOIZED_SIZE_MIN) return sumOf(items, measure);
  return sums.get(tokenOf(items)) ?? remembered(items, sumOf(items, measure), sums);
}

/** {@link memoizedSum} for a set. A {@link grownSet} is walked only where it has grown. */
export function memoizedSetSum(
  elements: ReadonlySet<string>,
  measure: (element: string) => number,
  sums: WeakMap<object, number>,
): number {
  const origin = origins.get(elements);
  const before = origin && sums.get(origin.baseToken);
  if (origin === undefined || before === undefined) return memoizedSum(elements, measure, sums);
  return (
    sums.get(tokenOf(elements)) ?? remembered(elements, before + sumOf(origin.added, measure), sums)
  );
}

function remembered(items: object, sum: number, sums: WeakMap<object, number>): number {
  sums.set(tokenOf(items), sum);
  return sum;
}

function sumOf<T>(items: Iterable<T>, measure: (item: T) => number): number {
  let sum = 0;
  for (const item of items) sum += measure(item);
  return sum;
}
