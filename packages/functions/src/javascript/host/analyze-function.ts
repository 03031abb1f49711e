/**
 * Source analysis with Node's type stripper. A separate entry of the package, so that it loads no isolates.
 * TypeScript that needs generated code is a syntax error, but for the enums and parameter properties of a
 * project.
 */
// A named import would keep the test kit from loading on Node 20, which has no stripper.
import nodeModule from 'node:module';
import {
  fail,
  type Failure,
  type FunctionDefinition,
  type Result,
  succeed,
} from '@stormglass/core';
import { type NodeModule, nodeModuleOf } from '../calls/node-modules.ts';
import type { AdapterSettings } from '../source/found-entry.ts';
import { analyzeSource, type FunctionSource } from '../source/analyze-source.ts';
import { findAnyEntry } from '../source/platform-entry.ts';
import { refuseImports } from '../source/unbuilt-imports.ts';
import {
  type PlannedImport,
  type PlannedModule,
  type PlannedModules,
  planModules,
  checkImport,
} from './build-plan.ts';
import { NODE_EXPORTS } from './node-exports.ts';
import { findWarnings, UNCHECKED } from '../warnings/find-warnings.ts';
import { lowerFunction } from '../page/lower-text.ts';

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
    return succeed(nodeModule.stripTypeScriptTypes(source, { mode: 'strip' }));
  } catch (error) {
    if (!(error instanceof Error) || !codeOf(error).includes('TYPESCRIPT')) throw error;
    const detail = sentence(codeOf(error), error.message);
    return fail({ type: 'syntax-error', detail, ...placeIn(error.stack ?? '', source) });
  }
}

export type { AdapterSettings, FunctionSource, NodeModule, PlannedImport, PlannedModule };
export { NODE_EXPORTS, nodeModuleOf };

/** The author's text as a build needs it. */
export interface BuildPlan extends PlannedModules {
  /** Absent for `module.exports` itself. */
  readonly exportName: string | undefined;
  /** The source imports as an ES module, but exports as CommonJS. */
  readonly isMixed: boolean;
  readonly adapter?: AdapterSettings | undefined;
}

export interface PlannedFunction {
  /** Has the `files` that it imports, but neither `packages` nor an `artifact` yet. */
  readonly definition: FunctionDefinition;
  /** `undefined` if the source runs as it is. */
  readonly plan: BuildPlan | undefined;
}

/** For a source that is not built. Fails like {@link analyzeSource} and throws like {@link stripTypes}. */
export function analyzeFunction(input: FunctionSource): Result<FunctionDefinition> {
  const analysis = analyzeSource(input, stripTypes, refuseImports);
  return analysis.ok ? succeed(analysis.value.definition) : analysis;
}

/** As {@link analyzeFunction}, for a source that may import. */
export function planFunction(input: FunctionSource, strip = stripTypes): Result<PlannedFunction> {
  const lowered = lowerFunction(input);
  const isLowered = lowered.source !== input.source;
  const analysis = analyzeSource(lowered, strip, planModules, findAnyEntry);
  if (!analysis.ok) return analysis;
  const { entry, module, files: reached } = analysis.value;
  const { adapter } = entry;
  // A lowered source needs its project again, and only an artifact remembers that.
  const mustBuild = adapter !== undefined || isLowered;
  const planned = mustBuild ? planModules(module, reached, true) : succeed(analysis.value.imports);
  if (!planned.ok) return planned;
  const imports = planned.value;
  const warnings =
    input.isUnchecked === true
      ? UNCHECKED
      : findWarnings(analysis.value, {
          isBuilt: imports !== undefined,
          nodeExports: NODE_EXPORTS,
          refusalOf: (specifier, from) => checkImport(specifier, from, reached),
        });
  const definition = {
    ...analysis.value.definition,
    source: input.source,
    ...(warnings.length > 0 && { warnings }),
  };
  if (imports === undefined) return succeed({ definition, plan: undefined });
  const modules = imports.modules.map((sourceModule) =>
    sourceModule.file === undefined
      ? { ...sourceModule, code: definition.javascript }
      : sourceModule,
  );
  const imported = new Set(modules.map(({ file }) => file));
  const files = Object.entries(input.files ?? {}).filter(([file]) => imported.has(file));
  const hasLowered = isLowered || files.some(([file, text]) => lowered.files?.[file] !== text);
  const jsx = Object.entries(input.project?.jsx ?? {}).filter(
    ([file]) => file === '' || imported.has(file),
  );
  const project =
    jsx.length > 0
      ? { ...imports.project, jsx: Object.fromEntries(jsx) }
      : (imports.project ?? (hasLowered ? {} : undefined));
  const { sourceType, body } = module.program;
  const isMixed =
    sourceType === 'module' &&
    !entry.isUnexported &&
    adapter?.registered === undefined &&
    !body.some(({ type }) => type.startsWith('Export'));
  return succeed({
    definition: files.length > 0 ? { ...definition, files: Object.fromEntries(files) } : definition,
    plan: { ...imports, modules, project, exportName: entry.exportName, isMixed, adapter },
  });
}
