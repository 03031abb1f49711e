/**
 * Prints the steps of one call of each load as JSON, or with `--update` writes them to `budgets.json`.
 * Calls come from V8's precise coverage, without Node's own code, isolates and other threads.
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

/** Returns when nothing is under way, also on the history's thread. */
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

/** A library has one name for all its functions, and a file has one for its anonymous ones. */
function nameOf(url: string, functionName: string): string {
  const library = /.*\/node_modules\/((?:@[^/]+\/)?[^/]+)/u.exec(url)?.[1];
  const file = url.slice(ROOT.length).replace(/^\w+\/(\w+)\/src\/(?:.*\/)?/u, '$1/');
  return library ?? `${file} ${functionName}`.trim();
}

function callsByFunction(scripts: readonly Profiler.ScriptCoverage[]): Map<string, number> {
  const calls = new Map<string, number>();
  for (const { url, functions } of scripts) {
    if (!url.startsWith('file:') || NOT_COUNTED.test(url)) continue;
    for (const { functionName, ranges } of functions) {
      // Rounding down leaves out what happens once for all calls.
      const times = Math.floor((ranges[0]?.count ?? 0) / CALLS + 0.1);
      const name = nameOf(url, functionName);
      if (times > 0) calls.set(name, (calls.get(name) ?? 0) + times);
    }
  }
  return calls;
}

async function count(load: Load): Promise<[Figures, Map<string, number>]> {
  await run(load);
  for (let ms = 0; ms < WARM_UP_MS; ms += 100) await rest(100);
  await inspector.post('Profiler.takePreciseCoverage');
  const before = server.totals();
  await run(load);
  const after = server.totals();
  const calls = callsByFunction((await inspector.post('Profiler.takePreciseCoverage')).result);
  const perCall = (figure: keyof typeof after): number =>
    Math.round((after[figure] - before[figure]) / CALLS);
  const figures = {
    calls: calls.values().reduce((sum, one) => sum + one, 0),
    messages: perCall('messages'),
    logEntries: perCall('logEntries'),
    bytes: perCall('bytes'),
  };
  return [figures, calls];
}

for (const [path, body] of SETUP) await ask('PUT', path, body);
inspector.connect();
await inspector.post('Profiler.enable');
await inspector.post('Profiler.startPreciseCoverage', { callCount: true, detailed: false });
const counts: Counts = { loads: {}, functions: {} };
for (const [column, [name, load]] of Object.entries(LOADS).entries()) {
  const [figures, calls] = await count(load);
  counts.loads[name] = figures;
  for (const [called, times] of calls)
    (counts.functions[called] ??= Object.keys(LOADS).map(() => 0))[column] = times;
}
const isUpdate = process.argv.includes('--update');
if (isUpdate) {
  writeFileSync(BUDGETS_FILE, textOfCounts(counts));
  console.table(counts.loads);
}
process.stdout.write(isUpdate ? '' : textOfCounts(counts), () => process.exit(0));
