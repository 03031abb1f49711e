import { type FunctionDefinition, must } from '@stormglass/core';
import { expect, test } from 'vitest';
import { RoleStage } from '../../testkit/role-stage.ts';
import { Fleet } from '../workers/fleet.ts';
import { openInvocation } from '../state/invocation.ts';
import { FunctionHistory } from './function-history.ts';
import { Placer } from './placer.ts';
import { RemoteNodes } from './remote-nodes.ts';
import { makePlan, type Plan } from '../registry/plan.ts';
import { Registry } from '../registry/registry.ts';

const reservation = { invocation: 'long', sinceUs: 0 };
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
  const { ports } = new RoleStage();
  const fleet = new Fleet();
  for (const worker of ['w1', 'w2']) fleet.join(worker, [`${worker}/e1`]);
  const placer = new Placer({
    ports,
    fleet,
    history: new FunctionHistory(ports.clock),
    remote: new RemoteNodes([]),
    place: undefined,
    workersMax: 10,
    inFlight: () => [],
    onIdle: () => {},
  });
  const request = {
    ...({ type: 'scheduler.invoke', request: 1, from: 'client', invocation: 'i1' } as const),
    ...{ target: { function: 'slow' }, arguments: new Map(), trace: false },
  };
  const opened = openInvocation(request, { plan: planOfSlow(), level: 'lww', timeoutMs: 1_000 }, 0);
  /** Where a call would be placed; it leaves the fleet as it was. */
  function workerFor(isLong: boolean): string | undefined {
    const invocation = { ...opened, isolation: { ...opened.isolation, wasCutOff: isLong } };
    const placement = placer.place(invocation, false, { workMs: 1, paced: () => new Map() });
    if (placement !== undefined) placer.release(invocation, placement);
    return placement?.schedule.get('slow')?.worker;
  }
  return { fleet, placer, opened, workerFor };
}

test('[POOL4] a long call waits if the other worker is blocked, but not if it is only suspected', () => {
  const { fleet, workerFor } = stageOfTwo();
  fleet.suspect('w1', true);
  expect(workerFor(true)).toBe('w2');
  fleet.suspect('w1', false);
  fleet.reserve('w1', reservation);
  expect(workerFor(true)).toBeUndefined();
  expect(workerFor(false)).toBe('w2');
});

test('[POOL8] a bulk call takes the only trusted worker, because the pool adds none for a suspected one', () => {
  const { fleet, placer, opened, workerFor } = stageOfTwo();
  placer.bulk.onReported(opened, 'w2');
  placer.bulk.onEnded(opened);
  // A small call of another plan has just ended.
  placer.bulk.onEnded({ ...opened, plan: planOfSlow() });
  fleet.suspect('w1', true);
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
  for (const worker of ['w1', 'w2']) fleet.reserve(worker, reservation);
  fleet.join('w3', ['w3/e1'], true);
  expect(workerFor(false)).toBe('w3');
  fleet.warm(must(fleet.executor('w3/e1'), 'it has joined'), 'short');
  expect(workerFor(true)).toBeUndefined();
  fleet.join('w4', ['w4/e1'], true);
  expect(workerFor(true)).toBe('w4');
});
