/**
 * The process that builds artifacts, one after the other.
 */
import { writeSync } from 'node:fs';
import { text } from 'node:stream/consumers';
import {
  BUILD_MEMORY_MB_MAX,
  BUILD_MS_MAX,
  type BuildTask,
  MEMORY_LIMIT_NOTICE,
} from './build-task.ts';
import { bundle } from './bundle.ts';

const LOOK_INTERVAL_MS = 20;

// The bundler's memory is outside the heap, so no flag of V8 limits it.
setInterval(() => {
  if (process.memoryUsage.rss() > BUILD_MEMORY_MB_MAX * 2 ** 20) {
    try {
      writeSync(process.stderr.fd, MEMORY_LIMIT_NOTICE);
    } finally {
      process.kill(process.pid, 'SIGKILL');
    }
  }
  // The server ends a slow build, unless it has been killed itself.
  if (performance.now() > 2 * BUILD_MS_MAX) process.kill(process.pid, 'SIGKILL');
}, LOOK_INTERVAL_MS);

const tasks: readonly BuildTask[] = JSON.parse(await text(process.stdin));
const built = [];
for (const task of tasks) built.push(await bundle(task));
process.stdout.write(JSON.stringify(built), () => process.exit(0));
