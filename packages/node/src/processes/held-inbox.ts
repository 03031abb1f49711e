/**
 * Delivers a worker's messages in order, except after a delivery that blocked the thread. The queued
 * messages may be stale by then, so the inbox first reads the sockets again, then delivers
 * cancellations first and starts of untried functions, which may block again, last.
 */
import type { LinkFrameOf } from '@stormglass/runtime';

/** A delivery that takes longer than this has blocked the thread. */
const HELD_MS = 25;

export interface HeldInboxOptions {
  readonly nowMs: () => number;
  /** Calls back when the sockets have been read once more. */
  readonly afterReading: (callback: () => void) => void;
  readonly deliver: (frame: LinkFrameOf<'message'>) => void;
}

/** Lower ranks are delivered first. */
const rankOf = ({ message }: LinkFrameOf<'message'>): number => {
  if (message.type === 'executor.cancel') return 0;
  return message.type === 'executor.start' && message.isUntried === true ? 2 : 1;
};

export class HeldInbox {
  readonly #options: HeldInboxOptions;
  #held: LinkFrameOf<'message'>[] = [];
  #isReading = false;

  constructor(options: HeldInboxOptions) {
    this.#options = options;
  }

  receive(frame: LinkFrameOf<'message'>): void {
    if (this.#isReading) this.#held.push(frame);
    else this.#deliver(frame);
  }

  #deliver(frame: LinkFrameOf<'message'>): void {
    const { nowMs, deliver, afterReading } = this.#options;
    const beganMs = nowMs();
    deliver(frame);
    if (this.#isReading || nowMs() - beganMs <= HELD_MS) return;
    this.#isReading = true;
    afterReading(this.#goOn);
  }

  readonly #goOn = (): void => {
    this.#isReading = false;
    const frames = this.#held.toSorted((a, b) => rankOf(a) - rankOf(b));
    this.#held = [];
    while (frames.length > 0 && !this.#isReading) {
      const next = frames.shift();
      if (next !== undefined) this.#deliver(next);
    }
    // Messages that arrived during this loop go behind the remaining ones.
    this.#held = [...frames, ...this.#held];
  };
}
