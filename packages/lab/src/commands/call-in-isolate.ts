/**
 * Calls the Lab's engine inside a production isolate, which has no files, processes or network. A saved
 * test may hold a stranger's code, and the engine runs that code in its own realm.
 */
import { fail, type FunctionDefinition, type Result, succeed } from '@stormglass/core';
import { createIsolateHost } from '@stormglass/functions';
import type { Outcome } from '@stormglass/runtime';
import type { LabCall, LabProgress } from './isolated/isolated-lab.ts';

const TIMEOUT_MS_DEFAULT = 600_000;
const MEMORY_MB = 512;
const LAB_SLICE_MS = 10_000;
/** A busy machine gets a slice this many times as long, at most. */
const STRETCH_MAX = 16;
/** No user's function can have this name, so no stack confuses the two. */
const NAME = 'stormglass.lab';

interface IsolateOptions {
  /** Limits the CPU time between two pauses. */
  readonly sliceMs?: number;
  readonly timeoutMs?: number;
  readonly onProgress?: (text: string) => void;
}

interface Call extends Pick<IsolateOptions, 'onProgress'> {
  readonly definition: FunctionDefinition;
  readonly input: string;
}

function threadCpuMs(): number {
  const { user, system } = process.threadCpuUsage();
  return (user + system) / 1_000;
}

/** `computedMs` is the CPU time since the last pause, and `running` says whose code ran last. */
async function callOnce({ definition, input, onProgress }: Call, sliceMs: number) {
  const host = createIsolateHost();
  let running = 'simulator';
  const onLabProgress = (to: string, text: string): void => {
    if (to === ('running' satisfies LabProgress)) running = text;
    else onProgress?.(text);
  };
  let pausedAtMs = threadCpuMs();
  const outcome = await new Promise<Outcome>((finished) => {
    host.start(
      {
        id: definition.name,
        definition,
        arguments: [JSON.stringify(input)],
        sliceMs,
      },
      {
        request: (request, reply) => {
          if (request.type === 'send')
            onLabProgress(request.to, String(JSON.parse(request.message)));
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
async function callWithCpuTime(call: Call, cpuMs: number) {
  for (let stretch = 1.25; ;) {
    const end = await callOnce(call, Math.ceil(cpuMs * stretch));
    const isStarved = end.outcome.status === 'cut-off' && end.computedMs < cpuMs;
    if (!isStarved || stretch === STRETCH_MAX) return { ...end, isStarved };
    stretch = Math.min(STRETCH_MAX, (1.5 * stretch * cpuMs) / end.computedMs);
  }
}

/** An isolate has only the web globals that its code names, so this comment names those of users' code. */
const wordsOf = (json: string): string =>
  `// ${[...new Set(json.replaceAll(/\\./gu, ' ').match(/\w+/gu))].join(' ')}`;

/**
 * The result travels as JSON, and users' code could have made it up.
 * @param lab the bundle of isolated-lab.ts
 */
export async function callInIsolate<Value = unknown>(
  lab: string,
  call: LabCall,
  { sliceMs = LAB_SLICE_MS, timeoutMs = TIMEOUT_MS_DEFAULT, ...options }: IsolateOptions = {},
): Promise<Result<Value>> {
  const input = JSON.stringify(call);
  const definition: FunctionDefinition = {
    name: NAME,
    version: 1,
    language: 'javascript',
    source: '',
    javascript: `${lab}\n${wordsOf(input)}`,
    parameters: [{ name: 'input', required: true }],
    cloudPosition: 1,
    timeoutMs,
    memoryMb: MEMORY_MB,
  };
  const { outcome, running, isStarved } = await callWithCpuTime(
    { ...options, definition, input },
    sliceMs,
  );
  if (isStarved)
    return fail({ type: 'overloaded', detail: `This machine is too busy to run the ${running}.` });
  if (outcome.status === 'returned')
    return succeed(JSON.parse(JSON.parse(outcome.value ?? '"null"')));
  if (outcome.status === 'failed') {
    const detail = outcome.failure.detail.replace(`function ${NAME}`, running);
    return fail({ type: outcome.failure.type, detail });
  }
  const detail = `The ${running} computed for ${sliceMs / 1_000} s without a pause and was stopped.`;
  return fail({ type: 'timeout', detail: `${detail} Look for an endless loop.` });
}
