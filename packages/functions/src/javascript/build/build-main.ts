/**
 * The process that builds artifacts, one after the other.
 */
import { writeSync } from 'node:fs';
import { text } from 'node:stream/consumers';
import {
  BUILD_MEMORY_MB_MAX,
  BUILD_MS_MAX,
  BUILD_WAIT_MS_MAX,
  type BuildTask,
  MEMORY_LIMIT_NOTICE,
  TIME_LIMIT_NOTICE,
} from './build-task.ts';
import { bundle } from './bundle.ts';

const LOOK_INTERVAL_MS = 20;

function end(notice: string): void {
  try {
    writeSync(process.stderr.fd, notice);
  } finally {
    process.kill(process.pid, 'SIGKILL');
  }
}

setInterval(() => {
  // The bundler's memory is outside the heap, so no flag of V8 limits it.
  if (process.memoryUsage.rss() > BUILD_MEMORY_MB_MAX * 2 ** 20) end(MEMORY_LIMIT_NOTICE);
  const { user, system } = process.cpuUsage();
  // Threads that work side by side use CPU time faster than the clock runs, which must not shorten the limit.
  if (Math.min(performance.now(), (user + system) / 1_000) > BUILD_MS_MAX) end(TIME_LIMIT_NOTICE);
  // The server ends a starved build, unless it has been killed itself.
  if (performance.now() > 2 * BUILD_WAIT_MS_MAX) end('');
}, LOOK_INTERVAL_MS);

const tasks: readonly BuildTask[] = JSON.parse(await text(process.stdin));
const built = [];
for (const task of tasks) built.push(await bundle(task));
process.stdout.write(JSON.stringify(built), () => process.exit(0));
