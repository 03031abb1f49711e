/**
 * The process that builds artifacts, one after the other, until its input ends.
 */
import { writeSync } from 'node:fs';
import { lineSplitter } from '@stormglass/core';
import {
  BUILD_MEMORY_MB_MAX,
  BUILD_MS_MAX,
  BUILD_WAIT_MS_MAX,
  type BuildAnswer,
  MEMORY_LIMIT_NOTICE,
  TIME_LIMIT_NOTICE,
} from './build-task.ts';
import { bundle } from './bundle.ts';
import { InstalledFiles } from './installed-files.ts';

const LOOK_INTERVAL_MS = 20;

function end(notice: string): void {
  try {
    writeSync(process.stderr.fd, notice);
  } finally {
    process.kill(process.pid, 'SIGKILL');
  }
}

const memoryMb = (): number => process.memoryUsage.rss() / 2 ** 20;

/** Ends the process if the build that begins now exceeds a limit. */
function watchLimits(): NodeJS.Timeout {
  const [startMs, startUsage] = [performance.now(), process.cpuUsage()];
  return setInterval(() => {
    // The bundler's memory is outside the heap, so no flag of V8 limits it.
    if (memoryMb() > BUILD_MEMORY_MB_MAX) end(MEMORY_LIMIT_NOTICE);
    const { user, system } = process.cpuUsage(startUsage);
    const elapsedMs = performance.now() - startMs;
    // Parallel threads use CPU time faster than the clock runs, which must not shorten the limit.
    if (Math.min(elapsedMs, (user + system) / 1_000) > BUILD_MS_MAX) end(TIME_LIMIT_NOTICE);
    // The server ends a starved build, unless it has been killed itself.
    if (elapsedMs > 2 * BUILD_WAIT_MS_MAX) end('');
  }, LOOK_INTERVAL_MS);
}

const files = new InstalledFiles();

async function runTask(line: string): Promise<void> {
  const watch = watchLimits();
  const built = await bundle(JSON.parse(line), files);
  clearInterval(watch);
  const answer: BuildAnswer = { built, hasRoom: memoryMb() < BUILD_MEMORY_MB_MAX / 2 };
  await new Promise((done) => process.stdout.write(`${JSON.stringify(answer)}\n`, done));
}

const linesOf = lineSplitter();
for await (const piece of process.stdin.setEncoding('utf8'))
  for (const line of linesOf(piece)) await runTask(line);
process.exit(0);
