/**
 * Writes the changes of an optimistic table, which are already visible. Changes made during a write are
 * batched into the next write. A failed write is logged, and retried until the scope ends.
 */
import { oneAtATime } from '@stormglass/core';
import type { Store } from '@stormglass/runtime';
import type { ControlPorts } from '../ports/ports.ts';
import type { StoredChanges } from '../protocol/table-topics.ts';
import { repeat, type Scope, sleep } from '../service/repeat.ts';

export const WRITE_RETRY_MS = 1_000;

interface LateWritesDependencies {
  readonly store: Store;
  readonly prefix: string;
  readonly scope: Scope;
  readonly warn: ControlPorts['warn'];
  readonly has: (key: string) => boolean;
  /** The records that the table has under these keys now. */
  readonly encode: (keys: readonly string[]) => StoredChanges;
}

export class LateWrites {
  readonly #deps: LateWritesDependencies;
  readonly #dirty = new Set<string>();
  /** The new key of each moved record by its old key, until the move is written. */
  readonly #moves = new Map<string, string>();
  readonly #inTurn = oneAtATime();
  #lastWrite = Promise.resolve();
  #isWritePlanned = false;
  #isFailing = false;
  #isRetrying = false;

  constructor(deps: LateWritesDependencies) {
    this.#deps = deps;
  }

  noteMove(from: string, to: string): void {
    for (const [old, key] of this.#moves) if (key === from) this.#moves.set(old, to);
    this.#moves.set(from, to);
  }

  /** Resolves after the next attempt to write, which includes `keys`. */
  plan(keys: readonly string[] = []): Promise<void> {
    for (const key of keys) this.#dirty.add(key);
    if (!this.#isWritePlanned) this.#lastWrite = this.#inTurn(() => this.#write());
    this.#isWritePlanned = true;
    return this.#lastWrite;
  }

  whenTried(): Promise<void> {
    return this.#lastWrite;
  }

  async flush(): Promise<void> {
    await this.#lastWrite;
    if (this.#dirty.size > 0) await this.plan();
  }

  async #write(): Promise<void> {
    const { store, prefix, warn, has, encode } = this.#deps;
    const keys = [...this.#dirty];
    this.#dirty.clear();
    this.#isWritePlanned = false;
    const removed = keys.filter((key) => !has(key));
    const prefixed = (key: string): string => prefix + key;
    try {
      const entries = encode(keys).flatMap(([key, bytes]) =>
        bytes === null ? [] : { key: prefixed(key), bytes },
      );
      await store.save(entries, removed.map(prefixed));
      for (const key of removed) this.#moves.delete(key);
      this.#isFailing = false;
    } catch (error) {
      if (!this.#isFailing)
        warn(error, `changes in ${prefix} cannot be stored: a restart would lose them`);
      this.#isFailing = true;
      for (const key of keys) this.#dirty.add(key);
      // Still try the removals. They need no free space, and a revoked cookie must not become valid after a
      // restart.
      const revoked = removed.filter((key) => !has(this.#moves.get(key) ?? key));
      if (revoked.length > 0) await store.remove(revoked.map(prefixed)).catch(() => undefined);
      if (!this.#isRetrying) void this.#retry();
    }
  }

  async #retry(): Promise<void> {
    const { scope } = this.#deps;
    this.#isRetrying = true;
    await sleep(scope, WRITE_RETRY_MS);
    const attempt = async (): Promise<true | undefined> => {
      if (this.#isFailing) await this.plan();
      this.#isRetrying = this.#isFailing;
      return this.#isFailing ? undefined : true;
    };
    await repeat(scope, attempt, WRITE_RETRY_MS);
  }
}
