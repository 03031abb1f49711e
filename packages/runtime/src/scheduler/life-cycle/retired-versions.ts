/**
 * Evicts replaced and deleted function versions from the executors once no invocation uses them. An
 * invocation keeps its plan across all attempts, and a new invocation never gets a retired version, so the
 * number of users can only decrease. Functions supplied with a request are evicted in the same way, except
 * for the most recent few.
 */
import { type FunctionDefinition, functionVersionId, must, qualify } from '@stormglass/core';
import type { Ports } from '../../ports/ports.ts';
import { executorAddress } from '../../protocol/address.ts';
import type { FunctionHistory } from '../placement/function-history.ts';
import type { Registries } from '../registry/registry.ts';
import type { Invocation } from '../state/invocation.ts';
import type { Fleet } from '../workers/fleet.ts';

/** How many unused request-supplied functions stay loaded, since a draft is often run again. */
const IDLE_BROUGHT_MAX = 32;

export interface RetiredVersionsOptions {
  readonly ports: Ports;
  readonly fleet: Fleet;
  readonly registries: Registries;
  readonly history: FunctionHistory;
}

const NONE: readonly FunctionDefinition[] = [];

/**
 * The functions supplied with a request: its drafts and the functions of its program. The run may invoke any
 * of them.
 */
function broughtBy({ request }: Invocation): readonly FunctionDefinition[] {
  const { space, definitions, program } = request;
  if (definitions === undefined && program === undefined) return NONE;
  const kept = program?.functions.filter(({ version }) => version < 0) ?? [];
  return [...(definitions?.functions ?? []), ...kept].map((one) => ({ ...one, space }));
}

export class RetiredVersions {
  readonly #options: RetiredVersionsOptions;
  /** By version id, with the number of invocations that still use the version. */
  readonly #used = new Map<string, { readonly definition: FunctionDefinition; users: number }>();
  /** Request-supplied functions by version id, least recently used first. */
  readonly #brought = new Map<string, { readonly definition: FunctionDefinition; users: number }>();

  constructor(options: RetiredVersionsOptions) {
    this.#options = options;
  }

  /** Call when the registry no longer has the version. `inFlight` includes waiting invocations. */
  onRetired(definition: FunctionDefinition, inFlight: readonly Invocation[]): void {
    const id = functionVersionId(definition);
    const users = inFlight.filter(({ plan }) => plan.versionIds.includes(id)).length;
    if (users > 0) this.#used.set(id, { definition, users });
    else this.#evict(definition);
  }

  /** Call once when the scheduler accepts an invocation. */
  onTaken(invocation: Invocation): void {
    for (const definition of broughtBy(invocation)) {
      const id = functionVersionId(definition);
      const users = (this.#brought.get(id)?.users ?? 0) + 1;
      this.#brought.delete(id);
      this.#brought.set(id, { definition, users });
    }
  }

  #releaseBrought(brought: readonly FunctionDefinition[]): void {
    if (brought.length === 0) return;
    for (const definition of brought)
      must(this.#brought.get(functionVersionId(definition)), 'it was taken').users -= 1;
    const idle = [...this.#brought].filter(([, { users }]) => users === 0);
    for (const [id, { definition }] of idle.slice(0, -IDLE_BROUGHT_MAX)) {
      this.#brought.delete(id);
      this.#evict(definition);
    }
  }

  /** Call once when an invocation has ended. */
  onEnded(invocation: Invocation): void {
    const { plan } = invocation;
    this.#releaseBrought(broughtBy(invocation));
    if (this.#used.size === 0) return;
    for (const id of plan.versionIds) {
      const retired = this.#used.get(id);
      if (retired === undefined) continue;
      retired.users -= 1;
      if (retired.users === 0) this.#evict(retired.definition);
    }
  }

  /**
   * Notifies every executor, because after a lost message the fleet does not know which of them hold the
   * version.
   */
  #evict(definition: FunctionDefinition): void {
    const { ports, fleet, registries, history } = this.#options;
    const { space, name } = definition;
    const id = functionVersionId(definition);
    this.#used.delete(id);
    history.forget(id);
    fleet.evict(id);
    for (const executor of fleet.workers().flatMap(({ executors }) => executors)) {
      ports.transport.send(executorAddress(executor.id), {
        type: 'executor.evict',
        versionIds: [id],
      });
    }
    // A replaced function stays warm, since its new version may have run already.
    if (registries.of(space).function(name) === undefined) fleet.forgetWarm(qualify(space, name));
  }
}
