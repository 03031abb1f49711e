/**
 * The messages of a worker, in order. When dealing with one has kept the thread for a while, those
 * behind it are old by now: what has come meanwhile is read first, and what says that something is over
 * goes before what would begin it. What may take as long again goes last.
 */
import type { LinkFrameOf } from '@stormglass/runtime';

/** Dealing with a message that takes no longer keeps nobody waiting. */
const HELD_MS = 25;

export interface HeldInboxOptions {
  readonly nowMs: () => number;
  /** Calls back when the sockets have been read once more. */
  readonly afterReading: (callback: () => void) => void;
  readonly deliver: (frame: LinkFrameOf<'message'>) => void;
}

/** Lower ones go first. */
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
    // What came while these were dealt with is behind them.
    this.#held = [...frames, ...this.#held];
  };
}
