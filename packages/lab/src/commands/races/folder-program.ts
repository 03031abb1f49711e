/**
 * A folder's definitions, and those that one search needs. Each function is built when a search first needs
 * it, so that neither a slow build nor a Python function elsewhere in the folder is in the way.
 */
import { stripTypeScriptTypes } from 'node:module';
import { posix } from 'node:path';
import type { bundleBody, DagBody } from '@stormglass/contract';
import { type RunTarget, whyUnplayable } from '@stormglass/contract/lab';
import { dagsCalledBy, functionsCalledBy, type Result } from '@stormglass/core';
import { defineFunction } from '@stormglass/functions/page';
import { type BuiltFunction, labFunctionOf } from '../../races/experiment-program.ts';
import type { SourcePaths } from '../isolated/call-places.ts';
import { Refusal, unplayable, unreadable } from './race-request.ts';

export type FolderBundle = ReturnType<typeof bundleBody.parse>;
export type BundledFunction = NonNullable<FolderBundle['functions']>[number];
export type BuildFunction = (body: BundledFunction) => Promise<Result<BuiltFunction>>;

export interface KeyTrigger {
  readonly name: string;
  readonly prefix: string;
}

/** Without a function and a DAG, it follows every failure. */
export interface FailureTrigger {
  readonly name: string;
  readonly failure: { readonly function?: string | undefined; readonly dag?: string | undefined };
}

const defineInLab = (built: BuiltFunction) =>
  defineFunction({ ...labFunctionOf(built), version: 1 });

/**
 * Erases the types with the server's parser, which keeps every line and column. The Lab's own parser rejects
 * some valid TypeScript, such as `a ? (a) : b => b`. Returns `undefined` if erasing is not enough.
 */
function withoutTypes(built: BuiltFunction): BuiltFunction | undefined {
  if (built.language !== 'typescript') return undefined;
  try {
    return { ...built, language: 'javascript', source: stripTypeScriptTypes(built.source) };
  } catch {
    return undefined;
  }
}

export class Folder {
  readonly functions: ReadonlyMap<string, BundledFunction>;
  readonly dags: ReadonlyMap<string, DagBody>;
  readonly indexes: NonNullable<FolderBundle['indexes']>;
  /** Those that are enabled. */
  readonly triggers: NonNullable<FolderBundle['triggers']>;
  readonly keyTriggers: readonly KeyTrigger[];
  readonly failureTriggers: readonly FailureTrigger[];
  readonly #entries: ReadonlyMap<string, string>;
  readonly #build: BuildFunction;
  readonly #built = new Map<string, Promise<Result<BuiltFunction>>>();

  constructor(bundle: FolderBundle, entries: Record<string, string>, build: BuildFunction) {
    this.functions = new Map(bundle.functions?.map((fn) => [fn.name, fn]));
    this.dags = new Map(bundle.dags?.map((dag) => [dag.name, dag]));
    this.indexes = bundle.indexes ?? [];
    this.triggers = (bundle.triggers ?? []).filter(({ enabled }) => enabled !== false);
    this.keyTriggers = this.triggers.flatMap(({ name, key }) =>
      key === undefined ? [] : { name, prefix: key.prefix },
    );
    this.failureTriggers = this.triggers.flatMap(({ name, failure }) =>
      failure === undefined ? [] : { name, failure },
    );
    this.#entries = new Map(Object.entries(entries));
    this.#build = build;
  }

  async built(body: BundledFunction): Promise<BuiltFunction> {
    const building = this.#built.get(body.name) ?? this.#build(body);
    this.#built.set(body.name, building);
    const built = await building;
    if (!built.ok) throw new Refusal({ ...built.failure, function: body.name });
    // The Lab has a parser of its own. Inside the isolate, its error could not name the folder's file.
    const defined = defineInLab(built.value);
    if (defined.ok) return built.value;
    const stripped = withoutTypes(built.value);
    if (stripped !== undefined && defineInLab(stripped).ok) return stripped;
    throw new Refusal({ ...defined.failure, function: body.name });
  }

  pathsOf(functions: readonly Pick<BundledFunction, 'name' | 'files'>[]): SourcePaths {
    return Object.fromEntries(
      functions.map(({ name, files = {} }) => {
        const entry = this.#entries.get(name) ?? name;
        const imported = Object.keys(files).map((file) => [file, posix.join(entry, '..', file)]);
        return [name, Object.fromEntries([['', entry], ...imported])];
      }),
    );
  }
}

export class FolderProgram {
  readonly functions = new Map<string, BundledFunction>();
  readonly dags = new Map<string, DagBody>();
  readonly #folder: Folder;
  readonly #savedDags: ReadonlyMap<string, DagBody>;

  /** @param savedDags those of a saved test. The Lab can draw a DAG that the folder does not have */
  constructor(folder: Folder, savedDags: ReadonlyMap<string, DagBody> = new Map()) {
    this.#folder = folder;
    this.#savedDags = savedDags;
  }

  /** The names that `cloud.invoke` and `cloud.start` could mean, and that are not added yet. */
  get spareCallees(): string[] {
    const { functions, dags } = this.#folder;
    return [...functions.keys(), ...dags.keys(), ...this.#savedDags.keys()].filter((name) =>
      functions.has(name) ? !this.functions.has(name) : !this.dags.has(name),
    );
  }

  /** Adds the target with its nodes' functions, its sub-DAGs and its handlers, at any depth. */
  add({ dag, function: name = '' }: RunTarget): void {
    if (dag === undefined) this.#addFunction(name);
    else this.#addDag(dag);
  }

  addCallee(name: string): void {
    this.add(this.#folder.functions.has(name) ? { function: name } : { dag: name });
  }

  build(): Promise<BuiltFunction[]> {
    const bodies = [...this.functions.values()];
    const refusal = whyUnplayable(bodies, [...this.dags.values()]);
    if (refusal !== undefined) throw unplayable(refusal);
    return Promise.all(bodies.map((body) => this.#folder.built(body)));
  }

  #addFunction(name: string): void {
    if (this.functions.has(name)) return;
    const body = this.#folder.functions.get(name);
    if (body === undefined) throw unreadable(`The folder has no function ${name}.`);
    this.functions.set(name, body);
    if (body.onFailure !== undefined) this.add(body.onFailure);
  }

  #addDag(name: string): void {
    if (this.dags.has(name)) return;
    const body = this.#folder.dags.get(name) ?? this.#savedDags.get(name);
    if (body === undefined) throw unreadable(`The folder has no DAG ${name}.`);
    this.dags.set(name, body);
    for (const callee of functionsCalledBy(body)) this.#addFunction(callee);
    for (const callee of dagsCalledBy(body)) this.#addDag(callee);
    if (body.onFailure !== undefined) this.add(body.onFailure);
    // A call of this name means the function, which the DAG must not hide.
    const namesake = this.#folder.functions.get(name);
    if (namesake !== undefined && namesake.language !== 'python') this.#addFunction(name);
  }
}
