/**
 * The instances of all functions of one executor. Idle isolates are disposed of when their version is
 * replaced, when the pool is full, or after a burst of concurrent calls.
 */
import type { FunctionDefinition } from '@stormglass/core';
import { FunctionInstances } from './function-instances.ts';

/** A function's additional isolates are disposed of after one to two such periods without use. */
const REST_MS = 10_000;
/** Busy isolates may exceed the pool's size by this factor; beyond that, calls wait. */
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

  /** Evicts idle isolates to fit one more. Returns false if too many are busy. */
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

  /** Schedules the disposal of unused isolates. Call this whenever a call has ended. */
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

  /** @returns how many isolates were disposed of */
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

  /** Keeps the first isolate, which is used most. */
  #disposeRested(instances: FunctionInstances): void {
    for (const sandbox of [...instances.sandboxes].slice(1)) {
      if (!sandbox.isUsed && !instances.isBusy(sandbox)) instances.dispose(sandbox);
      sandbox.isUsed = false;
    }
    this.sweepLater(instances);
  }
}
