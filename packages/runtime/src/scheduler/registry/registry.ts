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

  /** The space's versions then start anew, so executors must have evicted the old ones. */
  dropIfEmpty(space: SpaceId): void {
    const registry = this.of(space);
    if (registry.functions().length + registry.dags().length === 0) this.#bySpace.delete(space);
  }
}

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

  #keepVersion(name: string, version: number): void {
    this.#revision += 1;
    this.#lastVersions.set(name, version);
  }
}
