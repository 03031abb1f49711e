/**
 * Calls one of our modules inside a production isolate, which has no files, processes or network. A saved
 * test may hold a stranger's code, and the Lab's engine runs that code in its own realm.
 */
import { fileURLToPath } from 'node:url';
import { assert, fail, type FunctionDefinition, type Result, succeed } from '@stormglass/core';
import { createIsolateHost } from '@stormglass/functions';
import type { Outcome } from '@stormglass/runtime';
import { build } from 'vite';

const TIMEOUT_MS = 600_000;
const MEMORY_MB = 512;
const SLICE_MS_DEFAULT = 10_000;
/** A busy machine gets a slice this many times as long, at most. */
const STRETCH_MAX = 16;
const ENTRY = fileURLToPath(new URL('isolate-entry.js', import.meta.url));

/**
 * The entry reports whose code runs, so that an endless loop can be named. It exchanges JSON as text,
 * because the host would turn `$bytes` objects into arrays.
 */
const entrySource = (module: URL, name: string): string => `
  import { watchUserCode } from '@stormglass/functions/page';
  import { ${name} as run } from ${JSON.stringify(fileURLToPath(module))};
  export default async (input, cloud) => {
    watchUserCode((code) => cloud.send(code.kind === 'rule' ? 'rule' : 'function ' + code.name, null));
    return JSON.stringify(await run(JSON.parse(input)));
  };`;

async function bundle(source: string): Promise<string> {
  const built = await build({
    configFile: false,
    logLevel: 'error',
    plugins: [
      {
        name: 'entry',
        resolveId: (id) => (id === ENTRY ? id : null),
        load: (id) => (id === ENTRY ? source : null),
      },
    ],
    build: {
      write: false,
      minify: false,
      target: 'esnext',
      lib: { entry: ENTRY, formats: ['es'] },
    },
  });
  const [result] = [built].flat();
  assert(result !== undefined && 'output' in result, 'a build without watching has an output');
  return result.output[0].code;
}

function threadCpuMs(): number {
  const { user, system } = process.threadCpuUsage();
  return (user + system) / 1_000;
}

/** `computedMs` is the CPU time since the last pause, and `running` says whose code ran last. */
async function callOnce(definition: FunctionDefinition, input: unknown, sliceMs: number) {
  const host = createIsolateHost();
  let running = 'simulator';
  let pausedAtMs = threadCpuMs();
  const outcome = await new Promise<Outcome>((finished) => {
    host.start(
      {
        id: definition.name,
        definition,
        arguments: [JSON.stringify(JSON.stringify(input))],
        sliceMs,
      },
      {
        request: (request, reply) => {
          if (request.type === 'send') running = request.to;
          if (request.type !== 'sleep') return reply({ status: 'done' });
          pausedAtMs = threadCpuMs();
          setImmediate(reply, { status: 'done' });
        },
        log: () => {},
        finished,
      },
    );
  });
  const computedMs = threadCpuMs() - pausedAtMs;
  host.close();
  return { outcome, running, computedMs };
}

/** A slice counts time on the clock. A call that was cut off before it had its CPU time runs again. */
async function callWithCpuTime(definition: FunctionDefinition, input: unknown, cpuMs: number) {
  for (let stretch = 1.25; ;) {
    const end = await callOnce(definition, input, Math.ceil(cpuMs * stretch));
    const isStarved = end.outcome.status === 'cut-off' && end.computedMs < cpuMs;
    if (!isStarved || stretch === STRETCH_MAX) return { ...end, isStarved };
    stretch = Math.min(STRETCH_MAX, (1.5 * stretch * cpuMs) / end.computedMs);
  }
}

/**
 * Calls the export `name` of `module`, which must not use Node's API. The input and the result travel as
 * JSON; the result is untrusted. `sliceMs` limits the CPU time between two pauses.
 */
export async function callInIsolate(
  module: URL,
  name: string,
  input: unknown,
  sliceMs = SLICE_MS_DEFAULT,
): Promise<Result<unknown>> {
  const source = entrySource(module, name);
  const definition: FunctionDefinition = {
    name: 'replay',
    version: 1,
    language: 'javascript',
    source,
    javascript: await bundle(source),
    parameters: [{ name: 'input', required: true }],
    cloudPosition: 1,
    timeoutMs: TIMEOUT_MS,
    memoryMb: MEMORY_MB,
  };
  const { outcome, running, isStarved } = await callWithCpuTime(definition, input, sliceMs);
  if (isStarved)
    return fail({ type: 'overloaded', detail: `This machine is too busy to run the ${running}.` });
  if (outcome.status === 'returned')
    return succeed(JSON.parse(JSON.parse(outcome.value ?? '"null"')));
  if (outcome.status === 'failed') {
    const detail = outcome.failure.detail.replace('function replay', running);
    return fail({ type: outcome.failure.type, detail });
  }
  const detail = `The ${running} computed for ${sliceMs / 1_000} s without a pause and was stopped.`;
  return fail({ type: 'timeout', detail: `${detail} Look for an endless loop.` });
}
