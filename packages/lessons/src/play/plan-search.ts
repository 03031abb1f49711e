/**
 * Lists the stories that a search plays: a program's own interleavings, and those with other caches.
 */
import type { Line } from '@stormglass/simulator/scripted';
import { type CacheStep, cacheStatesOf } from './cache-states.ts';
import { listInterleavings } from './list-interleavings.ts';
import type { Program } from './program.ts';

export interface PlannedInterleaving {
  readonly story: readonly Line[];
  readonly added: readonly CacheStep[];
}

export interface Plan {
  readonly interleavings: readonly PlannedInterleaving[];
  /** False if there are too many interleavings to list. */
  readonly isComplete: boolean;
}

/** Bounds the memory of a plan. */
const CACHE_INTERLEAVINGS_MAX = 50_000;

export function statedInterleavings(program: Program): Plan {
  const { interleavings, isComplete } = listInterleavings(program);
  return {
    interleavings: interleavings.map((interleaving) => ({
      story: [...program.opening, ...interleaving],
      added: [],
    })),
    isComplete,
  };
}

/**
 * The interleavings with empty, warm and late caches, those with the fewest added steps first. The added
 * steps take the place of the program's own `maybe warm`, `maybe late` and `maybe push`, which would multiply
 * them.
 */
export function cacheInterleavings(program: Program, mayAdd: (step: CacheStep) => boolean): Plan {
  const optional = program.optional.filter(({ kind }) => !['warm', 'late', 'push'].includes(kind));
  const orders = statedInterleavings({ ...program, optional });
  const interleavings: PlannedInterleaving[] = [];
  for (const { story } of orders.interleavings) {
    for (const added of cacheStatesOf(
      story,
      program,
      mayAdd,
      CACHE_INTERLEAVINGS_MAX - interleavings.length,
    ))
      interleavings.push({ story, added });
    if (interleavings.length > CACHE_INTERLEAVINGS_MAX) break;
  }
  return {
    interleavings: interleavings.toSorted((a, b) => a.added.length - b.added.length),
    isComplete: orders.isComplete && interleavings.length <= CACHE_INTERLEAVINGS_MAX,
  };
}
