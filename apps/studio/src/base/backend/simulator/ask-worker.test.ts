import { experiment } from '@stormglass/contract/lab';
import { afterEach, expect, test, vi } from 'vitest';
import * as z from 'zod';
import { WorkerQueue } from '../worker-queue.ts';
import { askWorker, type RequestControls } from './ask-worker.ts';
import { measureCpuShare } from './cpu-share.ts';

afterEach(() => void vi.useRealTimers());

/** A queue whose workers answer each request with the next list of messages. */
function queueAnswering(...answers: readonly (readonly unknown[])[]) {
  const left = [...answers];
  const workers = { started: 0, terminated: 0 };
  const queue = new WorkerQueue(() => {
    const { port1, port2 } = new MessageChannel();
    port2.addEventListener('message', () => {
      for (const message of left.shift() ?? []) port2.postMessage(message);
    });
    workers.started += 1;
    const terminate = () => {
      workers.terminated += 1;
      port1.close();
    };
    return { port: port1, failed: new Promise(() => {}), terminate };
  });
  const ask = (controls: RequestControls<number> = {}, source = 'export default () => 1') => {
    const dag = { name: 'd', nodes: [], edges: [] };
    const input = experiment.parse({ stormglass: 1, dag, functions: [{ name: 'f', source }] });
    return askWorker(queue, { type: 'play', experiment: input, options: {} }, z.number(), controls);
  };
  return { ask, workers };
}

const done = (value: unknown) => JSON.stringify({ type: 'done', value });
const PROGRESS = '{"type":"progress","value":0}';

test('requests take turns in one worker, until the functions change', async () => {
  const { ask, workers } = queueAnswering([done(1)], [done(2)], [done(3)]);
  expect(await Promise.all([ask(), ask()])).toMatchObject([{ value: 1 }, { value: 2 }]);
  expect(workers).toEqual({ started: 1, terminated: 0 });
  await ask({}, 'export default () => 2');
  expect(workers).toEqual({ started: 2, terminated: 1 });
});

test.each([done('text'), '{', '{"type":"navigate"}', { type: 'done', value: 1 }])(
  'the reply %j ends the worker',
  async (reply) => {
    const { ask, workers } = queueAnswering([reply], [done(2)]);
    expect(await ask()).toMatchObject({ failure: { type: 'internal' } });
    expect(await ask()).toMatchObject({ value: 2 });
    expect(workers).toEqual({ started: 2, terminated: 1 });
  },
);

test.each([
  ['keeps a worker that stops', [done(1)], 0],
  ['ends a worker that continues', [], 1],
])('stopping cancels all requests, and %s', async (_title, answer, terminated) => {
  const { ask, workers } = queueAnswering([PROGRESS], answer);
  const stop = new AbortController();
  const controls = { signal: stop.signal, onProgress: () => stop.abort() };
  const cancelled = { failure: { type: 'cancelled' } };
  expect(await Promise.all([ask(controls), ask(controls)])).toMatchObject([cancelled, cancelled]);
  expect(workers).toEqual({ started: 1, terminated });
});

test.each([
  [
    1,
    4_000,
    { failure: { type: 'timeout', detail: expect.stringMatching(/^The rule computed for 4 s/u) } },
  ],
  [0.25, 12_000, { value: 1 }],
  [0.25, 13_000, { failure: { type: 'timeout' } }],
  [
    0.05,
    30_000,
    { failure: { type: 'overloaded', detail: expect.stringMatching(/^The rule .* busy/u) } },
  ],
])('with %d of a core, the end after %d ms of silence', async (share, silentMs, end) => {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });
  const { ask } = queueAnswering(['{"type":"entering","code":{"kind":"rule"}}', PROGRESS, done(1)]);
  const onProgress = () => void vi.advanceTimersByTime(silentMs);
  expect(await ask({ onProgress, cpuShare: () => share })).toMatchObject(end);
});

test('the share of a core leaves out the time in which the thread did not run', () => {
  const readings = [0, 1, 2, 2, 10, 11, 12, 13, 20];
  expect(measureCpuShare(() => readings.shift() ?? Number.NaN)).toBe(0.25);
});
