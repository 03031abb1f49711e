import { spawn } from 'node:child_process';
import { createInterface } from 'node:readline';
import { Readable } from 'node:stream';
import { text } from 'node:stream/consumers';
import { fileURLToPath } from 'node:url';
import { threadReport, type ThreadReport } from '@stormglass/runtime';
import { describe, expect, test } from 'vitest';

const main = fileURLToPath(new URL('testkit/watched-process-main.ts', import.meta.url));
const nodeArguments = ['--no-node-snapshot', '--disable-warning=ExperimentalWarning', main];

interface Options {
  readonly timeoutMs: number;
  readonly growthMb: number;
  readonly graceMs: number;
  /** The test ends the process once so many reports have named a call. */
  readonly namingsMax: number;
}

interface End {
  readonly signal: string | null;
  readonly output: string;
  readonly report: unknown;
  readonly thread: readonly ThreadReport[];
}

/** Runs one call in a process of its own until that process ends. */
async function runWatched(source: string, options: Partial<Options> = {}): Promise<End> {
  const { timeoutMs = 120_000, growthMb = 512, graceMs = 100, namingsMax } = options;
  const limits = [growthMb, graceMs, timeoutMs].map(String);
  const child = spawn(process.execPath, [...nodeArguments, ...limits, source], {
    stdio: ['ignore', 'pipe', 'inherit', 'pipe'],
  });
  const reports = child.stdio[3];
  if (!(reports instanceof Readable) || child.stdout === null) throw new Error('a pipe is missing');
  const ended = new Promise<string | null>((resolve) => {
    child.on('close', (_code, signal) => {
      resolve(signal);
    });
  });
  const thread: ThreadReport[] = [];
  let report: unknown;
  createInterface({ input: reports }).on('line', (line) => {
    const { data } = threadReport.safeParse(JSON.parse(line));
    if (data === undefined) report ??= JSON.parse(line);
    else thread.push(data);
    if (thread.filter(({ computing }) => computing).length === namingsMax) child.kill('SIGKILL');
  });
  const [output, signal] = await Promise.all([text(child.stdout), ended]);
  return { signal, output: output.replace('ready\n', ''), report, thread };
}

// One after the other: side by side, the processes would starve each other and the next test file.
describe('the watchdog', () => {
  test('leaves a well-behaved call alone', async () => {
    expect(await runWatched('export default () => 1')).toMatchObject({
      signal: null,
      output: '{"status":"returned","value":"1"}',
      report: undefined,
    });
  });

  test('leaves a loop alone that V8 ends itself', async () => {
    const limits = { timeoutMs: 400, graceMs: 10_000 };
    const end = await runWatched('export default () => { for (;;); }', limits);
    expect(end).toMatchObject({ signal: null, report: undefined });
    expect(JSON.parse(end.output)).toMatchObject({ failure: { type: 'timeout' } });
  });

  test('a call that computes is named immediately, and again as long as it does', async () => {
    const { thread } = await runWatched('export default () => { for (;;); }', { namingsMax: 2 });
    const reported = thread.flatMap(({ computing }) => computing ?? []);
    expect(reported.length).toBeGreaterThan(1);
    expect(reported[0]).toMatchObject({ call: 'invocation-7/f', function: 'f' });
    expect(reported[0]!.forMs).toBeLessThan(reported.at(-1)!.forMs);
  });

  test('a call that computes in short entries is named too', async () => {
    const polls = `export default async (cloud) => {
      for (const end = (await cloud.get('cpuMs')) + 20000; (await cloud.get('cpuMs')) < end; );
    }`;
    const { thread } = await runWatched(polls, { namingsMax: 1 });
    expect(thread.flatMap(({ computing }) => computing?.call ?? [])).toContain('invocation-7/f');
  });

  test('a built-in that V8 does not interrupt ends the process, and the call is named', async () => {
    const power = 'export default () => { 7n ** 40000000n }';
    expect(await runWatched(power, { timeoutMs: 400 })).toMatchObject({
      signal: 'SIGKILL',
      output: '',
      report: {
        failedCall: 'invocation-7/f',
        type: 'timeout',
        detail: 'The function was inside one long operation that V8 does not interrupt.',
      },
    });
  });

  test('a shortage of memory is reported as one, whether V8 survives it or not', async () => {
    const bomb =
      'export default () => { const m = new Map(); for (let i = 0; ; i++) m.set(i, {}) }';
    const { signal, output, report } = await runWatched(bomb);
    const failure: unknown = signal === 'SIGKILL' ? report : JSON.parse(output).failure;
    expect(failure).toMatchObject({ type: 'memory-limit' });
  });

  test('a thread that V8 has parked is reported as out of memory', async () => {
    const asks = 'export default (cloud) => cloud.get("k")';
    const { signal, report } = await runWatched(asks);
    expect(signal).toBe('SIGKILL');
    expect(report).toMatchObject({ failedCall: 'invocation-7/f', type: 'memory-limit' });
  });

  test('memory of the process that no isolate accounts for', async () => {
    const bomb = 'export default () => new Array(2 ** 25).fill(1.5).length';
    const { signal, report } = await runWatched(bomb, { growthMb: 120 });
    expect(signal).toBe('SIGKILL');
    expect(report).toMatchObject({ failedCall: 'invocation-7/f', type: 'memory-limit' });
  });

  test('the process ends when its parent dies', async () => {
    const parent = spawn(
      'sh',
      ['-c', '"$0" "$@" & read line', process.execPath, ...nodeArguments, '512', '100', '0'],
      {
        stdio: ['pipe', 'pipe', 'inherit'],
      },
    );
    // The grandchild holds the pipe open for as long as it lives.
    const closed = new Promise<void>((resolve) => {
      parent.stdout.on('close', resolve);
    });
    await new Promise((resolve) => {
      parent.stdout.once('data', resolve);
    });
    expect(parent.kill('SIGKILL')).toBe(true);
    await closed;
  });
});
