import { type FunctionDefinition, must } from '@stormglass/core';
import { expect, test } from 'vitest';
import { RoleStage } from '../../testkit/role-stage.ts';
import { Fleet } from '../workers/fleet.ts';
import { Placer } from './placer.ts';
import { makePlan, type Plan } from '../registry/plan.ts';
import { Registry } from '../registry/registry.ts';

const NO_WAITERS = new Map<string, readonly string[]>();
const slow: FunctionDefinition = {
  name: 'slow',
  version: 1,
  source: 'export default () => 1',
  language: 'javascript',
  javascript: 'export default () => 1',
  parameters: [],
  timeoutMs: 1_000,
  memoryMb: 16,
};

function planOfSlow(): Plan {
  const registry = new Registry();
  registry.putFunction(slow);
  const plan = makePlan({ function: 'slow' }, registry);
  if (!plan.ok) throw new Error(plan.failure.detail);
  return plan.value;
}

function stageOfTwo() {
  const { clock } = new RoleStage().ports;
  const fleet = new Fleet();
  for (const worker of ['w1', 'w2']) fleet.join(worker, [`${worker}/e1`]);
  const placer = new Placer(fleet, clock, 10);
  const plan = planOfSlow();
  const workerFor = (isLong: boolean): string | undefined =>
    placer
      .place(plan, NO_WAITERS, { isLong, isBulk: false, isUntried: false })
      ?.schedule.get('slow')?.worker;
  return { fleet, workerFor };
}

test('[POOL4] a long call waits if the other worker is blocked, but not if it is only suspected', () => {
  const { fleet, workerFor } = stageOfTwo();
  fleet.suspect('w1', true);
  expect(workerFor(true)).toBe('w2');
  fleet.suspect('w1', false);
  fleet.hold('w1', { id: 'long', isLong: true, placedUs: 0 });
  expect(workerFor(true)).toBeUndefined();
  expect(workerFor(false)).toBe('w2');
});

test('[POOL4] on a quiet cluster a function stays where it was when it turns out to be long', () => {
  const { fleet, workerFor } = stageOfTwo();
  const first = must(workerFor(false), 'a worker is free');
  expect(workerFor(true)).toBe(first);
  expect(fleet.untaken).toBe(2);
});

test('[POOL4] short calls keep their worker when another one joins for a long call', () => {
  const { fleet, workerFor } = stageOfTwo();
  for (const worker of ['w1', 'w2']) fleet.hold(worker, { id: 'long', isLong: true, placedUs: 0 });
  fleet.join('w3', ['w3/e1'], true);
  expect(workerFor(false)).toBe('w3');
  fleet.warm(must(fleet.executor('w3/e1'), 'it has joined'), 'short');
  expect(workerFor(true)).toBeUndefined();
  fleet.join('w4', ['w4/e1'], true);
  expect(workerFor(true)).toBe('w4');
});
