/**
 * Limits how many tasks run side by side.
 */
import type { InTurn } from './one-at-a-time.ts';

/** As `oneAtATime`, with `count` places. */
export function fewAtATime(count: number): InTurn {
  const waiting: (() => void)[] = [];
  let free = count;
  return async (task) => {
    if (free > 0) free -= 1;
    else await new Promise<void>((resolve) => void waiting.push(resolve));
    try {
      return await task();
    } finally {
      const next = waiting.shift();
      if (next === undefined) free += 1;
      else next();
    }
  };
}
