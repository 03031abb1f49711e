import { expect, test } from 'vitest';
import { ThreadPool } from './thread-pool.ts';

// A thread that sleeps stands for one that a busy host does not run.
const SOURCE = `import { parentPort } from 'node:worker_threads';
parentPort.on('message', (task) => {
  while (task === 'spin');
  if (task !== 'never') setTimeout(() => parentPort.postMessage('done'), task);
});
parentPort.postMessage('ready');`;

test.each([
  [300, 60_000, { ok: true, answer: 'done' }],
  ['spin', 60_000, { ok: false, reason: 'time-limit' }],
  ['never', 200, { ok: false, reason: 'starved' }],
])('with waitMsMax only CPU time counts: %s', async (task, waitMsMax, outcome) => {
  const entry = new URL(`data:text/javascript,${encodeURIComponent(SOURCE)}`);
  const pool = new ThreadPool({ entry, threadsMax: 1, timeLimitMs: 100, waitMsMax });
  expect(await pool.run(task)).toEqual(outcome);
});
