/**
 * How far the reader of the outboxes has come at each storage node, and who waits for it to come further.
 */
import type { StorageId } from '@stormglass/core';
import type { NoteCursor } from '../protocol/values/note.ts';

interface Waiter {
  readonly node: StorageId;
  readonly end: NoteCursor;
  readonly resolve: () => void;
}

/** In a later term the reader has gone through the whole store. With `after` it is still doing so. */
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
