import type { Timers } from '@stormglass/runtime';

/** Resolves with `undefined` if the work takes longer than `ms`, as it does beside a machine that hangs. */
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
