/**
 * The frames that a link has not encoded yet, because its other end is behind. Until then they share their
 * values with the sender, so a large result for hundreds of recipients takes its memory once.
 */
import { encodedBytes } from '@stormglass/core';
import type { LinkFrame, RoleMessage } from '@stormglass/runtime';

/** The assumed size of a held frame, besides the payload of a push or of mail. */
const FRAME_BYTES = 256;

/**
 * The size of a push or of mail, whose senders hold back when the backlog is large. Other frames belong to
 * invocations under way, which keep their values in memory anyway.
 */
function payloadBytes(message: RoleMessage): number {
  switch (message.type) {
    case 'cache.update':
      return encodedBytes(message.capsule);
    case 'cache.updates':
      return message.writes.reduce((sum, [, capsule]) => sum + encodedBytes(capsule), 0);
    case 'executor.deliver':
      return message.message.length;
    case 'storage.relay':
      return payloadBytes(message.message);
    default:
      return 0;
  }
}

interface HeldFrame {
  readonly frame: LinkFrame;
  readonly bytes: number;
}

export class HeldFrames {
  /** A queue of two stacks: `shift` on a long array would move all of it. */
  #newer: HeldFrame[] = [];
  #olderReversed: HeldFrame[] = [];
  #bytes = 0;

  get size(): number {
    return this.#newer.length + this.#olderReversed.length;
  }

  /** An estimate of the memory that the frames keep alive. */
  get bytes(): number {
    return this.#bytes;
  }

  add(frame: LinkFrame): void {
    const bytes = FRAME_BYTES + (frame.type === 'message' ? payloadBytes(frame.message) : 0);
    this.#newer.push({ frame, bytes });
    this.#bytes += bytes;
  }

  /** Removes and returns the oldest frame. */
  take(): LinkFrame | undefined {
    if (this.#olderReversed.length === 0) this.#olderReversed = this.#newer.splice(0).toReversed();
    const oldest = this.#olderReversed.pop();
    this.#bytes -= oldest?.bytes ?? 0;
    return oldest?.frame;
  }

  clear(): void {
    this.#newer = [];
    this.#olderReversed = [];
    this.#bytes = 0;
  }
}
