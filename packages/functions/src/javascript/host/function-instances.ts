/**
 * The instances of one version of one function on one executor, and the calls that wait for one.
 *
 * Instances share isolates, which makes a further one six times cheaper. Where one call breaks an
 * isolate (an endless loop, too much memory) the others in it are run again, and from then on each
 * instance of this function has an isolate of its own.
 */
import type { FunctionDefinition } from '@stormglass/core';
import type { ActiveCall } from './active-call.ts';
import type { Instance } from './instance.ts';
import type { Sandbox } from './sandbox.ts';

const SHARED_BY_MAX = 16;
const SANDBOXES_MAX = 8;
/** What the heaps of one function may take together, each at its limit. */
const HEAPS_MB_MAX = 768;

export class FunctionInstances {
  readonly definition: FunctionDefinition;
  /** In the order in which they came. */
  readonly waiting = new Set<ActiveCall>();
  /** Grows with every use of any function. */
  lastUse = 0;
  /** The next turn looks whether those who wait get another instance. */
  isGrowing = false;
  readonly #sandboxes = new Set<Sandbox>();
  /** The oldest first: the first ones are used most, and the last ones become idle. */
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

  /** Where a further instance may be opened; `new`: in an isolate of its own. */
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

  /** Its call was ended in the middle, and may have left its variables so. */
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
