/**
 * A thread that makes small requests at a steady pace and reports how long each took. On a thread of its
 * own, its times do not include what the bench does to send and read large bodies.
 */
import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { parentPort, workerData } from 'node:worker_threads';
import { getFunction, unwrap } from '@stormglass/client';
import { ApiClient } from '../harness/api-client.ts';

const PAUSE_MS = 5;
const WARM_UP_REQUESTS = 300;

/** Milliseconds of every request, by kind. */
export type NeighbourTimes = Readonly<Record<'server' | 'call' | 'write', readonly number[]>>;

if (parentPort === null) throw new Error('neighbours.ts starts this as a thread.');
const api = new ApiClient(String(workerData));
const requests = {
  server: () => unwrap(getFunction(api.client, 'square')),
  call: () => api.invokeFunction('square', { x: 5 }),
  write: () => api.invokeFunction('replace', { key: 'neighbour' }),
};
for (const request of Object.values(requests)) {
  for (let n = 0; n < WARM_UP_REQUESTS; n += 1) await request();
}

const stop = new AbortController();
async function timesOf(request: () => Promise<unknown>): Promise<readonly number[]> {
  const timesMs: number[] = [];
  while (!stop.signal.aborted) {
    const startMs = performance.now();
    await request();
    timesMs.push(performance.now() - startMs);
    await sleep(PAUSE_MS);
  }
  return timesMs;
}

parentPort.postMessage('warm');
const [server, call, write] = await Promise.all([
  timesOf(requests.server),
  timesOf(requests.call),
  timesOf(requests.write),
  once(parentPort, 'message').then(() => stop.abort()),
]);
parentPort.postMessage({ server, call, write } satisfies NeighbourTimes);
await api.close();
