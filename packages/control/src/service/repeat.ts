/**
 * The one way in which a service tries again.
 */
import type { Timers } from '@stormglass/runtime';

/** The pause before a call to another machine is repeated. */
const RETRY_MS = 100;

/** The life of a service's work: on the controller, `signal` aborts when the term ends. */
export interface Scope {
  readonly timers: Pick<Timers, 'after'>;
  readonly signal: AbortSignal;
}

/** The waits of each signal. One listener serves them all, since adding one is linear in their number. */
const sleepers = new WeakMap<AbortSignal, Set<() => void>>();

function sleepersOf(signal: AbortSignal): Set<() => void> {
  const known = sleepers.get(signal);
  if (known !== undefined) return known;
  const wakes = new Set<() => void>();
  sleepers.set(signal, wakes);
  signal.addEventListener('abort', () => {
    for (const wake of wakes) wake();
  });
  return wakes;
}

/** Resolves after `delayMs`, or as soon as the scope ends. */
export function sleep({ timers, signal }: Scope, delayMs: number): Promise<void> {
  if (signal.aborted) return Promise.resolve();
  const wakes = sleepersOf(signal);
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
