import { type Failure, succeed } from '@stormglass/core';
import { expect, test } from 'vitest';
import { WorkerQueue } from './worker-queue.ts';

/** A queue whose workers have their numbers as ports. */
function numberedQueue() {
  const failures: ((failure: Failure) => void)[] = [];
  const queue = new WorkerQueue(() => ({
    failed: new Promise((resolve) => failures.push(resolve)),
    port: failures.length,
    terminate: () => {},
  }));
  const ask = () => queue.add(({ port, isFirst, finish }) => finish(succeed([port, isFirst])));
  return { queue, failures, ask };
}

test('a worker that fails takes only its current job along', async () => {
  const { queue, failures, ask } = numberedQueue();
  const failure = { type: 'internal', detail: 'Out of memory.' } as const;
  expect(await Promise.all([queue.add(() => failures[0]!(failure)), ask(), ask()])).toMatchObject([
    { failure },
    { value: [2, true] },
    { value: [2, false] },
  ]);
});

test('closing cancels the current job and those that wait, but no later one', async () => {
  const { queue, ask } = numberedQueue();
  const cancelled = { failure: { type: 'cancelled' } };
  expect(await Promise.all([queue.add(() => queue.close()), ask()])).toMatchObject([
    cancelled,
    cancelled,
  ]);
  expect(await ask()).toMatchObject({ value: [2, true] });
});
