/**
 * Source analysis with Node's type stripper. A separate entry of the package, so that it loads no isolates.
 * TypeScript that needs generated code (enum, namespace, parameter property) is a syntax error.
 */
import { stripTypeScriptTypes } from 'node:module';
import {
  fail,
  type Failure,
  type FunctionDefinition,
  type Result,
  succeed,
} from '@stormglass/core';
import { analyzeSource, type FunctionSource } from '../source/analyze-source.ts';

/** How wide Node prints a tab in the excerpt of an error. */
const TAB_WIDTH = 4;

/**
 * Node reports an error's position only in the stack: `:<line>`, a source excerpt with expanded tabs,
 * and carets under the offending code.
 */
function placeIn(stack: string, source: string): Pick<Failure, 'line' | 'column'> {
  const printed = stack.split('\n');
  const line = Number(/:(\d+)$/u.exec(printed[0] ?? '')?.[1]);
  if (Number.isNaN(line)) return {};
  const text = source.split('\n')[line - 1] ?? '';
  const carets = printed.find((row) => /^ *\^+$/u.test(row));
  // An error that spans several lines has no carets.
  if (carets === undefined) return { line, column: text.search(/\S/u) + 1 };
  let column = 0;
  for (let width = carets.indexOf('^'); width > 0; column += 1) {
    width -= text[column] === '\t' ? TAB_WIDTH : 1;
  }
  return { line, column: column + 1 };
}

function sentence(code: string, message: string): string {
  const [first = ''] = message.split('\n');
  if (code !== 'ERR_UNSUPPORTED_TYPESCRIPT_SYNTAX') return `${first}.`;
  const what = first.replace(/ is not supported in strip-only mode$/u, '');
  if (what === first) return first;
  return `${what} is not supported: types are only erased here, and this needs code. Write it in plain JavaScript.`;
}

const codeOf = (error: Error): string =>
  'code' in error && typeof error.code === 'string' ? error.code : '';

/**
 * Fails with `syntax-error`. Throws for a source that is nested too deeply; that breaks the stripper, a
 * WebAssembly module, for the rest of its thread.
 */
function stripTypes(source: string): Result<string> {
  try {
    return succeed(stripTypeScriptTypes(source, { mode: 'strip' }));
  } catch (error) {
    if (!(error instanceof Error) || !codeOf(error).includes('TYPESCRIPT')) throw error;
    const detail = sentence(codeOf(error), error.message);
    return fail({ type: 'syntax-error', detail, ...placeIn(error.stack ?? '', source) });
  }
}

export type { FunctionSource };

/** Fails like {@link analyzeSource} and throws like {@link stripTypes}. */
export const analyzeFunction = (input: FunctionSource): Result<FunctionDefinition> =>
  analyzeSource(input, stripTypes);
