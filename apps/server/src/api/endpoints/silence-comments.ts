/**
 * The comments that keep a function's event stream open while it is silent.
 */
import type { Timers } from '@stormglass/runtime';
import type { ResultResponse } from './result-response.ts';
import { COMMENT_MS } from './server-sent-events.ts';

const EVENT_STREAM = /^\s*text\/event-stream\s*(?:;|$)/iu;
const EMPTY_LINE = /(?:\n\n|\r\r|\n\r\n)$/u;
const TAIL_BYTES = 3;

/** Whether the body is the plain text of events. A comment would break a compressed one. */
export const takesComments = ({ headers }: ResultResponse): boolean =>
  EVENT_STREAM.test(String(headers.get('content-type'))) && !headers.has('content-encoding');

export class SilenceComments {
  readonly #timers: Pick<Timers, 'after'>;
  readonly #comment: () => void;
  /** The last bytes that were sent. An event may span several chunks. */
  #tail = '';
  #cancel: (() => void) | undefined;

  constructor(timers: Pick<Timers, 'after'>, comment: () => void) {
    this.#timers = timers;
    this.#comment = comment;
  }

  onSent(bytes: Buffer): void {
    this.#tail = (this.#tail + bytes.subarray(-TAIL_BYTES).toString('latin1')).slice(-TAIL_BYTES);
    this.stop();
    if (EMPTY_LINE.test(this.#tail)) this.#wait();
  }

  stop(): void {
    this.#cancel?.();
    this.#cancel = undefined;
  }

  #wait(): void {
    this.#cancel = this.#timers.after(COMMENT_MS, () => {
      this.#wait();
      this.#comment();
    });
  }
}
