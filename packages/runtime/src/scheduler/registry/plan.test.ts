import { expect, test } from 'vitest';
import { makePlan } from './plan.ts';
import { Registry } from './registry.ts';

/** The timeout of the DAG a → b, a → c, whose functions have the timeouts `timesMs`. */
function timeoutOf(timesMs, timeoutMs?: number) {
  const registry = new Registry();
  const code = { language: 'javascript', source: '', javascript: '', memoryMb: 32 } as const;
  const parameters = [{ name: 'x', required: false }];
  const nodes = ['a', 'b', 'c'].map((name, at) => {
    registry.putFunction({ name, version: 1, parameters, timeoutMs: timesMs[at], ...code });
    return { id: name, function: name };
  });
  const edges = ['b', 'c'].map((to) => ({ from: 'a', to, parameter: 'x' }));
  registry.putDag({ name: 'd', version: 1, nodes, edges, timeoutMs });
  return makePlan({ dag: 'd' }, registry).value.timeoutMs;
}

test("[SCHED17] a run's default time covers its longest path, up to the limit, unless its DAG sets one", () => {
  expect(timeoutOf([10_000, 10_000, 10_000])).toBe(30_000);
  expect(timeoutOf([60_000, 20_000, 40_000])).toBe(105_000);
  expect(timeoutOf([300_000, 300_000, 1])).toBe(600_000);
  expect(timeoutOf([60_000, 20_000, 40_000], 1_000)).toBe(1_000);
});
