/**
 * Limits how many tasks run side by side.
 */
import type { InTurn } from './one-at-a-time.ts';

/** As `oneAtATime`, with `count` places. */
export function fewAtATime(count: number): InTurn {
  const waiting: (() => void)[] = [];
  let free = count;
  const leave = (): void => {
    const next = waiting.shift();
    if (next === undefined) free += 1;
    else next();
  };
  return <Value>(task: () => Value | PromiseLike<Value>) => {
    if (free === 0)
      return new Promise<void>((resolve) => void waiting.push(resolve)).then(task).finally(leave);
    free -= 1;
    return new Promise<Value>((resolve) => resolve(task())).finally(leave);
  };
}
