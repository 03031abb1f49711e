/** Exponential back-off: `firstMs`, doubled so often, and at most `maxMs`. A caller adds its own jitter. */
export const backOffMs = (doublings: number, firstMs: number, maxMs: number): number =>
  Math.min(firstMs * 2 ** doublings, maxMs);
