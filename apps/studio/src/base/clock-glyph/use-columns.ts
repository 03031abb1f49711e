/** The columns that a component draws for some versions. */
import type { VersionVector } from '@stormglass/contract';
import { LWW_WRITER } from '@stormglass/core';
import { createContext, useContext } from 'react';
import { type Column, columnsOf } from './vector-columns.ts';

/**
 * The timestamps of the values with which a lesson's story begins. Such a value is not a write of the story,
 * and the lesson's text gives it no entry, so its time has a column only where compared versions differ in
 * it.
 */
export const InitialTimes = createContext<readonly (number | undefined)[]>([]);

export function useColumns(
  versions: readonly VersionVector[],
  stacksTime = false,
): readonly Column[] {
  const initialTimes = useContext(InitialTimes);
  const columns = columnsOf(versions, stacksTime);
  const [time, ...others] = new Set(versions.map((version) => version[LWW_WRITER]));
  const isInitial = time !== undefined && others.length === 0 && initialTimes.includes(time);
  const isOnlyColumnOfTable = versions.length > 1 && columns.length === 1;
  return isInitial && !isOnlyColumnOfTable
    ? columns.filter(({ writer }) => writer !== LWW_WRITER)
    : columns;
}
