/**
 * The retry loop that all services use.
 */
import type { Timers } from '@stormglass/runtime';
import { waitsOf } from '../ports/within.ts';

/** The pause before a call to another machine is repeated. */
const RETRY_MS = 100;

/** The lifetime of a service's work. On the controller, `signal` aborts when the term ends. */
export interface Scope {
  readonly timers: Pick<Timers, 'after'>;
  readonly signal: AbortSignal;
}

/** Resolves after `delayMs`, or as soon as the scope ends. */
export function sleep({ timers, signal }: Scope, delayMs: number): Promise<void> {
  if (signal.aborted) return Promise.resolve();
  const wakes = waitsOf(signal);
  return new Promise((resolve) => {
    const wake = (): void => {
      cancel();
      wakes.delete(wake);
      resolve();
    };
    const cancel = timers.after(delayMs, wake);
    wakes.add(wake);
  });
}

/**
 * Calls `attempt` until it gives something other than `undefined`, and pauses in between. Resolves with
 * `undefined` if the scope ends first, and rejects if `attempt` does.
 * @param pauseMs the pause, or a function from the number of failed attempts to it
 */
export async function repeat<T>(
  scope: Scope,
  attempt: () => T | undefined | Promise<T | undefined>,
  pauseMs: number | ((failures: number) => number) = RETRY_MS,
): Promise<T | undefined> {
  for (let failures = 1; !scope.signal.aborted; failures += 1) {
    const result = await attempt();
    if (result !== undefined) return result;
    await sleep(scope, typeof pauseMs === 'number' ? pauseMs : pauseMs(failures));
  }
  return undefined;
}
