import { PYTHON_LABEL } from '@stormglass/core';
import { expect, test } from 'vitest';
import { startScheduler } from '../../testkit/scheduler-stage.ts';

function start() {
  const { scheduler, stage, started, cancel } = startScheduler(2, 2, { labels: [PYTHON_LABEL] });
  const put = (name: string, more = {}) =>
    scheduler.registry.putFunction({
      ...{ name, version: 1, language: 'python', source: '', javascript: '', parameters: [] },
      ...{ timeoutMs: 2_000, memoryMb: 32, ...more },
    });
  put('f');
  const envelope = { request: 1, from: 'client' };
  return {
    put,
    stage,
    warm: (name: string) =>
      scheduler.receive({ type: 'scheduler.warm', ...envelope, name, keeps: 2 }),
    report: (worker: string, isWarm: boolean) =>
      scheduler.receive({ type: 'scheduler.warmth', worker, versionId: 'f@1', isWarm }),
    lose: (worker: string) =>
      scheduler.receive({ type: 'scheduler.worker', worker, executors: [], status: 'lost' }),
    /** The workers of two concurrent calls. */
    burst: (name: string) => {
      const ids = [`${name}1`, `${name}2`];
      for (const invocation of ids) {
        const call = { invocation, target: { function: 'f' }, arguments: new Map(), trace: false };
        scheduler.receive({ type: 'scheduler.invoke', ...envelope, ...call });
      }
      const workers = started().flatMap((one) => one.workers);
      for (const id of ids) cancel(id);
      return workers;
    },
  };
}

test('[SCHED40] calls stay on the warm worker until the other has loaded their function', () => {
  const { stage, report, burst } = start();
  expect(burst('cold')).toEqual(['w1', 'w2']);
  report('w2', true);
  expect([burst('a'), burst('b')]).toEqual([
    ['w2', 'w2'],
    ['w2', 'w2'],
  ]);
  expect(stage.take('executor.warm')).toMatchObject([{ definition: { name: 'f' } }]);
  report('w1', true);
  expect(burst('both')).toEqual(['w1', 'w2']);
  report('w2', false);
  expect(burst('evicted')).toEqual(['w1', 'w1']);
});

test('[SCHED40] a machine is asked to load only the Python functions that it can run', () => {
  const { stage, put, warm } = start();
  put('script', { language: 'javascript' });
  put('elsewhere', { needs: ['gpu'] });
  for (const name of ['f', 'script', 'elsewhere', 'absent']) warm(name);
  expect(stage.take('executor.warm')).toMatchObject([{ keeps: 2, asker: { from: 'client' } }]);
  expect(stage.take('warmed')).toHaveLength(3);
});

test('[SCHED40] a request to load is answered when its own worker is lost, and not when another one is', () => {
  const { stage, warm, lose } = start();
  warm('f');
  lose('w2');
  expect(stage.take('warmed')).toEqual([]);
  lose('w1');
  expect(stage.take('warmed')).toMatchObject([{ request: 1, hasLoaded: true }]);
});
