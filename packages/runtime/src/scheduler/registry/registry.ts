/**
 * The in-memory copy of the registered functions and DAGs. `Registrar` persists them.
 */
import {
  type Dag,
  type DagName,
  type FunctionDefinition,
  type FunctionName,
  MAIN_SPACE,
  type SpaceId,
} from '@stormglass/core';
import type { BroughtDefinitions } from '../../protocol/values/dag.ts';
import type { RegistryChange } from '../../protocol/values/registry-change.ts';

export class Registries {
  readonly #bySpace = new Map<SpaceId, Registry>();

  of(space: SpaceId = MAIN_SPACE): Registry {
    const known = this.#bySpace.get(space);
    if (known !== undefined) return known;
    const registry = new Registry();
    this.#bySpace.set(space, registry);
    return registry;
  }

  all(): ReadonlyMap<SpaceId, Registry> {
    return this.#bySpace;
  }

  /**
   * Drops an empty registry. The space's version numbers then start over, so executors must already have
   * evicted the old versions.
   */
  dropIfEmpty(space: SpaceId): void {
    const registry = this.of(space);
    if (registry.functions().length + registry.dags().length === 0) this.#bySpace.delete(space);
  }
}

/** The part of a registry that plans are made from. */
export type RegistryLookup = Pick<Registry, 'revision' | 'function' | 'dag' | 'functions'>;

/**
 * The registry as one request sees it: the request's own definitions hide registered definitions with the
 * same names.
 */
export function withBrought(registry: Registry, brought: BroughtDefinitions): RegistryLookup {
  const functions = new Map(brought.functions.map((fn) => [fn.name, fn]));
  const dags = new Map(brought.dags.map((dag) => [dag.name, dag]));
  return {
    get revision() {
      return registry.revision;
    },
    function: (name) => {
      const [own, registered] = [functions.get(name), registry.function(name)];
      // If both are the same save, prefer the registered function. It is already loaded, and the call counts
      // toward its objective.
      const isSameSave =
        own?.nonce !== undefined && own.nonce === registered?.nonce && own.id === registered.id;
      return own === undefined || isSameSave ? registered : own;
    },
    dag: (name) => dags.get(name) ?? registry.dag(name),
    functions: () => registry.functions(),
  };
}

/**
 * Compares the id too, because a renamed DAG keeps its version, so two DAGs can have had the same name and
 * version.
 */
const isSameDag = (a: Dag | undefined, b: Dag): boolean =>
  a?.version === b.version && a.id === b.id;

/** The functions and DAGs of one space, under their local names. */
export class Registry {
  readonly #functions = new Map<FunctionName, FunctionDefinition>();
  readonly #dags = new Map<DagName, Dag>();
  /** Survives deletes: executors cache functions by name and version, so a pair must never be reused. */
  readonly #lastVersions = new Map<string, number>();
  #revision = 0;

  /** Grows with every change, which invalidates cached plans. */
  get revision(): number {
    return this.#revision;
  }

  functions(): readonly FunctionDefinition[] {
    return [...this.#functions.values()];
  }

  dags(): readonly Dag[] {
    return [...this.#dags.values()];
  }

  function(name: FunctionName): FunctionDefinition | undefined {
    return this.#functions.get(name);
  }

  dag(name: DagName): Dag | undefined {
    return this.#dags.get(name);
  }

  nextFunctionVersion(name: FunctionName): number {
    return (this.#lastVersions.get(`function/${name}`) ?? 0) + 1;
  }

  nextDagVersion(name: DagName): number {
    return (this.#lastVersions.get(`dag/${name}`) ?? 0) + 1;
  }

  /** The changes that rebuild this registry from an empty registry. */
  asChanges(): RegistryChange[] {
    return [
      ...this.functions().map((definition) => ({ type: 'put-function', definition }) as const),
      ...this.dags().map((dag) => ({ type: 'put-dag', dag }) as const),
    ];
  }

  copy(): Registry {
    const copy = new Registry();
    for (const change of this.asChanges()) copy.apply(change);
    copy.keepVersions(this.#lastVersions);
    return copy;
  }

  /** The changes that turn this registry into `next`. */
  changesTo(next: Registry): RegistryChange[] {
    const isNew = (change: RegistryChange): boolean =>
      change.type === 'put-function'
        ? this.function(change.definition.name)?.version !== change.definition.version
        : change.type === 'put-dag' && !isSameDag(this.dag(change.dag.name), change.dag);
    return [
      ...next.asChanges().filter(isNew),
      ...this.dags().flatMap(({ name }) =>
        next.dag(name) ? [] : { type: 'delete-dag' as const, name },
      ),
      ...this.functions().flatMap(({ name }) =>
        next.function(name) ? [] : { type: 'delete-function' as const, name },
      ),
    ];
  }

  /** @returns the function version that the change replaces or deletes */
  apply(change: RegistryChange): FunctionDefinition | undefined {
    switch (change.type) {
      case 'put-function': {
        const before = this.function(change.definition.name);
        this.putFunction(change.definition);
        return before;
      }
      case 'delete-function': {
        const before = this.function(change.name);
        this.deleteFunction(change.name);
        return before;
      }
      case 'put-dag':
        this.putDag(change.dag);
        return undefined;
      case 'delete-dag':
        this.deleteDag(change.name);
        return undefined;
    }
  }

  lastVersions(): Map<string, number> {
    return new Map(this.#lastVersions);
  }

  /** Joins the {@link lastVersions} of another machine, whose executors may know those versions. */
  keepVersions(lastVersions: ReadonlyMap<string, number>): void {
    for (const [name, version] of lastVersions)
      this.#lastVersions.set(name, Math.max(version, this.#lastVersions.get(name) ?? 0));
  }

  putFunction(definition: FunctionDefinition): void {
    this.#functions.set(definition.name, definition);
    this.#keepVersion(`function/${definition.name}`, definition.version);
  }

  putDag(dag: Dag): void {
    this.#dags.set(dag.name, dag);
    this.#keepVersion(`dag/${dag.name}`, dag.version);
  }

  deleteFunction(name: FunctionName): void {
    this.#functions.delete(name);
    this.#revision += 1;
  }

  deleteDag(name: DagName): void {
    this.#dags.delete(name);
    this.#revision += 1;
  }

  dagsUsing(name: FunctionName): readonly DagName[] {
    return this.dags()
      .filter(({ nodes }) => nodes.some((node) => node.function === name))
      .map((dag) => dag.name);
  }

  dagsContaining(name: DagName): readonly DagName[] {
    return this.dags()
      .filter(({ nodes }) => nodes.some((node) => node.dag === name))
      .map((dag) => dag.name);
  }

  #keepVersion(name: string, version: number): void {
    this.#revision += 1;
    this.#lastVersions.set(name, version);
  }
}
