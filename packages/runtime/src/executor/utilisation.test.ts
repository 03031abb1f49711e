import { expect, test } from 'vitest';
import { Utilisation } from './utilisation.ts';

function measured() {
  let nowMs = 0;
  const utilisation = new Utilisation({ nowUs: () => nowMs * 1_000, wallMs: () => nowMs });
  const pass = (ms: number): void => {
    nowMs += ms;
  };
  return { utilisation, pass };
}

test('[SCHED2] utilisation is the busy share of the window; overlapping calls count once', () => {
  const { utilisation, pass } = measured();
  pass(200);
  utilisation.begin();
  pass(100);
  utilisation.begin();
  pass(100);
  utilisation.end();
  pass(100);
  utilisation.end();
  pass(500);
  expect(utilisation.share()).toBeCloseTo(0.3);
});

test('[SCHED2] a call that has not ended counts in each window with the part that falls into it', () => {
  const { utilisation, pass } = measured();
  pass(750);
  utilisation.begin();
  pass(250);
  expect(utilisation.share()).toBeCloseTo(0.25);
  pass(1_000);
  expect(utilisation.share()).toBe(1);
  utilisation.end();
  pass(1_000);
  expect(utilisation.share()).toBe(0);
});

test('[SCHED2] a second query right after the first returns the same share', () => {
  const { utilisation, pass } = measured();
  utilisation.begin();
  pass(1_000);
  expect(utilisation.share()).toBe(1);
  utilisation.end();
  pass(10);
  expect(utilisation.share()).toBe(1);
});
