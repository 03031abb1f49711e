/**
 * The frames that a connection has not encoded yet, because its other end is behind. Until then they share
 * their values with the sender, so a large result for hundreds of recipients takes its memory once.
 */
interface HeldFrame<Frame> {
  readonly frame: Frame;
  readonly bytes: number;
}

export class HeldFrames<Frame> {
  /** A queue of two stacks: `shift` on a long array would move all of it. */
  #newer: HeldFrame<Frame>[] = [];
  #olderReversed: HeldFrame<Frame>[] = [];
  #bytes = 0;

  get size(): number {
    return this.#newer.length + this.#olderReversed.length;
  }

  /** An estimate of the memory that the frames keep alive. */
  get bytes(): number {
    return this.#bytes;
  }

  add(frame: Frame, bytes: number): void {
    this.#newer.push({ frame, bytes });
    this.#bytes += bytes;
  }

  /** Removes and returns the oldest frame. */
  take(): Frame | undefined {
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
