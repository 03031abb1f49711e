/**
 * The instances of all functions of one executor. Isolates that nobody uses go: those of replaced
 * versions, those beyond a number, and what a function needed for many calls at once.
 */
import type { FunctionDefinition } from '@stormglass/core';
import { FunctionInstances } from './function-instances.ts';

/** An isolate that a function has beside others goes when it was not used for this to twice this long. */
const REST_MS = 10_000;
/** Where so many times the isolates that are kept warm are busy, calls wait. */
const BUSY_FACTOR_MAX = 4;

const labelOf = ({ name, version }: FunctionDefinition): string => `${name}@${version}`;

export class InstancePool {
  readonly #sandboxesMax: number;
  readonly #functions = new Map<string, FunctionInstances>();
  #uses = 0;
  #sweep: NodeJS.Timeout | undefined;

  constructor(sandboxesMax: number) {
    this.#sandboxesMax = sandboxesMax;
  }

  of(definition: FunctionDefinition): FunctionInstances {
    const label = labelOf(definition);
    let instances = this.#functions.get(label);
    if (instances === undefined) {
      instances = new FunctionInstances(definition);
      this.#functions.set(label, instances);
    }
    this.#uses += 1;
    instances.lastUse = this.#uses;
    return instances;
  }

  /** For one more isolate of the function; false when too many are busy. */
  makeRoom(instances: FunctionInstances): boolean {
    const { definition } = instances;
    let size = 0;
    for (const other of this.#functions.values()) {
      const isReplaced = other !== instances && other.definition.name === definition.name;
      if (isReplaced) this.#disposeIdle(other);
      size += other.sandboxes.size;
    }
    if (size < this.#sandboxesMax) return true;
    const byUse = [...this.#functions.values()].toSorted((a, b) => a.lastUse - b.lastUse);
    for (const other of byUse) {
      if (size < this.#sandboxesMax) return true;
      if (other !== instances) size -= this.#disposeIdle(other);
    }
    return size < this.#sandboxesMax * BUSY_FACTOR_MAX;
  }

  /** To be called when a call of the function has ended. */
  sweepLater(instances: FunctionInstances): void {
    if (this.#sweep !== undefined || instances.sandboxes.size < 2) return;
    this.#sweep = setTimeout(() => {
      this.#sweep = undefined;
      for (const each of this.#functions.values()) this.#disposeRested(each);
    }, REST_MS).unref();
  }

  forgetEmpty(instances: FunctionInstances): void {
    if (instances.sandboxes.size > 0 || instances.waiting.size > 0) return;
    this.#functions.delete(labelOf(instances.definition));
  }

  functionNames(): readonly string[] {
    const warm = [...this.#functions.values()].filter(({ isEmpty }) => !isEmpty);
    return [...new Set(warm.map(({ definition }) => definition.name))];
  }

  close(): void {
    clearTimeout(this.#sweep);
    for (const { sandboxes } of this.#functions.values()) {
      for (const sandbox of sandboxes) sandbox.dispose();
    }
    this.#functions.clear();
  }

  /** How many went. */
  #disposeIdle(instances: FunctionInstances): number {
    let disposed = 0;
    for (const sandbox of instances.sandboxes) {
      if (instances.isBusy(sandbox)) continue;
      instances.dispose(sandbox);
      disposed += 1;
    }
    this.forgetEmpty(instances);
    return disposed;
  }

  /** The first isolate stays: it is the one that is used most. */
  #disposeRested(instances: FunctionInstances): void {
    for (const sandbox of [...instances.sandboxes].slice(1)) {
      if (!sandbox.isUsed && !instances.isBusy(sandbox)) instances.dispose(sandbox);
      sandbox.isUsed = false;
    }
    this.sweepLater(instances);
  }
}
