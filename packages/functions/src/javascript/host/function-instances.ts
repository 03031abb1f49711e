/**
 * The instances of one function version on one executor, and the calls that wait for an instance.
 *
 * Instances share isolates, which makes an additional one six times cheaper. If a call breaks a shared
 * isolate (endless loop, out of memory), the other calls in it are retried, and each new instance of
 * the function gets its own isolate.
 */
import type { FunctionDefinition } from '@stormglass/core';
import type { ActiveCall } from './active-call.ts';
import type { Instance } from './instance.ts';
import type { Sandbox } from './sandbox.ts';

const SHARED_BY_MAX = 16;
const SANDBOXES_MAX = 8;
/** Limit on the sum of the heap limits of one function's isolates. */
const HEAPS_MB_MAX = 768;

export class FunctionInstances {
  readonly definition: FunctionDefinition;
  /** In arrival order. */
  readonly waiting = new Set<ActiveCall>();
  /** The pool's use counter at this function's last use, for LRU eviction. */
  lastUse = 0;
  /** An attempt to open another instance is scheduled for the next turn. */
  isGrowing = false;
  readonly #sandboxes = new Set<Sandbox>();
  /** Oldest first. Calls take the first idle instance, so the newest isolates fall out of use. */
  readonly #instances: Instance[] = [];
  #isSeparate = false;

  constructor(definition: FunctionDefinition) {
    this.definition = definition;
  }

  get sandboxes(): ReadonlySet<Sandbox> {
    return this.#sandboxes;
  }

  get isEmpty(): boolean {
    return this.#instances.length === 0;
  }

  get size(): number {
    return this.#instances.length;
  }

  takeIdle(): Instance | undefined {
    for (const instance of this.#instances) {
      if (instance.isBusy) continue;
      instance.isBusy = true;
      instance.sandbox.isUsed = true;
      return instance;
    }
    return undefined;
  }

  /** The sandbox for another instance: an existing one, `new`, or `undefined` at the limit. */
  roomFor(): Sandbox | 'new' | undefined {
    if (!this.#isSeparate) {
      for (const sandbox of this.#sandboxes) {
        if (sandbox.instances < SHARED_BY_MAX && sandbox.hasHeapLeft) return sandbox;
      }
    }
    const heapsMax = Math.max(1, Math.floor(HEAPS_MB_MAX / this.definition.memoryMb));
    const sandboxesMax = this.#isSeparate ? heapsMax : Math.min(SANDBOXES_MAX, heapsMax);
    return this.#sandboxes.size < sandboxesMax ? 'new' : undefined;
  }

  keep(instance: Instance): void {
    this.#sandboxes.add(instance.sandbox);
    this.#instances.push(instance);
  }

  /** Drops an instance whose call was interrupted and may have left module variables inconsistent. */
  discard(instance: Instance): void {
    const index = this.#instances.indexOf(instance);
    if (index !== -1) this.#instances.splice(index, 1);
    instance.release();
    if (!this.#instances.some(({ sandbox }) => sandbox === instance.sandbox)) {
      this.dispose(instance.sandbox);
    }
  }

  isBusy(sandbox: Sandbox): boolean {
    return this.#instances.some((instance) => instance.isBusy && instance.sandbox === sandbox);
  }

  dispose(sandbox: Sandbox): void {
    this.#sandboxes.delete(sandbox);
    const left = this.#instances.filter((instance) => instance.sandbox !== sandbox);
    this.#instances.splice(0, this.#instances.length, ...left);
    sandbox.dispose();
  }

  separate(): void {
    this.#isSeparate = true;
  }
}
