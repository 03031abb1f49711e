/**
 * The gateway's copy of its scheduler's registry. The scheduler sends each change in the event-loop turn in
 * which it applies the change, and before it replies. So a caller that has received the reply will find the
 * change here.
 */
import type { Dag, DagName, FunctionDefinition, FunctionName, SpaceId } from '@stormglass/core';
import type { RegistryChange } from '../protocol/values/registry-change.ts';

/** The functions and DAGs of one space. An unchanged definition is the same object at every call. */
export interface RegistryView {
  readonly functions: () => readonly FunctionDefinition[];
  readonly dags: () => readonly Dag[];
  readonly function: (name: FunctionName) => FunctionDefinition | undefined;
  readonly dag: (name: DagName) => Dag | undefined;
}

interface Definitions {
  readonly functions: Map<FunctionName, FunctionDefinition>;
  readonly dags: Map<DagName, Dag>;
}

export class RegistryCopy {
  readonly #bySpace = new Map<SpaceId, Definitions>();

  apply(space: SpaceId, change: RegistryChange): void {
    const definitions = this.#bySpace.get(space) ?? { functions: new Map(), dags: new Map() };
    const { functions, dags } = definitions;
    switch (change.type) {
      case 'put-function':
        functions.set(change.definition.name, change.definition);
        break;
      case 'delete-function':
        functions.delete(change.name);
        break;
      case 'put-dag':
        dags.set(change.dag.name, change.dag);
        break;
      case 'delete-dag':
        dags.delete(change.name);
        break;
    }
    if (functions.size + dags.size === 0) this.#bySpace.delete(space);
    else this.#bySpace.set(space, definitions);
  }

  viewOf(space: SpaceId): RegistryView {
    return {
      functions: () => [...(this.#bySpace.get(space)?.functions.values() ?? [])],
      dags: () => [...(this.#bySpace.get(space)?.dags.values() ?? [])],
      function: (name) => this.#bySpace.get(space)?.functions.get(name),
      dag: (name) => this.#bySpace.get(space)?.dags.get(name),
    };
  }
}
