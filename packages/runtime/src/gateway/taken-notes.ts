/**
 * Tracks the outbox reader's position at each storage node, and the callers that are waiting for it to
 * advance.
 */
import type { StorageId } from '@stormglass/core';
import type { NoteCursor } from '../protocol/values/note.ts';

interface Waiter {
  readonly node: StorageId;
  readonly end: NoteCursor;
  readonly resolve: () => void;
}

/**
 * Whether `cursor` has reached `end`. A cursor from a later term has, because the reader has then scanned the
 * whole store. If `after` is set, that scan is still in progress.
 */
const covers = (cursor: NoteCursor | undefined, end: NoteCursor): boolean =>
  cursor !== undefined &&
  cursor.after === undefined &&
  (cursor.term === end.term ? cursor.position >= end.position : cursor.term > end.term);

export class TakenNotes {
  readonly #cursors = new Map<StorageId, NoteCursor | undefined>();
  readonly #waiters = new Set<Waiter>();

  /** The reader is done with the notes before this cursor. */
  set(node: StorageId, cursor: NoteCursor | undefined): void {
    this.#cursors.set(node, cursor);
    for (const waiter of this.#waiters)
      if (waiter.node === node && covers(cursor, waiter.end)) {
        this.#waiters.delete(waiter);
        waiter.resolve();
      }
  }

  async whenReached(node: StorageId, end: NoteCursor): Promise<void> {
    if (!covers(this.#cursors.get(node), end))
      await new Promise<void>((resolve) => void this.#waiters.add({ node, end, resolve }));
  }
}
