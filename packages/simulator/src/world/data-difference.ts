/**
 * Compares plain data, quickly where both sides share their objects.
 */

/**
 * The path to the first difference, such as `.session.writes.k`, or `undefined` if there is none. Fields
 * that are `undefined` count as absent, and the order in sets and maps does not count.
 */
export function differenceOf(a: unknown, b: unknown): string | undefined {
  if (Object.is(a, b)) return undefined;
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return '';
  if (a.constructor !== b.constructor) return '';
  if (a instanceof Set && b instanceof Set)
    return a.size === b.size && a.isSubsetOf(b) ? undefined : '';
  if (a instanceof Map && b instanceof Map) return differenceOfMaps(a, b);
  if (Array.isArray(a) && Array.isArray(b)) return differenceOfLists(a, b);
  return differenceOfRecords(a, b);
}

function differenceOfMaps(a: Map<unknown, unknown>, b: Map<unknown, unknown>): string | undefined {
  if (a.size !== b.size) return '.size';
  for (const [key, value] of a) {
    const path = b.has(key) ? differenceOf(value, b.get(key)) : '';
    if (path !== undefined) return `.${String(key)}${path}`;
  }
  return undefined;
}

function differenceOfLists(a: readonly unknown[], b: readonly unknown[]): string | undefined {
  if (a.length !== b.length) return '.length';
  for (let index = 0; index < a.length; index += 1) {
    const path = differenceOf(a[index], b[index]);
    if (path !== undefined) return `.${index}${path}`;
  }
  return undefined;
}

function differenceOfRecords(a: object, b: object): string | undefined {
  for (const field in a) {
    const path = differenceOf(Reflect.get(a, field), Reflect.get(b, field));
    if (path !== undefined) return `.${field}${path}`;
  }
  for (const field in b)
    if (!(field in a) && Reflect.get(b, field) !== undefined) return `.${field}`;
  return undefined;
}
