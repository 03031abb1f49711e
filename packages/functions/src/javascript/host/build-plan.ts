/**
 * Follows a source's imports through its `files`, and says what each one means. The build looks nothing up by
 * the author's own words, so an import cannot reach the server's disk.
 */
import { isBuiltin } from 'node:module';
import type { Project } from '@stormglass/contract';
import { fail, type Failure, type Result, succeed } from '@stormglass/core';
import { insteadOfModule, type NodeModule, nodeModuleOf } from '../calls/node-modules.ts';
import { jsxOf } from '../page/lower-text.ts';
import { JSX_NEEDS } from '../source/jsx-failure.ts';
import { nodesOf, placeOf, topLevelAwaitOf } from '../source/parse-module.ts';
import {
  mayUsePlatformGlobals,
  type PlatformGlobal,
  platformGlobalsIn,
} from '../source/platform-globals.ts';
import { isCode, isRelative, isText, type SourceFiles } from '../source/source-files.ts';
import type { SourceModule } from '../source/source-module.ts';
import { type Import, mayNeedBuild, usesOf } from '../source/uses-of.ts';
import { lackingName } from './node-exports.ts';
import { platformModuleOf, checkPlatformModule } from './platform-modules.ts';

type Target =
  | { readonly kind: 'file'; readonly file: string }
  | { readonly kind: 'node'; readonly name: NodeModule }
  | { readonly kind: 'platform'; readonly form: string }
  | {
      readonly kind: 'package';
      readonly name: string;
      readonly specifier: string;
      readonly range?: string | undefined;
    };

/** An import that is not planned throws when it is reached. */
export interface PlannedImport {
  readonly specifier: string;
  readonly target: Target;
  readonly reached: Import['reached'];
  readonly place: Pick<Failure, 'file' | 'line' | 'column'>;
}

export interface PlannedModule {
  /** Its key in `files`; absent for the source itself. */
  readonly file?: string | undefined;
  readonly format: 'module' | 'commonjs' | 'json';
  readonly code: string;
  readonly imports: readonly PlannedImport[];
  /** The offsets in `code` at which it names the global `process`. */
  readonly processAt: readonly number[];
}

export interface PlannedModules {
  /** The source, then the files that it reaches. */
  readonly modules: readonly PlannedModule[];
  /** The author's identifiers. Error messages quote them, so the build must keep them. */
  readonly names: readonly string[];
  /** The globals of other platforms that the modules use. */
  readonly globals?: readonly PlatformGlobal[];
  /** A module awaits at its top level. */
  readonly awaits?: boolean;
  /**
   * The `aliases` and `modules` that the plan depends on. Absent if it would be the same without a project.
   */
  readonly project?: Project | undefined;
}

const PACKAGE = /^(?<name>(?:@[\w~-][\w.~-]*\/)?[a-z\d][\w.~-]*)(?:\/[^\\\0?#]*)?$/iu;
const NAME_LENGTH_MAX = 214;
/** As `npm:@scope/name@^1.2/path`. */
const DENO_NPM =
  /^npm:((?:@[^/@]{1,99}\/)?[^/@]{1,99})(?:@([\^~]?\d+(?:\.\d+){0,2}|latest))?(\/.*)?$/u;

/** The target, or why there is none. */
function targetOf(written: string, from: SourceModule, files: SourceFiles): Target | string {
  const specifier = files.aliasOf(written, from.file) ?? written;
  if (isRelative(specifier)) {
    const file = files.find(written, from.file);
    if (file !== undefined && files.project !== undefined && isText(file, written))
      return { kind: 'file', file };
    if (file?.match(/\.[jt]sx$/u) && jsxOf(files.project, file) === undefined)
      return `${specifier} has JSX. ${JSX_NEEDS}`;
    if (file === undefined)
      return `The function has no file ${specifier}. Check the name, or add that file (in a request, to \`files\`).`;
    return isCode(file) || file.endsWith('.json')
      ? { kind: 'file', file }
      : `${specifier} is neither JavaScript, TypeScript nor JSON. Export its text from a module.`;
  }
  const provided = platformModuleOf(specifier);
  if (provided !== undefined) return { kind: 'platform', form: provided.form };
  const [, ofNpm, range, below = ''] = DENO_NPM.exec(specifier) ?? [];
  if (ofNpm !== undefined && PACKAGE.test(ofNpm + below) && !below.includes('..'))
    return { kind: 'package', name: ofNpm, specifier: ofNpm + below, range };
  const node = nodeModuleOf(specifier);
  if (node !== undefined) return { kind: 'node', name: node };
  if (isBuiltin(specifier) || specifier.startsWith('node:'))
    return `A function cannot import ${specifier}. ${insteadOfModule(specifier)}`;
  const refusal = checkPlatformModule(specifier.slice(0, NAME_LENGTH_MAX));
  if (refusal !== undefined) return refusal;
  const name = PACKAGE.exec(specifier)?.groups?.['name'];
  return name === undefined || name.length > NAME_LENGTH_MAX || specifier.split('/').includes('..')
    ? `${specifier.slice(0, NAME_LENGTH_MAX)} is neither the name of an npm package nor a relative path into \`files\`.`
    : { kind: 'package', name, specifier };
}

/** Why this import throws when it is reached, if it does. */
export function checkImport(
  specifier: string,
  from: SourceModule,
  files: SourceFiles,
): string | undefined {
  const target = targetOf(specifier, from, files);
  return typeof target === 'string' ? target : undefined;
}

/** The first name that is taken from a module which Stormglass provides, and that the module lacks. */
function lackingIn(target: Target | string, specifier: string, names: Import['names']) {
  if (typeof target !== 'string' && target.kind === 'node') return lackingName(target.name, names);
  const known =
    typeof target !== 'string' && target.kind === 'platform'
      ? platformModuleOf(specifier)?.names
      : undefined;
  const other = known && names.find(({ name }) => !known.includes(name));
  return (
    other && {
      detail: `${specifier} has no ${other.name} here. It has ${known.join(', ') || 'only types'}.`,
      ...placeOf(other.node),
    }
  );
}

function planJson(file: string, text: string): Result<PlannedModule> {
  const code = text.replace(/^\uFEFF/u, ' ');
  try {
    JSON.parse(code);
    return succeed({ file, format: 'json', code, imports: [], processAt: [] });
  } catch (error) {
    const message = error instanceof Error ? error.message : '';
    const [, line, column] = /\(line (\d+) column (\d+)\)$/u.exec(message) ?? [];
    const place = line === undefined ? {} : { line: Number(line), column: Number(column) };
    return fail({
      type: 'syntax-error',
      detail: `${file} is not JSON: ${message}.`,
      file,
      ...place,
    });
  }
}

class Planner {
  /** Whether the source can run only as an artifact. */
  needsBuild = false;
  readonly names = new Set<string>();
  readonly globals = new Set<PlatformGlobal>();
  awaits = false;
  #hasTexts = false;
  readonly #aliases = new Map<string, Record<string, string>>();
  readonly #modules: string[] = [];
  readonly #files: SourceFiles;

  constructor(files: SourceFiles) {
    this.#files = files;
  }

  get project(): Project | undefined {
    const used = {
      ...(this.#aliases.size > 0 && { aliases: Object.fromEntries(this.#aliases) }),
      ...(this.#modules.length > 0 && { modules: this.#modules.toSorted() }),
    };
    return this.awaits || this.#hasTexts || Object.keys(used).length > 0 ? used : undefined;
  }

  planFile(file: string): Result<PlannedModule> {
    if (file.endsWith('.json')) return planJson(file, this.#files.textOf(file));
    const isRaw = /\.[jt]sx$/u.test(file) && jsxOf(this.#files.project, file) === undefined;
    if (isRaw || !isCode(file)) {
      this.#hasTexts = true;
      return planJson(file, JSON.stringify(this.#files.textOf(file)));
    }
    const module = this.#files.moduleOf(file);
    return module.ok ? this.plan(module.value) : module;
  }

  plan(module: SourceModule): Result<PlannedModule> {
    const { file, program, javascript: code } = module;
    const uses = usesOf(module);
    const imports: PlannedImport[] = [];
    for (const name of platformGlobalsIn(module)) this.globals.add(name);
    this.needsBuild ||= uses.namesBuffer || this.globals.size > 0;
    for (const { specifier, node, reached, isRequire, names } of uses.imports) {
      const place = { ...placeOf(node), ...(file !== undefined && { file }) };
      const alias = this.#files.aliasOf(specifier, file);
      const isProvided = alias !== undefined || platformModuleOf(specifier) !== undefined;
      const refusal = isProvided ? undefined : this.#files.refusalOf(specifier);
      const target = refusal ?? targetOf(specifier, module, this.#files);
      if (alias !== undefined)
        this.#aliases.set(file ?? '', { ...this.#aliases.get(file ?? ''), [specifier]: alias });
      const lacking = reached === 'always' ? lackingIn(target, specifier, names) : undefined;
      if (lacking !== undefined)
        return fail({ type: 'unsupported-module', module: specifier, ...place, ...lacking });
      if (typeof target !== 'string') imports.push({ specifier, target, reached, place });
      else if (reached === 'always' || (reached === 'maybe' && refusal !== undefined))
        return fail({ type: 'unsupported-module', detail: target, module: specifier, ...place });
      this.needsBuild ||= typeof target !== 'string' || !isRequire;
    }
    for (const node of nodesOf(program)) if (node.type === 'Identifier') this.names.add(node.name);
    this.awaits ||= topLevelAwaitOf(program) !== undefined;
    this.needsBuild ||= this.awaits;
    if (imports.length > 0 && this.#files.project?.modules?.includes(file ?? '') === true)
      this.#modules.push(file ?? '');
    const format = program.sourceType === 'module' ? 'module' : 'commonjs';
    return succeed({ file, format, code, imports, processAt: uses.processAt });
  }
}

/**
 * `undefined` if the source runs as it is. Fails with `unsupported-module` or `syntax-error`.
 * @param isAdapted it is built even if it imports nothing
 */
export function planModules(
  source: SourceModule,
  files: SourceFiles,
  mustBuild = false,
): Result<PlannedModules | undefined> {
  const mayAwait = files.project !== undefined && source.javascript.includes('await');
  const mayNeed = mayNeedBuild(source.javascript) || mayUsePlatformGlobals(source.javascript);
  if (!mustBuild && !mayAwait && !mayNeed) return succeed(undefined);
  const planner = new Planner(files);
  const modules: PlannedModule[] = [];
  const reached = new Set<string | undefined>([undefined]);
  for (const file of reached) {
    const planned = file === undefined ? planner.plan(source) : planner.planFile(file);
    if (!planned.ok) return planned;
    modules.push(planned.value);
    for (const { target } of planned.value.imports)
      if (target.kind === 'file') reached.add(target.file);
  }
  const { needsBuild, names, globals, awaits, project } = planner;
  return succeed(
    needsBuild || mustBuild
      ? { modules, names: [...names], globals: [...globals], awaits, project }
      : undefined,
  );
}
