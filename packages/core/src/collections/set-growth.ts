/**
 * The elements that follow `base` in `grown`, or `undefined` unless `grown` begins with them in the same
 * order. A set that has grown from another does, and walking both is many times faster than look-ups.
 */
export function growthOf<T>(base: ReadonlySet<T>, grown: ReadonlySet<T>): Iterable<T> | undefined {
  if (base === grown) return [];
  if (base.size > grown.size) return undefined;
  const rest = grown.values();
  for (const element of base) if (element !== rest.next().value) return undefined;
  return rest;
}
