import { once } from 'node:events';
import { Worker } from 'node:worker_threads';
import { expect, onTestFinished, test } from 'vitest';
import { createEntryWatch, createWatchedMemory } from './watched-entry.ts';

const waiter = `
  import { parentPort, workerData } from 'node:worker_threads';
  import { readEntry, waitForEntry } from ${JSON.stringify(new URL('watched-entry.ts', import.meta.url).href)};
  parentPort.postMessage('waiting');
  waitForEntry(workerData, 0, Infinity);
  parentPort.postMessage(readEntry(workerData));
`;

test('an entry wakes the thread that waits for it', async () => {
  const memory = createWatchedMemory();
  const url = new URL(`data:text/javascript,${encodeURIComponent(waiter)}`);
  const thread = new Worker(url, { workerData: memory });
  onTestFinished(async () => void (await thread.terminate()));
  await once(thread, 'message');
  createEntryWatch(memory).enter('invocation-7/f', 400, 'f');
  expect(await once(thread, 'message')).toEqual([
    { number: 1, budgetMs: 400, callId: 'invocation-7/f', functionName: 'f' },
  ]);
});
