/**
 * The gateway's writes that storage has not answered yet. A lost write may be retried after a later one,
 * but a writer's dot must never be visible without its earlier dots (docs/internals/protocol.md#versions). So
 * each write is sent joined with the unanswered writes of its key.
 */
import { type Capsule, joinCopies, type Key } from '@stormglass/core';
import type { MessageOf } from '../protocol/role-message.ts';

export type WriteReply = MessageOf<'storage.write-result'> & {
  /** The request was sent more than once. */
  readonly isRepeated: boolean;
};

interface PendingWrite {
  readonly capsule: Capsule;
  readonly answer: Promise<WriteReply>;
  /** The next write of the same key. */
  next?: PendingWrite;
}

interface KeyWrites {
  joinedPending: Capsule;
  last: PendingWrite;
  readonly writes: Set<PendingWrite>;
}

export class UnansweredWrites {
  readonly #byKey = new Map<Key, KeyWrites>();

  /**
   * Sends a write. A failure in the reply means that the write had no effect, not even as part of a later
   * write.
   */
  async send(
    key: Key,
    capsule: Capsule,
    store: (sent: Capsule) => Promise<WriteReply>,
  ): Promise<WriteReply> {
    const before = this.#byKey.get(key);
    const joinedPending = joinCopies(before?.joinedPending, capsule);
    const write: PendingWrite = { capsule, answer: store(joinedPending) };
    if (before !== undefined) before.last.next = write;
    const pending = before ?? { joinedPending, last: write, writes: new Set<PendingWrite>() };
    pending.joinedPending = joinedPending;
    pending.last = write;
    pending.writes.add(write);
    this.#byKey.set(key, pending);
    const reply = await write.answer;
    pending.writes.delete(write);
    if (pending.writes.size === 0) this.#byKey.delete(key);
    if (reply.failure === undefined || reply.failure.type === 'lattice-mismatch') return reply;
    if (pending.writes.size > 0)
      pending.joinedPending = Array.from(pending.writes, (one) => one.capsule).reduce((a, b) =>
        joinCopies(a, b),
      );
    const laterReplies: Promise<WriteReply>[] = [];
    for (let later = write.next; later !== undefined; later = later.next)
      laterReplies.push(later.answer);
    const tookEffect = (await Promise.all(laterReplies)).some(
      ({ failure, earlier }) => (failure ?? earlier) === undefined,
    );
    return tookEffect ? { ...reply, failure: undefined } : reply;
  }
}
