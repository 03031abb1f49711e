/** People watch the traffic while a machine hangs, so no part of an answer waits longer than this. */
const WAIT_MS_MAX = 400;

/** Resolves with `undefined` if the work takes too long. The work goes on. */
export async function unlessSlow<T>(work: Promise<T>): Promise<T | undefined> {
  const { promise, resolve } = Promise.withResolvers<undefined>();
  const timer = setTimeout(() => resolve(undefined), WAIT_MS_MAX);
  try {
    return await Promise.race([work, promise]);
  } finally {
    clearTimeout(timer);
  }
}
