/**
 * `node:assert` in an artifact. The library asks dozens of questions about the type of each object, so equal
 * plain data is recognised first.
 */
import library from 'assert/';

/** Deeper data may have a cycle, and is left to the library. */
const DEPTH_MAX = 64;

const isObject = (value: unknown): value is object => typeof value === 'object' && value !== null;

/** `Object.prototype.toString` would give away a `Date` or a `Map` whose prototype has been replaced. */
function isPlain(value: object): boolean {
  const prototype: unknown = Object.getPrototypeOf(value);
  return Array.isArray(value)
    ? prototype === Array.prototype
    : prototype === Object.prototype && Object.prototype.toString.call(value) === '[object Object]';
}

/** Whether both are primitives, arrays and plain objects with the same members in the same order. */
function isSamePlainData(a: unknown, b: unknown, depth: number): boolean {
  if (Object.is(a, b)) return true;
  if (!isObject(a) || !isObject(b) || !isPlain(a) || !isPlain(b) || depth > DEPTH_MAX) return false;
  if (Array.isArray(a) ? !Array.isArray(b) || a.length !== b.length : Array.isArray(b))
    return false;
  if (Object.getOwnPropertySymbols(a).length + Object.getOwnPropertySymbols(b).length > 0)
    return false;
  const [names, others] = [Object.keys(a), Object.keys(b)];
  return (
    names.length === others.length &&
    names.every(
      (name, at) =>
        name === others[at] &&
        isSamePlainData(Reflect.get(a, name), Reflect.get(b, name), depth + 1),
    )
  );
}

for (const owner of [library, library.strict])
  for (const name of ['deepEqual', 'deepStrictEqual']) {
    const thorough: (...values: readonly unknown[]) => void = Reflect.get(owner, name);
    Reflect.set(owner, name, (...values: readonly unknown[]) => {
      if (values.length < 2 || !isSamePlainData(values[0], values[1], 0)) thorough(...values);
    });
  }

/** @public The build of an artifact requires this by its path. */
export const standIn = library;
