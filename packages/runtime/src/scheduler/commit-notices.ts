/**
 * Tells the caches of an attempt what it has committed. A large commit is told part by part, each in a turn
 * of its own.
 */
import type { CacheId, Capsule, Key } from '@stormglass/core';
import type { Pieces } from '../turns/pieces.ts';
import type { Ports } from '../ports/ports.ts';
import { partsOfWrites } from '../turns/write-parts.ts';
import { sendFinish } from './attempt-messages.ts';
import type { Invocation } from './invocation.ts';

interface CommitNotice {
  readonly caches: readonly CacheId[];
  readonly committed: ReadonlyMap<Key, Capsule>;
  readonly attempt: number;
  /** The attempt ends with this commit; false for a flush. */
  readonly final: boolean;
}

export class CommitNotices {
  readonly #ports: Ports;
  readonly #pieces: Pieces;
  readonly #writesPerPartMax: number | undefined;

  constructor(ports: Ports, pieces: Pieces, writesPerPartMax: number | undefined) {
    this.#ports = ports;
    this.#pieces = pieces;
    this.#writesPerPartMax = writesPerPartMax;
  }

  /** `sent` runs when the last part has left: before this returns, unless the commit is large. */
  send(invocation: Invocation, notice: CommitNotice, sent: () => void): void {
    const parts = partsOfWrites(notice.committed, this.#writesPerPartMax);
    if (parts.length <= 1) {
      sendFinish(invocation, notice, this.#ports);
      sent();
      return;
    }
    this.#pieces.eachAlone(
      parts,
      (committed) => {
        const final = notice.final && committed === parts.at(-1);
        // An earlier part may be lost: the cache must not take its writes for abandoned.
        sendFinish(invocation, { ...notice, committed, final, isUncertain: true }, this.#ports);
      },
      sent,
    );
  }
}
