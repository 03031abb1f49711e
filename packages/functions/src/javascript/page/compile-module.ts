/**
 * Turns an ES module into a script that can be evaluated many times, each time with fresh state and its
 * own globals. `import()` could do neither. Only the `export` keywords change, so errors keep their place.
 */
import { type Result, succeed } from '@stormglass/core';
import type { Program } from 'acorn';
import { exportedByDefault, findDefaultExport } from '../source/default-export.ts';
import { parseModule } from '../source/parse-module.ts';
import { createMemo } from './create-memo.ts';

export type UserFunction = (...values: readonly unknown[]) => unknown;

/** Runs the module's top level and returns its default export. */
type Evaluate = (globals: object) => UserFunction;

/** Short enough that its declaration fits in the place of `export default`. */
const DEFAULT_NAME = '$default';
const EXPORT_DEFAULT = /^export(?:\s|\/\*.*?\*\/|\/\/[^\n]*)+default/su;

const blank = (text: string): string => text.replaceAll(/[^\n]/gu, ' ');

function toScript(source: string, program: Program): string {
  const exported = exportedByDefault(program);
  let name = exported !== undefined && 'name' in exported ? exported.name : DEFAULT_NAME;
  let script = '';
  let copiedEnd = 0;
  for (const item of program.body) {
    let text = source.slice(item.start, item.end);
    if (item.type === 'ExportNamedDeclaration') {
      text = item.declaration ? text.replace('export', ';     ') : `;${blank(text.slice(1))}`;
    } else if (item.type === 'ExportDefaultDeclaration') {
      const id = item.declaration.type === 'FunctionDeclaration' ? item.declaration.id : undefined;
      name = id?.name ?? DEFAULT_NAME;
      const head = id ? ';' : `;let ${DEFAULT_NAME}=`;
      text = `${text.replace(EXPORT_DEFAULT, (words) => head + blank(words).slice(head.length))};`;
    }
    script += source.slice(copiedEnd, item.start) + text;
    copiedEnd = item.end;
  }
  return `${script}\n;${name}`;
}

/** A direct `eval` inherits the scope and the strict mode, and the engine caches its compiled code. */
const EVALUATOR =
  'with (arguments[0]) return function () { "use strict"; return eval(arguments[0]); };';

const memo = createMemo<Result<Evaluate>>();

/** Fails with `syntax-error` or `unsupported-signature`. */
export function compileModule(javascript: string, fileName: string): Result<Evaluate> {
  return memo(`${fileName}\n${javascript}`, () => {
    const program = parseModule(javascript);
    if (!program.ok) return program;
    const exported = findDefaultExport(program.value);
    if (!exported.ok) return exported;
    const script = `${toScript(javascript, program.value)}\n//# sourceURL=${fileName}`;
    // oxlint-disable-next-line typescript/no-implied-eval -- running user code is the purpose
    const evaluator = new Function(EVALUATOR);
    return succeed<Evaluate>((globals) => Reflect.apply(evaluator, undefined, [globals])(script));
  });
}
