import { expect, test } from 'vitest';
import { processPauseMeter } from './running-time.ts';

test('[STILL1] a gap between readings is a process pause, unless it is short or the process has run', () => {
  let [nowMs, ranMs] = [0, 0];
  const meter = processPauseMeter(
    () => nowMs,
    () => ranMs,
  );
  const after = (gapMs: number, ofWhichRanMs: number): number => {
    [nowMs, ranMs] = [nowMs + gapMs, ofWhichRanMs];
    return meter() / 1_000;
  };
  expect([after(499, 0), after(499, 0), after(9_000, 8_900)]).toEqual([0, 0, 0]);
  expect([after(13_000, 1_000), after(100, 100), after(500, 0)]).toEqual([12_000, 12_000, 12_500]);
});
