// Random flows under all faults, judged by the interpreter and by the checkers of each level.
import { droppedWritesOf } from '@stormglass/contract';
import { allLevels } from '@stormglass/core';
import { expect, test } from 'vitest';
import { withoutDroppedWrites } from '../checks/without-dropped-writes.ts';
import { runSchedule } from '../run/run-schedule.ts';
import { withFlows } from '../workload/with-flows.ts';
import { drawScenario } from '../workload/workload.ts';

const SEEDS = ['1', '2', '3'];

test.each(allLevels)('random flows do what the interpreter says at %s', async (level) => {
  const kinds = new Set<string>();
  for (const seed of SEEDS) {
    const scenario = withFlows(seed, level, drawScenario(seed, level));
    const { simulation, violations } = await runSchedule({ seed, scenario });
    expect([seed, violations]).toEqual([seed, []]);
    for (const { event } of simulation!.events) kinds.add(event.kind);
  }
  expect(kinds).toContain('function.skipped');
  expect(kinds).toContain('function.retried');
});

test.each(allLevels)('random nested calls do what the interpreter says at %s', async (level) => {
  const seed = String(1 + allLevels.indexOf(level));
  const scenario = withFlows(seed, level, drawScenario(seed, level), { isNested: true });
  const { simulation, violations } = await runSchedule({ seed, scenario });
  expect(violations).toEqual([]);
  const calls = simulation!.history.filter((entry) => entry.kind === 'called');
  expect(calls.some(({ call }) => call.includes('['))).toBe(true);
});

test('without faults, a trace calls dropped exactly the writes of the calls that have failed', async () => {
  const scenario = withFlows('1', 'causal', { ...drawScenario('1', 'causal'), faults: [] });
  const { history, events } = (await runSchedule({ seed: '1', scenario })).simulation!;
  const kept = new Set(withoutDroppedWrites(history));
  const failed = history.filter((one) => one.kind === 'write').filter((one) => !kept.has(one));
  const dropped = [...droppedWritesOf(events.map(({ event }) => event))];
  const succeeded = new Set(
    history.flatMap((entry) =>
      entry.kind === 'answer' && entry.failure === undefined && entry.attempts === 1
        ? entry.invocation
        : [],
    ),
  );
  const namesOf = (writes: readonly { invocation: string; key: string; version: object }[]) =>
    writes
      .filter(({ invocation }) => succeeded.has(invocation))
      .map(({ key, version }) => JSON.stringify([key, version]))
      .toSorted();
  expect(namesOf(failed).length).toBeGreaterThan(0);
  expect(namesOf(dropped.filter((one) => one.kind === 'cache.write'))).toEqual(namesOf(failed));
});
