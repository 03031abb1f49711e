/**
 * The frames of a link that cannot be written yet: large messages, which are encoded part by part, and
 * the frames that were sent after each of them.
 */
import type { LinkFrame } from '@stormglass/runtime';

/** Each step encodes one part, and yields its bytes unless the part must not be sent. */
export type EncodingSteps = Iterator<Buffer | undefined, void>;

interface LargeMessage {
  readonly frame: LinkFrame;
  readonly steps: EncodingSteps;
  /** The encoded frames that were sent after this message and before the next large one. */
  readonly behind: Buffer[];
}

export interface PacedFramesListener {
  /** Called for each encoded frame, in the order of sending. */
  readonly released: (bytes: Buffer) => void;
  /** Called for a message whose steps threw. */
  readonly refused: (frame: LinkFrame, cause: unknown) => void;
}

export class PacedFrames {
  readonly #listener: PacedFramesListener;
  #messages: LargeMessage[] = [];
  #heldBytes = 0;

  constructor(listener: PacedFramesListener) {
    this.#listener = listener;
  }

  get isEmpty(): boolean {
    return this.#messages.length === 0;
  }

  /** Bytes of the encoded frames that wait behind a large message. */
  get heldBytes(): number {
    return this.#heldBytes;
  }

  addLarge(frame: LinkFrame, steps: EncodingSteps): void {
    this.#messages.push({ frame, steps, behind: [] });
  }

  /** Releases the frame at once, unless a large message is ahead of it. */
  addEncoded(bytes: Buffer): void {
    const last = this.#messages.at(-1);
    if (last === undefined) this.#listener.released(bytes);
    else {
      last.behind.push(bytes);
      this.#heldBytes += bytes.length;
    }
  }

  /** Encodes at least one part, and further ones until the time is over. */
  encodeFor(durationMs: number): void {
    const untilMs = performance.now() + durationMs;
    do this.#step();
    while (!this.isEmpty && performance.now() < untilMs);
  }

  clear(): void {
    this.#messages = [];
    this.#heldBytes = 0;
  }

  #step(): void {
    const [first] = this.#messages;
    if (first === undefined) return;
    try {
      const next = first.steps.next();
      if (next.done === true) this.#end(first);
      else if (next.value !== undefined) this.#listener.released(next.value);
    } catch (cause) {
      this.#end(first);
      this.#listener.refused(first.frame, cause);
    }
  }

  #end({ behind }: LargeMessage): void {
    this.#messages.shift();
    for (const bytes of behind) {
      this.#heldBytes -= bytes.length;
      this.#listener.released(bytes);
    }
  }
}
