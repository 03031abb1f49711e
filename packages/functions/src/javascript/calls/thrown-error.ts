/**
 * Describes an error of user code, keeping only the stack frames of the author's own files.
 */
import type { Artifact, ThrownError } from '@stormglass/core';
import type { ThrownText } from '../bridge/thrown.ts';
import { filesOf, packageAtTopOf, withAuthorPlaces } from './author-places.ts';
import { explainMissing } from './missing-names.ts';

/** The file name under which a function is compiled, as its stack lines show it. */
export function fileNameOf(definition: {
  readonly name: string;
  readonly language: string;
}): string {
  return `${definition.name}.${definition.language === 'typescript' ? 'ts' : 'js'}`;
}

/** Needs no validation: the bridge wrote the JSON, and user code cannot change its shape. */
export function parseThrown(text: string): ThrownText {
  const thrown: ThrownText = JSON.parse(text);
  return thrown;
}

/** Builds the stack text, followed by the stacks of aggregated errors and of the cause. */
function stackOf(head: string, frames: readonly string[], inner: Partial<ThrownError>): string {
  const { cause, errors = [] } = inner;
  return [
    head,
    ...frames,
    ...errors.map((error, index) => `[${index}] ${error.stack}`),
    ...(cause === undefined ? [] : [`Caused by ${cause.stack}`]),
  ].join('\n');
}

/** `undefined` for a line that is no frame in one of these files. */
function placeOfFrame(frame: string, files: readonly string[]) {
  const [, before = '', line, column] = /^(.*):(\d+):(\d+)\)?$/u.exec(frame) ?? [];
  const file = files.find(
    (candidate) => before.endsWith(` ${candidate}`) || before.endsWith(`(${candidate}`),
  );
  return file === undefined ? undefined : { file, line: Number(line), column: Number(column) };
}

export function thrownError(raw: ThrownText, fileName: string, artifact?: Artifact): ThrownError {
  const files = [fileName, ...(artifact === undefined ? [] : filesOf(artifact))];
  const stack =
    artifact === undefined ? raw.stack : withAuthorPlaces(raw.stack, artifact, fileName);
  const frames = stack.split('\n').filter((line) => placeOfFrame(line, files) !== undefined);
  const { file = fileName, ...place } = placeOfFrame(frames[0] ?? '', files) ?? {};
  const name = raw.name === '' ? 'Error' : raw.name;
  const message = explainMissing(
    name,
    raw.message,
    () => artifact && packageAtTopOf(raw.stack, artifact),
  );
  const head = message === '' ? name : `${name}: ${message}`;
  const { code, cause, errors } = raw;
  const inner = {
    ...(cause === undefined ? {} : { cause: thrownError(cause, fileName, artifact) }),
    ...(errors === undefined
      ? {}
      : { errors: errors.map((error) => thrownError(error, fileName, artifact)) }),
  };
  return {
    name,
    message,
    stack: stackOf(code === undefined ? head : `${head} (${code})`, frames, inner),
    ...place,
    ...(file === fileName ? {} : { file }),
    ...(code === undefined ? {} : { code }),
    ...inner,
  };
}
