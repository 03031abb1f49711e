/**
 * A worker process as the watchdog's tests need it: `watched-process-main.ts <growthMb> <graceMs> <timeoutMs>
 * <source>` runs one call of the source and prints its outcome. Without a source it only stays alive.
 *
 * A get of the key `cpuMs` returns the thread's CPU time. Any other request parks the thread, as V8 does
 * after a fatal out-of-memory error. A real one cannot be provoked reliably, because it depends on the
 * timing of garbage collection.
 */
import { writeSync } from 'node:fs';
import { analyzeFunction } from '../analyze-function.ts';
import { createIsolateHost } from '../isolate-host.ts';
import { startWatchdog } from '../start-watchdog.ts';

const [growthMb, graceMs, timeoutMs, source] = process.argv.slice(2);
const watchdog = startWatchdog({
  reportFd: 3,
  growthMb: Number(growthMb),
  graceMs: Number(graceMs),
});
await watchdog.started;
writeSync(1, 'ready\n');
if (source === undefined) setInterval(() => {}, 1_000);
else {
  const host = createIsolateHost({ watch: watchdog.watch });
  const analyzed = analyzeFunction({
    name: 'f',
    source,
    version: 1,
    timeoutMs: Number(timeoutMs),
    memoryMb: 32,
  });
  if (!analyzed.ok) throw new Error(analyzed.failure.detail);
  host.start(
    { id: 'invocation-7/f', definition: analyzed.value, arguments: [] },
    {
      request: (request, reply) => {
        if (request.type === 'get' && request.keys[0] === 'cpuMs') {
          reply({ status: 'values', values: [String(process.threadCpuUsage().user / 1_000)] });
        } else Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0);
      },
      log: () => {},
      finished: (outcome) => {
        writeSync(1, JSON.stringify(outcome));
        host.close();
        void watchdog.close();
      },
    },
  );
}
