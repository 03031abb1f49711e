/**
 * Runs the Python scripts of this folder. Each reads JSON from its standard input, and prints JSON.
 */
import { readFile } from 'node:fs/promises';
import { fail, type Result, succeed } from '@stormglass/core';
import { type ProgramEnd, runProgram } from '../processes/run-program.ts';

const SCRIPT_MS_MAX = 60_000;

/** Why a program failed, as a clause. */
export function causeOf(end: ProgramEnd): string {
  if (end.status === 'time-limit') return 'it took too long';
  if (end.status === 'not-started')
    return end.reason === 'ENOENT' ? 'it was not found' : end.reason;
  const lines = end.errors.trim().split('\n');
  const said = lines.findLast((line) => line.startsWith('ERROR: ')) ?? lines.at(-1);
  return said?.replace(/^ERROR: |\.$/gu, '') || `it ended with code ${end.code}`;
}

/**
 * Fails as `unavailable`, with only the cause as its detail.
 * @param commandOf makes the command line from the interpreter's arguments
 */
export async function runScript<Answer>(
  name: 'describe' | 'check_syntax' | 'check_imports' | 'choose_packages' | 'unpack_wheels',
  commandOf: (args: readonly string[]) => readonly string[],
  input: unknown,
  timeLimitMs = SCRIPT_MS_MAX,
): Promise<Result<Answer>> {
  // As text, so that a jail needs no access to this folder.
  const script = await readFile(new URL(`${name}.py`, import.meta.url), 'utf8');
  const end = await runProgram(commandOf(['-I', '-c', script]), {
    input: JSON.stringify(input),
    environment: process.env,
    folder: '/',
    timeLimitMs,
  });
  // A wrapper or a `sitecustomize` may print before the script does.
  const last = end.status === 'ended' && end.code === 0 ? end.output.trim().split('\n').at(-1) : '';
  if (last?.startsWith('{') !== true) return fail({ type: 'unavailable', detail: causeOf(end) });
  const answer: Answer = JSON.parse(last);
  return succeed(answer);
}
