/**
 * The client's writes that storage has not answered. One may be lost and sent again after the next one, and
 * nobody may know a dot of a writer without the earlier ones (a_latest, protocols.md 2.4): so each write
 * carries those of its key that are unanswered.
 */
import { type Capsule, joinCopies, type Key } from '@stormglass/core';
import type { MessageOf } from '../protocol/role-message.ts';

type Stored = MessageOf<'storage.write-result'>;

interface Write {
  readonly capsule: Capsule;
  readonly answer: Promise<Stored>;
  /** The write of the key that was sent after it. */
  next?: Write;
}

interface OfKey {
  carried: Capsule;
  last: Write;
  readonly writes: Set<Write>;
}

export class UnansweredWrites {
  readonly #byKey = new Map<Key, OfKey>();

  /** With a failure in the answer the write has not taken effect, nor will it through another one. */
  async send(
    key: Key,
    capsule: Capsule,
    store: (sent: Capsule) => Promise<Stored>,
  ): Promise<Stored> {
    const before = this.#byKey.get(key);
    const carried = joinCopies(before?.carried, capsule);
    const write: Write = { capsule, answer: store(carried) };
    if (before !== undefined) before.last.next = write;
    const ofKey = before ?? { carried, last: write, writes: new Set<Write>() };
    ofKey.carried = carried;
    ofKey.last = write;
    ofKey.writes.add(write);
    this.#byKey.set(key, ofKey);
    const stored = await write.answer;
    ofKey.writes.delete(write);
    if (ofKey.writes.size === 0) this.#byKey.delete(key);
    if (stored.failure === undefined || stored.failure.type === 'lattice-mismatch') return stored;
    if (ofKey.writes.size > 0)
      ofKey.carried = Array.from(ofKey.writes, (one) => one.capsule).reduce((a, b) =>
        joinCopies(a, b),
      );
    const carriers: Promise<Stored>[] = [];
    for (let later = write.next; later !== undefined; later = later.next)
      carriers.push(later.answer);
    const isMade = (await Promise.all(carriers)).some(
      ({ failure, earlier }) => (failure ?? earlier) === undefined,
    );
    return isMade ? { ...stored, failure: undefined } : stored;
  }
}
