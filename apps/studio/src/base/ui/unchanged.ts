/** Keeps an object in place of an equal one, so that the components which get it are not rendered again. */
import { replaceEqualDeep } from '@tanstack/react-query';
import { useState } from 'react';

/** Plain objects and arrays are compared by their content, and anything else by its identity. */
export const unlessChanged = <T>(before: T | undefined, now: T): T =>
  before !== undefined && replaceEqualDeep(before, now) === before ? before : now;

/** Makes a function that gives each value of a map, or its equal from the map of the call before. */
export function unchangedKeeper<T>(): (all: ReadonlyMap<string, T>) => ReadonlyMap<string, T> {
  let kept: ReadonlyMap<string, T> = new Map();
  return (all) => {
    kept = new Map(Array.from(all, ([id, value]) => [id, unlessChanged(kept.get(id), value)]));
    return kept;
  };
}

export const useUnchangedKeeper = <T>() => useState(unchangedKeeper<T>)[0];
