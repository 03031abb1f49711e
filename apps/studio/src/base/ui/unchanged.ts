/** Keeps an object in place of an equal one, so that the components which get it are not rendered again. */
import { useState } from 'react';

const isPlain = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null && Object.getPrototypeOf(value) === Object.prototype;

/** Plain objects and arrays are compared by their content, and anything else by its identity. */
export function isSameData(a: unknown, b: unknown): boolean {
  if (Object.is(a, b)) return true;
  if (Array.isArray(a))
    return (
      Array.isArray(b) && a.length === b.length && a.every((item, at) => isSameData(item, b[at]))
    );
  if (!isPlain(a) || !isPlain(b)) return false;
  const names = Object.keys(a);
  return (
    names.length === Object.keys(b).length &&
    names.every((name) => Object.hasOwn(b, name) && isSameData(a[name], b[name]))
  );
}

export const unlessChanged = <T>(before: T | undefined, now: T): T =>
  before !== undefined && isSameData(before, now) ? before : now;

/** Makes a function that gives each value of a map, or its equal from the map of the call before. */
export function unchangedKeeper<T>(): (all: ReadonlyMap<string, T>) => ReadonlyMap<string, T> {
  let kept: ReadonlyMap<string, T> = new Map();
  return (all) => {
    kept = new Map(Array.from(all, ([id, value]) => [id, unlessChanged(kept.get(id), value)]));
    return kept;
  };
}

export const useUnchangedKeeper = <T>() => useState(unchangedKeeper<T>)[0];
