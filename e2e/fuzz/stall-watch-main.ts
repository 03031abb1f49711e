/**
 * The second client, on a thread of its own: asks `/healthz` again and again, and reports its waits. Time in
 * which it or the server stood in line for a core is the machine's, and does not count.
 */
import { readFileSync } from 'node:fs';
import { Agent, get } from 'node:http';
import { setTimeout as delay } from 'node:timers/promises';
import { parentPort, workerData } from 'node:worker_threads';

const INTERVAL_MS = 20;

const { url, pid }: { url: string; pid: number } = workerData;
const agent = new Agent({ keepAlive: true });

/** 0 where there is no `/proc`. */
function queuedMs(thread: string): number {
  try {
    return Number(readFileSync(`/proc/${thread}/schedstat`, 'latin1').split(' ')[1]) / 1e6;
  } catch {
    return 0;
  }
}

const ownTimeMs = (): number => performance.now() - queuedMs(String(pid)) - queuedMs('thread-self');

/** That the server has ended is for the fuzzer to say. */
const ask = (): Promise<unknown> =>
  new Promise((resolve) => {
    get(`${url}/healthz`, { agent }, (answer) => answer.resume().on('close', resolve)).on(
      'error',
      resolve,
    );
  });

await ask();
for (;;) {
  const startMs = ownTimeMs();
  await ask();
  parentPort?.postMessage(ownTimeMs() - startMs);
  await delay(INTERVAL_MS);
}
