import { expect, test } from 'vitest';
import { startScheduler } from '../../testkit/scheduler-stage.ts';

const ofCall = { from: 'executor', invocation: 'run', attempt: 1 } as const;

test('[NEST7] the 101st nested call fails a run of a limited space, and a repeated request counts once', () => {
  const { scheduler, stage, invoke } = startScheduler(2);
  invoke('guests', 'run');
  const count = (request: number): void =>
    scheduler.receive({ type: 'scheduler.count-call', request, node: 'a[0]', ...ofCall });
  for (let request = 1; request <= 100; request += 1) count(request);
  count(100);
  expect([stage.take('executor.call-counted').length, stage.take('invoked')]).toEqual([101, []]);
  count(101);
  expect(stage.take('executor.call-counted')).toEqual([]);
  expect(stage.take('invoked')).toMatchObject([
    { failure: { type: 'space-full', limit: 'calls' } },
  ]);
});

function invoking(needs?: readonly string[]) {
  const staged = startScheduler(1);
  const { scheduler, stage, invoke } = staged;
  invoke('main', 'run');
  scheduler.registry.putFunction({ ...scheduler.registry.function('f')!, name: 'g', needs });
  const resolve = (name: string, hasLostDefinitions?: boolean) => {
    const asked = { request: 1, node: 'a', executor: 'w1/e1', name, hasLostDefinitions };
    scheduler.receive({ type: 'scheduler.resolve', ...asked, ...ofCall });
    return stage.take('executor.resolved')[0]?.outcome;
  };
  return { ...staged, resolve };
}

test('a callee’s definition is sent once, and again if it was lost', () => {
  const { resolve } = invoking();
  expect(resolve('g')).toMatchObject({ definitions: [{ name: 'g' }] });
  expect(resolve('g')).toMatchObject({ definitions: [] });
  expect(resolve('g', true)).toMatchObject({ definitions: [{ name: 'g' }] });
  expect(resolve('nobody')).toMatchObject({ failure: { type: 'function-not-found' } });
});

test('a callee whose label the worker lacks is refused', () => {
  expect(invoking(['gpu']).resolve('g')).toMatchObject({ failure: { type: 'no-placement' } });
});

test('a callee, and a node of an invoked DAG, may have an effect', () => {
  const { resolve, askToSend, stage } = invoking();
  resolve('g');
  resolve('d');
  askToSend('run', 1, 'a/g[0]');
  askToSend('run', 1, 'a/d[2]/b/g[0]');
  expect(stage.take('executor.effect-allowed')).toHaveLength(2);
});

test('a run keeps the version of a callee that it has invoked', () => {
  const { resolve, scheduler } = invoking();
  const first = resolve('g');
  scheduler.registry.putFunction({ ...scheduler.registry.function('g')!, version: 7 });
  expect(resolve('g', true)).toEqual(first);
});
