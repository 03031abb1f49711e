/**
 * The program behind `stormglass races`. The command line has read the folder: it passes its request on
 * standard input, and takes the answer from standard output, both as JSON. The arguments are the bundle of
 * the Lab's engine, and the folder for npm packages.
 */
import { readFileSync } from 'node:fs';
import { text } from 'node:stream/consumers';
import { bundleBody } from '@stormglass/contract';
import { printable } from '@stormglass/core';
import { answerRaces, type RaceRequest } from '@stormglass/lab/answer-races';
import { migrateBundle } from '@stormglass/migrations';
import { functionBuilderOf } from './build-function.ts';

const [labFile = '', folder = ''] = process.argv.slice(2);

/** The command line clears the line, even after Ctrl-C. */
function onProgress(progress: string): void {
  const { isTTY, columns } = process.stderr;
  // A terminal of unknown size has no columns.
  if (isTTY) process.stderr.write(`\r\u001B[K${printable(progress).slice(0, (columns || 80) - 1)}`);
}

async function answer(request: RaceRequest) {
  const bundle = bundleBody.safeParse(migrateBundle(request.bundle));
  if (!bundle.success) {
    const { schemaProblem } = await import('../../http/problem-document.ts');
    return { problem: schemaProblem(bundle.error, request.bundle, 'body') };
  }
  const build = functionBuilderOf({
    folder,
    isOffline: process.env['PACKAGES'] === 'offline',
    isJailRequired: process.env['JAIL'] === 'required',
  });
  const lab = readFileSync(labFile, 'utf8');
  return answerRaces(request, bundle.data, { lab, build, nowMs: Date.now(), onProgress });
}

const answered = await answer(JSON.parse(await text(process.stdin)));
process.stdout.write(JSON.stringify(answered), () => process.exit(0));
