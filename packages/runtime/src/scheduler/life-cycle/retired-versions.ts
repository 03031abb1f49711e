/**
 * Evicts the replaced and deleted function versions of `main` once no invocation uses them. An invocation
 * keeps its plan over all attempts, and a new one never gets a retired version, so the users only get fewer.
 */
import { type FunctionDefinition, functionVersionId } from '@stormglass/core';
import { type EvictionOptions, evictVersions } from './evict-versions.ts';
import type { Invocation } from '../state/invocation.ts';
import type { Plan } from '../registry/plan.ts';

export class RetiredVersions {
  readonly #options: EvictionOptions;
  /** Retired version → the number of invocations that still use it. Plans of `main` share these objects. */
  readonly #users = new Map<FunctionDefinition, number>();

  constructor(options: EvictionOptions) {
    this.#options = options;
  }

  /** Call when the registry no longer has the version. `inFlight` includes waiting invocations. */
  onRetired(definition: FunctionDefinition, inFlight: Iterable<Invocation>): void {
    let users = 0;
    for (const { plan } of inFlight) {
      if (plan.definitions.get(definition.name) === definition) users += 1;
    }
    this.#setUsers(definition, users);
  }

  /** Call once when an invocation has ended. */
  onEnded({ definitions }: Plan): void {
    if (this.#users.size === 0) return;
    for (const definition of definitions.values()) {
      const users = this.#users.get(definition);
      if (users !== undefined) this.#setUsers(definition, users - 1);
    }
  }

  #setUsers(definition: FunctionDefinition, users: number): void {
    if (users > 0) {
      this.#users.set(definition, users);
      return;
    }
    this.#users.delete(definition);
    evictVersions([functionVersionId(definition)], this.#options);
    const { fleet, registries } = this.#options;
    // A replaced function stays warm, since its new version may have run already.
    if (registries.of().function(definition.name) === undefined) fleet.forgetWarm(definition.name);
  }
}
