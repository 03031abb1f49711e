import type { Timers } from '@stormglass/runtime';

/**
 * Resolves with `undefined` if the work takes longer than `ms`, for example because another machine hangs.
 */
export async function within<T>(
  timers: Pick<Timers, 'after'>,
  ms: number,
  work: Promise<T>,
): Promise<T | undefined> {
  const late = Promise.withResolvers<undefined>();
  const cancel = timers.after(ms, () => late.resolve(undefined));
  try {
    return await Promise.race([work, late.promise]);
  } finally {
    cancel();
  }
}

const waits = new WeakMap<AbortSignal, Set<() => void>>();

/**
 * The functions to call when a signal aborts. They share one listener, because adding a listener takes linear
 * time.
 */
export function waitsOf(signal: AbortSignal): Set<() => void> {
  const known = waits.get(signal);
  if (known !== undefined) return known;
  const wakes = new Set<() => void>();
  waits.set(signal, wakes);
  signal.addEventListener('abort', () => {
    for (const wake of wakes) wake();
  });
  return wakes;
}

/**
 * Settles like `work`, or like `otherwise` once the signal aborts. This is needed because store operations of
 * an ended term never settle, while the machine may keep running.
 */
export function unlessAborted<T>(
  signal: AbortSignal,
  work: Promise<T>,
  otherwise: () => T | Promise<T>,
): Promise<T> {
  const wakes = waitsOf(signal);
  return new Promise((resolve, reject) => {
    const wake = (): void => resolve(otherwise());
    if (signal.aborted) wake();
    else wakes.add(wake);
    void work.then(resolve, reject).finally(() => wakes.delete(wake));
  });
}
