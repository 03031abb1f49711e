/**
 * Exponential back-off: `firstMs` doubled `doublings` times, up to `maxMs`. Callers add their own jitter.
 */
export const backOffMs = (doublings: number, firstMs: number, maxMs: number): number =>
  Math.min(firstMs * 2 ** doublings, maxMs);
