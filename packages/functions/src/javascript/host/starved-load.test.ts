import { expect, test } from 'vitest';
import { loadDespiteDelays } from './starved-load.ts';

test.each([
  [1, 1_000, 'loaded'],
  [1, Infinity, 'timeout after 5000'],
  [1 / 5, 4_000, 'loaded'],
  [1 / 5, Infinity, 'timeout after 5000'],
  [1 / 50, 1_000, 'overloaded'],
])('with %s of a core, a module that needs %s ms ends as: %s', async (share, neededMs, end) => {
  let lostMs = 0;
  const load = async (limitMs: number) => {
    lostMs += Math.min(limitMs, neededMs / share) * (1 - share);
    return neededMs <= limitMs * share
      ? { status: 'loaded' }
      : { status: 'failed', failure: { type: 'timeout', detail: `timeout after ${limitMs}` } };
  };
  const { status, failure } = await loadDespiteDelays(5_000, load, () => lostMs);
  expect(failure?.type === 'timeout' ? failure.detail : (failure?.type ?? status)).toBe(end);
});
