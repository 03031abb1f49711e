/**
 * Publishes the current entry in shared memory, as a seqlock: the host's thread writes, the watchdog
 * reads. In return the watchdog publishes the process's running time.
 */

/** Index of the sequence number, which is odd while an entry is open. */
const NUMBER = 0;
const BUDGET_MS = 1;
const TEXT_BYTES = 2;
/** Index of a flag: the watchdog waits for the next entry and has to be woken. */
const IS_AWAITED = 3;
/** Index of the milliseconds for which the watchdog has seen the process run. The number wraps around. */
const RAN_MS = 4;
const HEAD_BYTES = 20;
/** Space for the call id and the function name. Longer text is truncated. */
const TEXT_BYTES_MAX = 2_048;
/** Separates the call id from the function name; neither contains a line break. */
const SEPARATOR = '\n';

/**
 * Notified of every entry into an isolate, so that the watchdog can end one that ignores its time
 * limit.
 */
export interface EntryWatch {
  readonly enter: (callId: string, budgetMs: number, functionName: string) => void;
  readonly leave: () => void;
}

export interface WatchedEntry {
  readonly number: number;
  readonly budgetMs: number;
  readonly callId: string;
  readonly functionName: string;
}

export function createWatchedMemory(): SharedArrayBuffer {
  return new SharedArrayBuffer(HEAD_BYTES + TEXT_BYTES_MAX);
}

export function createEntryWatch(memory: SharedArrayBuffer): EntryWatch {
  const head = new Int32Array(memory, 0, HEAD_BYTES / 4);
  const textBytes = new Uint8Array(memory, HEAD_BYTES);
  const encoder = new TextEncoder();
  return {
    enter: (callId, budgetMs, functionName) => {
      head[BUDGET_MS] = budgetMs;
      const text = callId + SEPARATOR + functionName;
      head[TEXT_BYTES] = encoder.encodeInto(text, textBytes).written;
      Atomics.add(head, NUMBER, 1);
      if (Atomics.exchange(head, IS_AWAITED, 0) === 1) Atomics.notify(head, NUMBER);
    },
    leave: () => {
      Atomics.add(head, NUMBER, 1);
    },
  };
}

/** The watchdog's side of {@link readerOfRunningTime}. */
export function publishRunningTime(memory: SharedArrayBuffer, ranMs: number): void {
  Atomics.store(new Int32Array(memory, 0, HEAD_BYTES / 4), RAN_MS, ranMs);
}

/** Each call of the reader gives the milliseconds for which the process has run since the call before. */
export function readerOfRunningTime(memory: SharedArrayBuffer): () => number {
  const head = new Int32Array(memory, 0, HEAD_BYTES / 4);
  let lastMs = Atomics.load(head, RAN_MS);
  return () => {
    const beforeMs = lastMs;
    lastMs = Atomics.load(head, RAN_MS);
    return lastMs >= beforeMs ? lastMs - beforeMs : lastMs - beforeMs + 2 ** 32;
  };
}

/** Changes with every entry that begins or ends; odd while one is open. */
export const entryNumber = (memory: SharedArrayBuffer): number =>
  Atomics.load(new Int32Array(memory, 0, HEAD_BYTES / 4), NUMBER);

/** Blocks until an entry after `number` begins, but at most for `timeoutMs`. */
export function waitForEntry(memory: SharedArrayBuffer, number: number, timeoutMs: number): void {
  const head = new Int32Array(memory, 0, HEAD_BYTES / 4);
  Atomics.store(head, IS_AWAITED, 1);
  Atomics.wait(head, NUMBER, number, timeoutMs);
}

/** `undefined` when no entry is open, or when it changed while it was read. */
export function readEntry(memory: SharedArrayBuffer): WatchedEntry | undefined {
  const head = new Int32Array(memory, 0, HEAD_BYTES / 4);
  const number = Atomics.load(head, NUMBER);
  if (number % 2 === 0) return undefined;
  const budgetMs = head[BUDGET_MS] ?? 0;
  // A decoder refuses shared memory, so the bytes are copied.
  const text = new Uint8Array(memory, HEAD_BYTES, head[TEXT_BYTES] ?? 0).slice();
  if (Atomics.load(head, NUMBER) !== number) return undefined;
  const [callId = '', functionName = ''] = new TextDecoder().decode(text).split(SEPARATOR);
  return { number, budgetMs, callId, functionName };
}
