// The real scheduler and pool policy under drawn loads, on workers whose threads block.
import { expect, test } from 'vitest';
import {
  drawMixedFunction,
  drawOverload,
  drawSteadyLoad,
  drawStorm,
  isShort,
} from './pool-workload.ts';
import { runPool } from './run-pool.ts';
import { brokenSteadyRules } from './steady-rules.ts';

const STORMS = 20;
const STEADY_LOADS = 8;
const MIXED_LOADS = 6;

const seedsTo = (last: number): string[] =>
  Array.from({ length: last }, (_, index) => `${index + 1}`);

test('[POOL6] [POOL10] in a storm the pool keeps its bound, answers short calls and shrinks again', async () => {
  const broken: string[] = [];
  let releases = 0;
  let lateEffects = 0;
  for (const seed of seedsTo(STORMS)) {
    const run = await runPool(seed, drawStorm(seed));
    broken.push(...run.broken.map((sentence) => `seed ${seed}: ${sentence}`));
    releases += run.changes.filter(({ kind }) => kind === 'release').length;
    lateEffects += run.lateEffects;
  }
  expect(broken).toEqual([]);
  expect(releases).toBeGreaterThan(STORMS / 2);
  expect(lateEffects).toBeGreaterThan(STORMS / 4);
});

test('[POOL6] a steady load gets a worker for each long call and a free one, without flapping', async () => {
  const broken: string[] = [];
  for (const seed of seedsTo(STEADY_LOADS)) {
    const load = drawSteadyLoad(seed);
    const run = await runPool(seed, load);
    const sentences = [...run.broken, ...brokenSteadyRules(load, run)];
    broken.push(...sentences.map((sentence) => `seed ${seed}: ${sentence}`));
  }
  expect(broken).toEqual([]);
});

test('[POOL9] at the bound of the pool, small calls do not queue behind long ones of their function', async () => {
  const waitsMs: number[] = [];
  for (const seed of seedsTo(MIXED_LOADS)) {
    const { answers, broken } = await runPool(seed, drawMixedFunction(seed));
    expect(broken).toEqual([]);
    for (const [id, { durationMs }] of answers) if (isShort(id)) waitsMs.push(durationMs);
  }
  // Simulated time, so the machine's speed plays no part.
  const p95Ms = waitsMs.toSorted((a, b) => a - b)[Math.floor(waitsMs.length * 0.95)];
  expect(p95Ms).toBeLessThan(100);
});

test.each([60, 140])(
  '[QUEUE1] at four times the capacity for calls of %i ms, a refused one has no effect and the others run once',
  async (computeMs) => {
    const { answers, broken } = await runPool('1', drawOverload('1', computeMs, 3_000));
    const { served, refused } = Object.groupBy(answers.values(), ({ failure }) =>
      failure === undefined ? 'served' : 'refused',
    );
    expect(broken).toEqual([]);
    expect(new Set(refused.map(({ failure }) => failure.split(':')[0]))).toEqual(
      new Set(['overloaded']),
    );
    expect(served.length).toBeGreaterThan((2 * 3_000) / computeMs);
    expect(served.reduce((sum, { attempts }) => sum + attempts, 0) / served.length).toBeLessThan(
      1.5,
    );
    expect(Math.max(...served.map(({ durationMs }) => durationMs))).toBeLessThan(5_000);
  },
);
