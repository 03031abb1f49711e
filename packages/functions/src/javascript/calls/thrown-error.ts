/**
 * Describes an error of user code, keeping only the stack frames of the function's own source.
 */
import type { ThrownError } from '@stormglass/core';
import type { ThrownText } from '../bridge/thrown.ts';
import { explainMissing } from './missing-names.ts';

/** The file name under which a function is compiled, as its stack lines show it. */
export function fileNameOf(definition: {
  readonly name: string;
  readonly language: 'javascript' | 'typescript';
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

export function thrownError(raw: ThrownText, fileName: string): ThrownError {
  const place = new RegExp(`[\\s(]${fileName.replace('.', '\\.')}:(\\d+):(\\d+)\\)?$`, 'u');
  const frames = raw.stack.split('\n').filter((line) => place.test(line));
  const first = place.exec(frames[0] ?? '');
  const name = raw.name === '' ? 'Error' : raw.name;
  const message = explainMissing(name, raw.message);
  const head = message === '' ? name : `${name}: ${message}`;
  const { code, cause, errors } = raw;
  const inner = {
    ...(cause === undefined ? {} : { cause: thrownError(cause, fileName) }),
    ...(errors === undefined ? {} : { errors: errors.map((one) => thrownError(one, fileName)) }),
  };
  return {
    name,
    message,
    stack: stackOf(code === undefined ? head : `${head} (${code})`, frames, inner),
    ...(first === null ? {} : { line: Number(first[1]), column: Number(first[2]) }),
    ...(code === undefined ? {} : { code }),
    ...inner,
  };
}
