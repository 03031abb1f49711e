/**
 * Tracks the function versions of limited spaces that executors may hold, and evicts outdated ones. A space
 * runs one invocation at a time, so between two of them none of its versions is in use.
 */
import {
  type FunctionDefinition,
  functionVersionId,
  qualify,
  type SpaceId,
} from '@stormglass/core';
import { type EvictionOptions, evictVersions } from './evict-versions.ts';
import type { Plan } from '../registry/plan.ts';

type Version = Pick<FunctionDefinition, 'name' | 'version'>;

export class SpaceDefinitions {
  readonly #options: EvictionOptions;
  /** Space → its used versions, by id. */
  readonly #used = new Map<SpaceId, Map<string, Version>>();

  constructor(options: EvictionOptions) {
    this.#options = options;
  }

  /** Call when an invocation gets its turn. Its plan may be older than the registry. */
  onTurn({ space, versions }: Plan): void {
    if (space === undefined) return;
    const registry = this.#options.registries.of(space);
    this.#evict(
      space,
      ({ name, version }) =>
        version !== versions.get(name) && version !== registry.function(name)?.version,
    );
    const used = this.#used.get(space) ?? new Map<string, Version>();
    for (const [name, version] of versions) {
      used.set(functionVersionId({ space, name, version }), { name, version });
    }
    this.#used.set(space, used);
  }

  /** Call when the space has no invocation left. */
  forget(space: SpaceId): void {
    this.#evict(space, () => true);
    this.#used.delete(space);
    this.#options.registries.dropIfEmpty(space);
  }

  #evict(space: SpaceId, isOutdated: (version: Version) => boolean): void {
    const used = this.#used.get(space);
    const outdated = [...(used ?? [])].filter(([, version]) => isOutdated(version));
    if (outdated.length === 0) return;
    for (const [id, { name }] of outdated) {
      used?.delete(id);
      this.#options.fleet.forgetWarm(qualify(space, name));
    }
    const versionIds = outdated.map(([id]) => id);
    evictVersions(versionIds, this.#options);
  }
}
