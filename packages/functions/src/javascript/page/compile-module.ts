/**
 * Turns a module into a script that can be evaluated many times, each time with fresh state and its
 * own globals. `import()` could do neither. Only the `export` keywords change, so errors keep their place.
 */
import { fail, type FunctionDefinition, type Result, succeed } from '@stormglass/core';
import type { Program } from 'acorn';
import { mark } from '../bridge/lines.ts';
import { entryOf, globalsOf } from '../bridge/module-forms.ts';
import { ARTIFACT_FILE } from '../calls/author-places.ts';
import { codeOf, formSettingsOf, SCRIPT_PARAMETERS } from '../calls/form-settings.ts';
import { fileNameOf } from '../calls/thrown-error.ts';
import { MARKER, markedCodeOf } from '../source/marked-code.ts';
import { ModuleExports } from '../source/module-exports.ts';
import { isFunctionNode, nodesOf, parseModule, placeOf } from '../source/parse-module.ts';
import { blank, type SourceModule } from '../source/source-module.ts';
import { refuseImports } from '../source/unbuilt-imports.ts';
import { createMemo } from './create-memo.ts';

type UserFunction = (...values: readonly unknown[]) => unknown;
/** The function, and the position of its parameter `cloud`. */
export type LoadedFunction = ReturnType<typeof entryOf>;

/** Runs a module's top level and returns its export. A script is returned as a function instead. */
type Evaluate = (globals: object) => UserFunction;

/** Short enough that its declaration fits in the place of `export default`. */
const DEFAULT_NAME = '$default';
const EXPORT_DEFAULT = /^export(?:\s|\/\*.*?\*\/|\/\/[^\n]*)+default/su;

function toScript(module: SourceModule, exportName: string): string {
  const { javascript: source, program } = module;
  const exported = new ModuleExports().of(module).get(exportName)?.node;
  let name = exported?.type === 'Identifier' ? exported.name : DEFAULT_NAME;
  let script = '';
  let copiedEnd = 0;
  for (const item of program.body) {
    let text = source.slice(item.start, item.end);
    if (item.type === 'ExportNamedDeclaration') {
      text = item.declaration ? text.replace('export', ';     ') : `;${blank(text.slice(1))}`;
    } else if (item.type === 'ExportDefaultDeclaration') {
      const id = item.declaration.type === 'FunctionDeclaration' ? item.declaration.id : undefined;
      if (exportName === 'default') name = id?.name ?? DEFAULT_NAME;
      const head = id ? ';' : `;let ${DEFAULT_NAME}=`;
      text = `${text.replace(EXPORT_DEFAULT, (words) => head + blank(words).slice(head.length))};`;
    }
    script += source.slice(copiedEnd, item.start) + text;
    copiedEnd = item.end;
  }
  return `${script}\n;${name}`;
}

const asFunction = (script: string): string => `(function (${SCRIPT_PARAMETERS}) {${script}\n})`;

/** A direct `eval` inherits the scope and the mode, and the engine caches its compiled code. */
function evaluatorOf(script: string, fileName: string, mode: 'strict' | 'sloppy'): Evaluate {
  const directive = mode === 'strict' ? '"use strict";' : '';
  // oxlint-disable-next-line typescript/no-implied-eval -- running user code is the purpose
  const evaluator = new Function(
    `with (arguments[0]) return function () { ${directive} return eval(arguments[0]); };`,
  );
  const named = `${script}\n//# sourceURL=${fileName}`;
  return (globals) => Reflect.apply(evaluator, undefined, [globals])(named);
}

/** In sloppy mode an assignment can make a global, which would last from one play to the next. */
function evaluatorOfScript(javascript: string, program: Program, fileName: string): Evaluate {
  const assigned = [...nodesOf(program)].flatMap((node) =>
    /^(?:Assignment|ForIn|ForOf)/u.test(node.type) &&
    'left' in node &&
    node.left.type === 'Identifier'
      ? [node.left.name]
      : [],
  );
  const evaluate = evaluatorOf(asFunction(javascript), fileName, 'sloppy');
  return (globals) => {
    for (const name of assigned)
      if (!(name in globals || name in globalThis)) Reflect.set(globals, name, undefined);
    return evaluate(globals);
  };
}

function parse(javascript: string): Result<SourceModule> {
  const program = parseModule(javascript);
  if (!program.ok) return program;
  const module = { source: javascript, javascript, program: program.value, isTypeScript: false };
  const refused = refuseImports(module);
  return refused.ok ? succeed(module) : refused;
}

const memo = createMemo<Result<Evaluate>>();

function compile(definition: FunctionDefinition, javascript: string): Result<Evaluate> {
  const { artifact, entry } = definition;
  if (artifact !== undefined)
    return succeed(evaluatorOf(asFunction(javascript), ARTIFACT_FILE, 'sloppy'));
  const fileName = fileNameOf(definition);
  return memo(`${fileName}\n${javascript}`, () => {
    const module = parse(javascript);
    if (!module.ok) return module;
    return succeed(
      entry?.isCommonJs
        ? evaluatorOfScript(javascript, module.value.program, fileName)
        : evaluatorOf(toScript(module.value, entry?.exportName ?? 'default'), fileName, 'strict'),
    );
  });
}

/**
 * Fails with `syntax-error` or `unsupported-module`.
 * @param tellsLines requests then have their lines, at the price of shifted columns in errors
 */
export function compileFunction(
  definition: FunctionDefinition,
  tellsLines = false,
): Result<(globals: object) => LoadedFunction> {
  const compiled = compile(
    definition,
    tellsLines ? markedCodeOf(definition).code : codeOf(definition),
  );
  if (!compiled.ok) return compiled;
  const settings = formSettingsOf(definition);
  return succeed((globals) => {
    Object.assign(globals, globalsOf(settings, Reflect.get(globals, 'globalThis')));
    if (tellsLines) Object.defineProperty(globals, MARKER, { value: mark, configurable: true });
    return entryOf(compiled.value(globals), settings);
  });
}

/** Fails like {@link compileFunction}, or with `unsupported-signature`. */
export function compileRule(javascript: string, fileName: string): Result<Evaluate> {
  return memo(`rule\n${javascript}`, () => {
    const module = parse(javascript);
    if (!module.ok) return module;
    const exports = new ModuleExports();
    const isModule = module.value.program.sourceType === 'module';
    const exported = isModule ? exports.of(module.value).get('default') : undefined;
    const node = exported && exports.follow(exported).node;
    if (isFunctionNode(node) && !node.generator)
      return succeed(evaluatorOf(toScript(module.value, 'default'), fileName, 'strict'));
    const detail = 'A rule has a function as its default export. Write `export default` before it.';
    return fail({ type: 'unsupported-signature', detail, ...(exported && placeOf(exported.node)) });
  });
}
