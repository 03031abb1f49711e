/**
 * Runs a program to its end, within a time limit, and collects what it prints.
 */
import { spawn } from 'node:child_process';
import type { Readable } from 'node:stream';
import { text } from 'node:stream/consumers';
import { lineSplitter } from '@stormglass/core';
import { withoutOwnFiles } from './child-descriptors.ts';

const STANDARD_STREAMS = 3;

export interface ProgramOptions {
  /** Written to its standard input, which is then closed. */
  readonly input?: string | Readable;
  /** Gets each whole line of the output, which is then not collected. Each restarts the time limit. */
  readonly onLine?: (line: string) => void;
  readonly environment: NodeJS.ProcessEnv;
  readonly folder: string;
  readonly timeLimitMs: number;
}

export type ProgramEnd =
  /** `code` is `null` after a signal. */
  | {
      readonly status: 'ended';
      readonly code: number | null;
      readonly signal?: string;
      readonly output: string;
      readonly errors: string;
    }
  | { readonly status: 'time-limit' }
  /** `reason` is a code such as `ENOENT`. */
  | { readonly status: 'not-started'; readonly reason: string };

const notStarted = (error: unknown): ProgramEnd => ({
  status: 'not-started',
  reason: error instanceof Error && 'code' in error ? String(error.code) : String(error),
});

async function readLines(stream: Readable, onLine: (line: string) => void): Promise<string> {
  const linesOf = lineSplitter();
  for await (const piece of stream.setEncoding('utf8'))
    for (const line of linesOf(piece)) onLine(line);
  return '';
}

async function run(
  [command = '', ...rest]: readonly string[],
  { input, onLine, environment, folder, timeLimitMs }: ProgramOptions,
): Promise<ProgramEnd> {
  const child = withoutOwnFiles(STANDARD_STREAMS, (stdio) =>
    spawn(command, rest, { env: environment, cwd: folder, stdio }),
  );
  const ended = Promise.withResolvers<ProgramEnd>();
  child.on('error', (error) => ended.resolve(notStarted(error)));
  const { stdin, stdout, stderr } = child;
  if (child.pid === undefined || !stdin || !stdout || !stderr) return ended.promise;
  const kill = (): void => void child.kill('SIGKILL');
  const timer = setTimeout(() => {
    kill();
    ended.resolve({ status: 'time-limit' });
  }, timeLimitMs);
  process.once('exit', kill);
  // A program that ends without reading its input says so with its exit code.
  stdin.on('error', () => undefined);
  if (typeof input === 'object') input.pipe(stdin);
  else stdin.end(input);
  const read =
    onLine === undefined
      ? text(stdout)
      : readLines(stdout, (line) => {
          timer.refresh();
          onLine(line);
        });
  const printed = Promise.all([read, text(stderr)].map((reading) => reading.catch(() => '')));
  child.on('close', (code, signal) => {
    void printed.then(([output = '', errors = '']) =>
      ended.resolve({ status: 'ended', code, ...(signal !== null && { signal }), output, errors }),
    );
  });
  return ended.promise.finally(() => {
    clearTimeout(timer);
    process.off('exit', kill);
  });
}

/** Never rejects. The program gets none of this process's open files, and ends with this process. */
export const runProgram = (
  command: readonly string[],
  options: ProgramOptions,
): Promise<ProgramEnd> => run(command, options).catch(notStarted);
