/**
 * Checks a function of a folder as a server does, and loads it into the test's own process. Its files need
 * no Node that runs TypeScript. Its packages are those that the folder has installed.
 */
import { createRequire } from 'node:module';
import { pathToFileURL } from 'node:url';
import { runInThisContext } from 'node:vm';
import { type FunctionDefinition, isAdapted, type Result, succeed } from '@stormglass/core';
import { transform } from 'sucrase/dist/index.js';
import { entryOf, globalsOf } from '../bridge/module-forms.ts';
import { formSettingsOf } from '../calls/form-settings.ts';
import {
  type FunctionSource,
  type PlannedFunction,
  planFunction,
  type PlannedImport,
  type PlannedModule,
} from '../host/analyze-function.ts';
import { createMemo } from '../page/create-memo.ts';
import { stripTypes } from '../page/strip-types.ts';
import { nodesOf, parseModule } from '../source/parse-module.ts';
import { blank } from '../source/source-module.ts';
import { scopedGlobals } from './scoped-globals.ts';

/** The function, and the index of `cloud` among its parameters. */
export type Entry = ReturnType<typeof entryOf>;

/** The absolute path of one of a function's `files`, or of its source. */
type PathOf = (file: string | undefined) => string;

/** Keeps every line in its place. The page's stripper knows only sources that import nothing. */
function withoutTypes(source: string): Result<string> {
  const blanked = stripTypes(source);
  if (!blanked.ok) return blanked;
  return succeed(transform(source, { transforms: ['typescript'], disableESTransforms: true }).code);
}

const ENUM = /\b(?:export\s+)?(?:declare\s+)?(?:const\s+)?enum\s+[\w$]+\s*\{[^}]*\}/gu;

/** Keeps every token in its place. The code cannot run, since it lacks its enums. */
const blankTypes = (source: string): Result<string> => stripTypes(source.replaceAll(ENUM, blank));

/** A port's annotation is found by its position, which {@link withoutTypes} moves. */
function planWithTypedPorts(source: FunctionSource): Result<PlannedFunction> {
  const planned = planFunction(source, withoutTypes);
  if (!planned.ok) return planned;
  const aligned = planFunction(source, blankTypes);
  if (!aligned.ok) return planned;
  const { parameters } = aligned.value.definition;
  return succeed({ ...planned.value, definition: { ...planned.value.definition, parameters } });
}

// Each test of a file opens the same folder.
const plans = createMemo<Result<PlannedFunction>>();

export const planInTest = (source: FunctionSource): Result<PlannedFunction> =>
  plans(JSON.stringify(source), () => planWithTypedPorts({ ...source, isUnchecked: true }));

const codeOf = (error: unknown): unknown =>
  error instanceof Error ? Reflect.get(error, 'code') : '';

/** As `require` would give it, even if it is an ES module. */
async function packageOf(specifier: string, from: string): Promise<unknown> {
  const require = createRequire(from);
  try {
    return require(specifier);
  } catch (error) {
    const code = String(codeOf(error));
    // Only Node's own `import` finds an entry that is not for `require`. It looks from the kit's place.
    if (code === 'ERR_PACKAGE_PATH_NOT_EXPORTED')
      return { ...(await import(specifier)), __esModule: true };
    if (code.startsWith('ERR_REQUIRE_'))
      return {
        ...(await import(pathToFileURL(require.resolve(specifier)).href)),
        __esModule: true,
      };
    if (code !== 'MODULE_NOT_FOUND') throw error;
    throw new Error(`The package ${specifier} cannot be loaded. Run npm install.`, {
      cause: error,
    });
  }
}

/** As in a build, `import.meta` is an empty object. Every token keeps its place. */
function withoutImportMeta(code: string): string {
  const program = code.includes('import.meta') ? parseModule(code, true) : undefined;
  let text = code;
  for (const { type, start, end } of program?.ok === true ? nodesOf(program.value) : [])
    if (type === 'MetaProperty' && code.startsWith('import', start))
      text = text.slice(0, start) + '({})'.padEnd(end - start) + text.slice(end);
  return text;
}

class Modules {
  readonly #planned: readonly PlannedModule[];
  readonly #pathOf: PathOf;
  readonly #globals: Readonly<Record<string, unknown>>;
  readonly #loaded = new Map<string | undefined, { exports: unknown }>();

  constructor(planned: readonly PlannedModule[], pathOf: PathOf, env: unknown) {
    this.#planned = planned;
    this.#pathOf = pathOf;
    this.#globals = scopedGlobals(env);
  }

  /** In a circle of imports, the module may not have run yet. */
  async load(file: string | undefined): Promise<{ exports: unknown }> {
    const known = this.#loaded.get(file);
    if (known !== undefined) return known;
    const module = { exports: {} as unknown };
    this.#loaded.set(file, module);
    const { format, code, imports } = this.#planned.find((one) => one.file === file) ?? {};
    if (format === 'json') return Object.assign(module, { exports: JSON.parse(code ?? '') });
    const filename = this.#pathOf(file);
    const imported = new Map<string, () => unknown>();
    for (const request of imports ?? [])
      imported.set(request.specifier, await this.#import(request, filename));
    const require = (specifier: string): unknown => {
      const get = imported.get(specifier);
      if (get !== undefined) return get();
      throw Object.assign(new Error(`Cannot find module '${specifier}'`), {
        code: 'MODULE_NOT_FOUND',
      });
    };
    const script = transform(withoutImportMeta(code ?? ''), {
      transforms: ['imports'],
      disableESTransforms: true,
    });
    const isModule = format === 'module';
    const given = { ...this.#globals, module, exports: module.exports, require };
    // The inner function lets the module declare these names itself.
    const text = `({ ${Object.keys(given).join()} }) => async function () { ${
      isModule ? script.code : script.code.replace('"use strict";', '')
    }\n}`;
    await runInThisContext(text, { filename })(given).call(isModule ? undefined : module.exports);
    return module;
  }

  /** A module that cannot be loaded throws only where the code asks for it. */
  async #import({ target, specifier }: PlannedImport, from: string): Promise<() => unknown> {
    try {
      if (target.kind === 'file') {
        const module = await this.load(target.file);
        return () => module.exports;
      }
      if (target.kind === 'node' && target.name === 'process')
        return () => this.#globals['process'];
      const name = target.kind === 'package' ? target.specifier : specifier;
      const exported = await packageOf(target.kind === 'node' ? `node:${target.name}` : name, from);
      return () => exported;
    } catch (error) {
      return () => {
        throw error;
      };
    }
  }
}

/** Runs the function's top level. Call it in the scope of the first call. */
export async function loadFunction(
  definition: FunctionDefinition,
  plan: PlannedFunction['plan'],
  pathOf: PathOf,
): Promise<Entry> {
  const { name, runsAs, entry, javascript: code } = definition;
  if (isAdapted(runsAs))
    throw new Error(
      `A function of the form ${runsAs} runs only on a server. Mock ${name} in "functions".`,
    );
  const settings = { ...formSettingsOf(definition), isScript: false };
  const { process } = globalsOf({ ...settings, env: settings.env ?? {} }, globalThis);
  const format = entry?.isCommonJs === true ? 'commonjs' : 'module';
  const planned = plan?.modules ?? [{ format, code, imports: [], processAt: [] }];
  const modules = new Modules(planned, pathOf, Reflect.get(Object(process), 'env'));
  const { exports } = await modules.load(undefined);
  const exportName = plan === undefined ? (entry ? entry.exportName : 'default') : plan.exportName;
  const exported = exportName === undefined ? exports : Reflect.get(Object(exports), exportName);
  return entryOf(exported, settings);
}
