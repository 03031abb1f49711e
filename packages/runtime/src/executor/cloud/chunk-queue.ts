/**
 * Sends the chunks of one stream in order, one message at a time. Chunks that come while a message is under
 * way go out together in the next, and a function that makes them quickly does not wait for each.
 */

/** A function that runs ahead waits once this much is unsent. */
const AHEAD_BYTES_MAX = 64 * 1024;
/** Further chunks are refused, since a host that ignores the replies would fill the server's memory. */
const QUEUED_BYTES_MAX = 16 * AHEAD_BYTES_MAX;
/** Counted for each entry, so that empty chunks fill the queue too. */
const ENTRY_BYTES = 8;
/**
 * No message leaves while JavaScript runs ahead, since it holds the thread. So a function waits once it has
 * been ahead for this long, and a step that takes longer is not quick.
 */
const AHEAD_US_MAX = 10_000;
/**
 * The quick steps after which a function may run ahead. A few chunks before a long computation must not wait
 * for its end.
 */
const QUICK_STEPS_MIN = 8;
/** A slow step cancels eight quick ones. So a long burst survives a pause of the process, but not several. */
const QUICK_STEPS_MAX = 2 * QUICK_STEPS_MIN;

/** One chunk, or several that a host has passed together. */
export interface Part {
  readonly texts: readonly string[];
  /** The bytes that the part adds to the response. */
  readonly bytes: number;
}

/** `isOpen` is false once the caller has hung up. `isAhead` is set while the part is still unsent. */
type Then = (isOpen: boolean, isAhead?: true) => void;
type Send = (parts: readonly Part[], then: Then) => void;

const weightOf = ({ texts, bytes }: Part): number => bytes + ENTRY_BYTES * texts.length;

export class ChunkQueue {
  /** A message awaits its answer. */
  isSending = false;
  readonly #nowUs: () => number;
  readonly #send: Send;
  #parts: Part[] = [];
  /** Called when nothing is unsent. */
  #waiting: Then[] = [];
  #isDraining = false;
  /** The last message found the caller still there. */
  #isOpen = true;
  /** The bytes that are queued or under way. */
  #unsentBytes = 0;
  #sentUs = 0;
  /** When the function last went on after a chunk. */
  #resumedUs = -Infinity;
  #quickSteps = 0;
  #mayRunAhead = true;

  constructor(nowUs: () => number, send: Send) {
    this.#nowUs = nowUs;
    this.#send = send;
  }

  /** Calls `then` when the function may go on, which may be immediately. */
  add(part: Part, then: Then): void {
    if (this.#unsentBytes > QUEUED_BYTES_MAX) {
      then(false);
      return;
    }
    const nowUs = this.#nowUs();
    const isQuick = nowUs - this.#resumedUs < AHEAD_US_MAX;
    this.#quickSteps = isQuick
      ? Math.min(this.#quickSteps + 1, QUICK_STEPS_MAX)
      : Math.max(this.#quickSteps - QUICK_STEPS_MIN, 0);
    this.#parts.push(part);
    this.#unsentBytes += weightOf(part);
    const runsAhead =
      this.#mayRunAhead &&
      isQuick &&
      this.#quickSteps >= QUICK_STEPS_MIN &&
      this.#unsentBytes < AHEAD_BYTES_MAX &&
      (!this.isSending || nowUs - this.#sentUs < AHEAD_US_MAX);
    if (runsAhead) this.#resumedUs = nowUs;
    else this.#waiting.push(then);
    if (!this.isSending) this.#sendQueued();
    if (runsAhead) then(true, true);
  }

  /** Calls `then` when every chunk has been sent, or the caller has hung up. Only one may wait at a time. */
  whenSent(then: Then): void {
    if (!this.isSending) then(this.#isOpen);
    else if (this.#isDraining) then(false);
    else {
      this.#isDraining = true;
      this.#waiting.push(then);
    }
  }

  /** Call at a hang-up, so that the function hears of it at its next chunk. */
  stopRunningAhead(): void {
    this.#mayRunAhead = false;
  }

  #sendQueued(): void {
    const parts = this.#parts;
    this.#parts = [];
    this.isSending = true;
    this.#sentUs = this.#nowUs();
    this.#send(parts, (isOpen) => {
      this.#unsentBytes -= parts.reduce((sum, part) => sum + weightOf(part), 0);
      if (isOpen && this.#parts.length > 0) this.#sendQueued();
      else this.#release(isOpen);
    });
  }

  #release(isOpen: boolean): void {
    const waiting = this.#waiting;
    [this.#parts, this.#waiting, this.#unsentBytes] = [[], [], 0];
    [this.isSending, this.#isDraining, this.#isOpen] = [false, false, isOpen];
    if (waiting.length > 0) this.#resumedUs = this.#nowUs();
    for (const then of waiting) then(isOpen);
  }
}
