/**
 * Prints the figures of one call of each load as JSON. With `--update` it writes them to `budgets.json`, and
 * shows them beside the number of JavaScript calls. That number does not predict CPU time, so it has no
 * budget. It comes from V8's precise coverage, without Node's own code, isolates and other threads.
 */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import type { Profiler } from 'node:inspector';
import { Session } from 'node:inspector/promises';
import { enableCompileCache } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { BUDGETS_FILE, type Counts, type Figures, textOfCounts } from './counts.ts';
import { type Load, LOADS, SETUP } from './loads.ts';
import { stopTime } from './stopped-time.ts';

const CALLS = 20;
/** More turns of the event loop than any chain of messages takes. */
const TURNS_TO_REST = 30;
/** Until then the worker and the server hold events back. */
const LOG_DELAY_MS = 6;
/** Lets storage tell the cache which versions are stable. */
const WARM_UP_MS = 500;
const ROOT = new URL('../../../../../', import.meta.url).href;
/** The meter, its client, and the spinning, which depends on the number of cores. */
const NOT_COUNTED = /\/testkit\/|\/light-my-request\/|\/busy-wait\.ts$/u;

// Not every machine has this addon, and it would hide calls.
process.env['MSGPACKR_NATIVE_ACCELERATION_DISABLED'] = 'true';
enableCompileCache(fileURLToPath(new URL('.cache/compiled', ROOT)));
const advance = stopTime();
const inspector = new Session();
const folder = mkdtempSync(join(tmpdir(), 'stormglass-counts-'));
process.once('exit', () => rmSync(folder, { recursive: true, force: true }));
const { startLinkedServer } = await import('./linked-server.ts');
const server = await startLinkedServer(folder);

async function ask(method: 'GET' | 'PUT' | 'POST', path: string, body?: object, expected = '') {
  const answer = await server.send(method, `/api/v1/${path}`, body);
  if (answer.statusCode >= 300 || !answer.body.includes(expected))
    throw new Error(`${path}: ${answer.body}`);
}

/** Returns when nothing is in progress, also on the history's thread. */
async function rest(durationMs: number): Promise<void> {
  for (const stepMs of [durationMs, 0]) {
    for (let turn = 0; turn < TURNS_TO_REST; turn += 1) await nextTurn();
    advance(stepMs);
  }
  await ask('GET', 'invocations?limit=1');
}

async function run({ target, body, expected, together = 1 }: Load): Promise<void> {
  for (let call = 0; call < CALLS; call += 1) {
    const invoke = () => ask('POST', `${target}/invocations`, body, expected);
    await Promise.all(Array.from({ length: together }, invoke));
    for (let turn = 0; turn < TURNS_TO_REST; turn += 1) await nextTurn();
  }
  await rest(LOG_DELAY_MS);
}

const callsIn = (scripts: readonly Profiler.ScriptCoverage[]): number =>
  scripts
    .filter(({ url }) => url.startsWith('file:') && !NOT_COUNTED.test(url))
    .flatMap(({ functions }) => functions)
    // Rounding down leaves out what happens once for all calls.
    .reduce((sum, { ranges }) => sum + Math.floor((ranges[0]?.count ?? 0) / CALLS + 0.1), 0);

async function count(load: Load): Promise<Figures & { readonly calls: number }> {
  await run(load);
  for (let ms = 0; ms < WARM_UP_MS; ms += 100) await rest(100);
  await inspector.post('Profiler.takePreciseCoverage');
  const before = server.totals();
  await run(load);
  const after = server.totals();
  const calls = callsIn((await inspector.post('Profiler.takePreciseCoverage')).result);
  const perCall = (figure: keyof typeof after): number =>
    Math.round((after[figure] - before[figure]) / CALLS);
  return {
    calls,
    messages: perCall('messages'),
    logEntries: perCall('logEntries'),
    bytes: perCall('bytes'),
  };
}

for (const [path, body] of SETUP) await ask('PUT', path, body);
inspector.connect();
await inspector.post('Profiler.enable');
await inspector.post('Profiler.startPreciseCoverage', { callCount: true, detailed: false });
const counts: Counts = {};
for (const [name, load] of Object.entries(LOADS)) counts[name] = await count(load);
const isUpdate = process.argv.includes('--update');
if (isUpdate) {
  writeFileSync(BUDGETS_FILE, textOfCounts(counts));
  console.table(counts);
}
process.stdout.write(isUpdate ? '' : textOfCounts(counts), () => process.exit(0));
