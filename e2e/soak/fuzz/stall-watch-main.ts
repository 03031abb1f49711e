/**
 * A thread that polls `/healthz` and reports the latencies. Time that this thread or the server spends
 * waiting for a core is subtracted.
 */
import { readFileSync } from 'node:fs';
import { Agent, get } from 'node:http';
import { setTimeout as delay } from 'node:timers/promises';
import { parentPort, workerData } from 'node:worker_threads';

const INTERVAL_MS = 20;

const { url, pid }: { url: string; pid: number } = workerData;
const agent = new Agent({ keepAlive: true });

/** The thread's total time in the run queue; 0 without `/proc`. */
function queuedMs(thread: string): number {
  try {
    return Number(readFileSync(`/proc/${thread}/schedstat`, 'latin1').split(' ')[1]) / 1e6;
  } catch {
    return 0;
  }
}

const ownTimeMs = (): number => performance.now() - queuedMs(String(pid)) - queuedMs('thread-self');

/** Ignores connection errors: the fuzzer itself reports a dead server. */
const probe = (): Promise<unknown> =>
  new Promise((resolve) => {
    get(`${url}/healthz`, { agent }, (answer) => answer.resume().on('close', resolve)).on(
      'error',
      resolve,
    );
  });

await probe();
for (;;) {
  const startMs = ownTimeMs();
  await probe();
  parentPort?.postMessage(ownTimeMs() - startMs);
  await delay(INTERVAL_MS);
}
