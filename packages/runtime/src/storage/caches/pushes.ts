/**
 * Sends new values to the caches that hold their keys.
 */
import {
  type Capsule,
  type CapsuleOrAbsent,
  deltaSince,
  encodedBytes,
  type Key,
} from '@stormglass/core';
import { type DeltaSizes, PUSH_BACKLOG_BYTES_MAX } from '../../limits.ts';
import type { Address, Transport } from '../../ports/transport.ts';
import { partsOfWrites } from '../../turns/write-parts.ts';
import type { ValueChange } from '../values/node-values.ts';
import type { CacheIndex } from './cache-index.ts';

interface PushesParts {
  readonly address: Address;
  readonly transport: Transport;
  readonly index: CacheIndex;
  readonly deltaSizes: DeltaSizes;
}

export class Pushes {
  readonly #parts: PushesParts;

  constructor(parts: PushesParts) {
    this.#parts = parts;
  }

  /** Each cache gets the changes of one batch together. */
  send(changes: readonly ValueChange[]): void {
    const pushes = new Map<Address, [Key, Capsule][]>();
    for (const { key, before, after } of changes) {
      let update: Capsule | undefined;
      for (const cache of this.#parts.index.pushTargets(key)) {
        update ??= this.forCache(before, after);
        const pushed = pushes.get(cache);
        if (pushed === undefined) pushes.set(cache, [[key, update]]);
        else pushed.push([key, update]);
      }
    }
    for (const [cache, writes] of pushes) {
      // Several large values would not fit into one frame.
      const parts = writes.length === 1 ? [writes] : partsOfWrites(writes, Infinity);
      for (const part of parts) this.#push(cache, part);
    }
  }

  /**
   * The form in which a cache is sent `after`. A large set or map is sent as a delta, and a cache that lacks
   * `before` then fetches the whole value.
   */
  forCache(before: CapsuleOrAbsent | undefined, after: Capsule): Capsule {
    if (after.kind !== 'set' && after.kind !== 'map') return after;
    const isLarge = encodedBytes(after) >= this.#parts.deltaSizes.pushedBytesMin;
    return (isLarge ? deltaSince(before, after) : undefined) ?? after;
  }

  #push(cache: Address, writes: [Key, Capsule][]): void {
    const [only] = writes;
    const from = this.#parts.address;
    const backlogBytes = this.#parts.transport.backlogBytes?.(cache) ?? 0;
    if (only === undefined || backlogBytes >= PUSH_BACKLOG_BYTES_MAX) return;
    if (writes.length > 1)
      this.#parts.transport.send(cache, { type: 'cache.updates', from, writes });
    else {
      const [key, capsule] = only;
      this.#parts.transport.send(cache, { type: 'cache.update', from, key, capsule });
    }
  }
}
