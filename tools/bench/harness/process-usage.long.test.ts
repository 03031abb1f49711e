import { once } from 'node:events';
import { Worker } from 'node:worker_threads';
import { expect, test } from 'vitest';
import { cpuNs } from './process-usage.ts';

test.runIf(process.platform === 'linux')(
  "a thread that ends takes nothing from its process's CPU time",
  async () => {
    const thread = new Worker(
      `while (process.threadCpuUsage().user < 300_000);
    const { parentPort } = require('node:worker_threads');
    parentPort.on('message', () => undefined).postMessage('busy enough');`,
      { eval: true },
    );
    await once(thread, 'message');
    const before = cpuNs(process.pid);
    await thread.terminate();
    expect(cpuNs(process.pid)).toBeGreaterThanOrEqual(before);
  },
);
