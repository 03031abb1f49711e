/**
 * Resolves and loads the modules of one build. The author's imports mean what the plan says. A package
 * reaches only the folder that it was installed into.
 */
import { readFileSync } from 'node:fs';
import { isBuiltin } from 'node:module';
import { join } from 'node:path';
import { type Failure, must } from '@stormglass/core';
import {
  nodeModuleOf,
  type BuildPlan,
  type PlannedImport,
  type PlannedModule,
} from '../host/analyze-function.ts';
import type { PartialResolvedId, Plugin } from 'rolldown';
import { type BuildTask, importsOfPackage, unsupported } from './build-task.ts';
import type { InstalledFiles } from './installed-files.ts';
import { manifestOf, packageFolderOf } from './machine-code.ts';
import { bestBuildOf, isAwsSettings } from './package-builds.ts';
import {
  adaptedEntryOf,
  EMPTY,
  entryOf,
  isOfPlatforms,
  MADE_UP,
  type MadeUpModule,
  missingModule,
  MIXED,
  MIXED_EXPORTS,
  OWN_ENTRY,
  platformLibrary,
  SOURCE,
  standInFor,
  standInForPackages,
  WEB_SOCKET,
  withAwsSettings,
  withPreludes,
} from './stand-ins.ts';
import { isStub } from './stub-build.ts';

/** The globals that the bundler injects are imported under these names. */
export const INJECTED = {
  buffer: 'stormglass:buffer',
  process: 'stormglass:process',
  webSocket: 'stormglass:web-socket',
} as const;
/**
 * Packages get a `process` of their own, but the author's text must see the global one, or none. So it has
 * this name during the build, which is as long.
 */
export const OWN_PROCESS = '$pr0$3s';
/**
 * The entry declares `process` with this, so that the bundler renames any module's own `process`, which would
 * hide the global one. The declaration is then blanked.
 */
export const NAME_TAKEN = 'var process=$name$taken(()=>process);';
/** The bundler drops a script's `'use strict'`, so this call of the same length keeps its place. */
export const KEPT_STRICT = '$use$trict()';
/** The bundler takes sloppy syntax only from a file with this ending. */
const AS_SCRIPT = '.script.cjs';
const USE_STRICT = /^((?:\s|(?:\/\/|#!)[^\n]*\n|\/\*(?:[^*]|\*(?!\/))*\*\/)*)['"]use strict['"]/u;

type Package = BuildTask['packages'][number];
type Resolve = (specifier: string, importer: string) => Promise<PartialResolvedId | null>;

const isIn = (folder: string, path: string): boolean => path.startsWith(`${folder}/`);

function idOf({ format, file = '' }: PlannedModule, index: number, { project }: BuildPlan): string {
  // In `.mjs`, the default import of a CommonJS module is always `module.exports`, as in Node.
  const ofModule =
    /\.m[jt]s$/u.test(file) || project?.modules?.includes(file) === true ? 'mjs' : 'js';
  return `/function/${index}.${{ module: ofModule, commonjs: 'cjs', json: 'json' }[format]}`;
}

function withOwnProcess({ code, processAt }: PlannedModule): string {
  const starts = processAt.toSorted((a, b) => a - b);
  const ends = [0, ...starts.map((start) => start + OWN_PROCESS.length)];
  return ends.map((end, index) => code.slice(end, starts[index])).join(OWN_PROCESS);
}

export class ModuleGraph {
  readonly entry: string;
  /** Whether the author's code names the global `process`. */
  readonly namesProcess: boolean;
  /** The ids of the author's modules, in the order of the plan. */
  readonly authorIds: readonly string[];
  /** The scripts that have no `'use strict'`. */
  readonly sloppyIds = new Set<string>();
  /** The imported packages whose build for browsers is only a stub, or switched off. */
  readonly stubs = new Set<string>();
  /** Why the build was stopped. */
  failure: Failure | undefined;
  readonly #task: BuildTask;
  readonly #madeUp = new Map<string, string>();
  readonly #missing = new Map<string, readonly string[]>();
  readonly #files: InstalledFiles;

  /** @param hasAsyncContext the artifact has `AsyncLocalStorage` */
  constructor(task: BuildTask, files: InstalledFiles, hasAsyncContext: boolean) {
    this.#files = files;
    this.#task = task;
    this.authorIds = task.plan.modules.map((module, index) => idOf(module, index, task.plan));
    const { adapter } = task.plan;
    const entry = adapter ? adaptedEntryOf(adapter) : entryOf(task.plan);
    const { name, code } = withPreludes(entry, task.plan, hasAsyncContext);
    this.namesProcess = task.plan.modules.some(({ processAt }) => processAt.length > 0);
    this.entry = this.#add({ name, code: this.namesProcess ? `${code}\n${NAME_TAKEN}` : code }).id;
  }

  /** The missing modules of Node and Cloudflare that a package's file cannot do without. */
  missingModulesOf(id: string): readonly string[] {
    return this.#missing.get(id) ?? [];
  }

  /** The imported package with which a file was installed. */
  packageOf(id: string): Package | undefined {
    return this.#task.packages.find(({ root }) => isIn(root, id));
  }

  authorModuleOf(id: string): PlannedModule | undefined {
    return this.#task.plan.modules[this.authorIds.indexOf(id)];
  }

  plugin(): Plugin {
    const resolveId = this.#resolve.bind(this);
    const files = this.#files;
    return {
      name: 'stormglass',
      resolveId(specifier, importer, { kind }) {
        // Without `kind`, a `require` would get a package's ES module.
        const resolve: Resolve = (name, from) =>
          files.resolved(kind, name, from, () =>
            this.resolve(name, from, { kind, skipSelf: true }),
          );
        return importer === undefined ? specifier : resolveId(specifier, importer, kind, resolve);
      },
      load: (id) => this.#load(id),
    };
  }

  #add({ name, code }: MadeUpModule): PartialResolvedId {
    this.#madeUp.set(MADE_UP + name, code);
    return { id: MADE_UP + name, moduleSideEffects: false };
  }

  #stop(failure: Failure): never {
    this.failure ??= failure;
    throw new Error(failure.detail);
  }

  async #resolve(
    specifier: string,
    importer: string,
    kind: string,
    resolve: Resolve,
  ): Promise<PartialResolvedId> {
    if (specifier === INJECTED.buffer) return this.#add(standInFor('buffer'));
    // The library `process` runs its ticks by a timer, which a call's end would drop for good.
    if (specifier === INJECTED.process || specifier === 'process/')
      return this.#add(standInFor('process'));
    if (specifier === INJECTED.webSocket) return this.#add(WEB_SOCKET);
    if (isOfPlatforms(specifier)) return { id: specifier };
    if (specifier === MIXED) return this.#add(MIXED_EXPORTS);
    if (specifier === OWN_ENTRY) return this.#add(entryOf(this.#task.plan));
    if (specifier === SOURCE) return { id: must(this.authorIds[0], 'a plan has a source') };
    const author = this.authorModuleOf(importer);
    const found = await (author === undefined
      ? this.#resolveInPackage(specifier, importer, resolve)
      : this.#resolveForAuthor(specifier, author, resolve));
    if (
      found !== undefined &&
      (author !== undefined || !this.#onlyProbesHooks(specifier, importer, kind))
    )
      return found;
    // The artifact's own `require` throws when it is reached.
    const isUntried =
      author === undefined && isBuiltin(specifier) && !this.#tries(importer, specifier);
    const isOfCloudflare = author === undefined && specifier.startsWith('cloudflare:');
    if ((isUntried || isOfCloudflare) && kind !== 'dynamic-import')
      this.#missing.set(importer, [
        ...this.missingModulesOf(importer),
        specifier.replace(/^node:/u, ''),
      ]);
    return kind === 'import-statement' || isUntried
      ? this.#add(missingModule(specifier))
      : { id: specifier, external: true };
  }

  /** Many packages take `async_hooks` only where it exists. It would slow all their promises down. */
  #onlyProbesHooks(specifier: string, importer: string, kind: string): boolean {
    return (
      nodeModuleOf(specifier) === 'async_hooks' &&
      (kind === 'dynamic-import' || this.#tries(importer, specifier))
    );
  }

  /** Whether a package's file requires a module inside `try`, and so does without it. */
  #tries(importer: string, specifier: string): boolean {
    const tried = this.#load(importer).match(/\btry\s*\{[^}]*/gu) ?? [];
    return tried.some((block) => block.replaceAll('"', "'").includes(`require('${specifier}')`));
  }

  async #resolveForAuthor(
    specifier: string,
    { imports }: PlannedModule,
    resolve: Resolve,
  ): Promise<PartialResolvedId | undefined> {
    const same = imports.filter((imported) => imported.specifier === specifier);
    const planned = same.find(({ reached }) => reached === 'always') ?? same[0];
    if (planned === undefined) return undefined;
    const { target } = planned;
    if (target.kind === 'node') return this.#add(standInFor(target.name));
    if (target.kind === 'platform') return this.#add(platformLibrary(target.form));
    if (target.kind === 'package') return this.#resolvePackage(planned, target, resolve);
    const index = this.#task.plan.modules.findIndex(({ file }) => file === target.file);
    return { id: must(this.authorIds[index], 'a plan has the files that it imports') };
  }

  async #resolvePackage(
    planned: PlannedImport,
    { name, specifier }: { readonly name: string; readonly specifier: string },
    resolve: Resolve,
  ): Promise<PartialResolvedId | undefined> {
    const { reached } = planned;
    const installed = this.#task.packages.find((candidate) => candidate.name === name);
    if (installed === undefined) return undefined;
    const { root, version } = installed;
    const found = await this.#within(root, resolve(specifier, join(root, 'index.js')));
    if (
      found?.id.endsWith('.node') === true ||
      this.#files.needsMachineCode(join(root, 'node_modules', name))
    ) {
      if (reached === 'tried') return undefined;
      this.#stop(unsupported(`${name} needs native code, which a function cannot load.`, planned));
    }
    if (found === undefined && reached === 'always')
      this.#stop(unsupported(`${name} ${version} has no module ${specifier}.`, planned));
    if (found !== undefined && this.#isStub(found.id)) this.stubs.add(name);
    return found;
  }

  #isStub(id: string): boolean {
    return this.#madeUp.has(id) ? id === MADE_UP + EMPTY.name : isStub(this.#read(id));
  }

  async #resolveInPackage(
    specifier: string,
    importer: string,
    resolve: Resolve,
  ): Promise<PartialResolvedId | undefined> {
    const node = nodeModuleOf(specifier);
    const standIn = node === undefined ? standInForPackages(specifier) : standInFor(node);
    const owner = this.packageOf(importer);
    if (owner === undefined) {
      if (standIn !== undefined) return this.#add(standIn);
      // The libraries of stand-ins and adapters.
      const library = isBuiltin(specifier) ? null : await resolve(specifier, importer);
      return library?.id.includes('\0') === true ? this.#add(EMPTY) : (library ?? undefined);
    }
    const shared = this.#sharedWithAuthor(specifier, importer);
    const { root } = shared ?? owner;
    // A package's `browser` field may replace one of Node's modules, so the package is asked first.
    const found = await this.#within(
      root,
      resolve(specifier, shared ? join(root, 'index.js') : importer),
    );
    if (found === undefined) return standIn && this.#add(standIn);
    const folder = this.#madeUp.has(found.id) ? undefined : packageFolderOf(found.id);
    const isOther = folder !== undefined && folder !== packageFolderOf(importer);
    if (!found.id.endsWith('.node') && !(isOther && this.#files.needsMachineCode(folder)))
      return found;
    if (/\btry\b/u.test(this.#load(importer))) return undefined;
    const [planned] = importsOfPackage(this.#task.plan, owner.name);
    return this.#stop(
      unsupported(
        `${owner.name} needs native code (${specifier}), which a function cannot load.`,
        planned,
      ),
    );
  }

  /** A plugin must get the very instance of its peer that the author has imported. */
  #sharedWithAuthor(specifier: string, importer: string): Package | undefined {
    const imported = this.#task.packages.find(
      ({ name }) => specifier === name || isIn(name, specifier),
    );
    const [folder, owner] = [packageFolderOf(importer), this.packageOf(importer)];
    if (imported === undefined || folder === undefined || owner === undefined) return undefined;
    const nested = manifestOf(join(folder, 'node_modules', imported.name));
    const { version = manifestOf(join(owner.root, 'node_modules', imported.name)).version } =
      nested;
    const isPeer = Object.hasOwn(manifestOf(folder).peerDependencies ?? {}, imported.name);
    return isPeer || version === imported.version ? imported : undefined;
  }

  async #within(
    root: string,
    resolving: Promise<PartialResolvedId | null>,
  ): Promise<PartialResolvedId | undefined> {
    const found = await resolving.catch(() => null);
    if (found === null || (found.external ?? false) !== false) return undefined;
    // So the bundler marks what a `browser` field switches off.
    if (found.id.includes('\0')) return this.#add(EMPTY);
    if (!isIn(root, found.id)) return undefined;
    const id = bestBuildOf(found.id);
    if (isAwsSettings(id)) return this.#add(withAwsSettings(id));
    return { ...found, id: this.#files.isScript(id) ? id + AS_SCRIPT : id };
  }

  #load(id: string): string {
    const author = this.authorModuleOf(id);
    const code =
      author === undefined ? (this.#madeUp.get(id) ?? this.#read(id)) : withOwnProcess(author);
    if (id.endsWith('.cjs')) {
      if (!USE_STRICT.test(code)) this.sloppyIds.add(id);
      // The stand-ins are strict only so as not to make the artifact sloppy.
      if (!this.#madeUp.has(id))
        return code.replace(USE_STRICT, (_, before: string) => before + KEPT_STRICT);
    }
    const isMixed = this.#task.plan.isMixed && id === this.authorIds[0];
    return isMixed ? `${code}\n;import { module, exports } from '${MIXED}';` : code;
  }

  #read(id: string): string {
    const isAllowed =
      this.packageOf(id) !== undefined || this.#task.codePaths.some((path) => isIn(path, id));
    if (!isAllowed)
      this.#stop(unsupported('A package imports a file that is not its own.', undefined));
    return readFileSync(id.endsWith(AS_SCRIPT) ? id.slice(0, -AS_SCRIPT.length) : id, 'utf8');
  }
}
