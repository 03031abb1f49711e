/**
 * A FIFO semaphore that limits how many asynchronous tasks run concurrently, overall or per key.
 */

/** The part of an `AbortSignal` that a wait needs. */
interface Abortable {
  readonly aborted: boolean;
  readonly reason: unknown;
  addEventListener(type: 'abort', listener: () => void): void;
  removeEventListener(type: 'abort', listener: () => void): void;
}

interface EntryOptions {
  /** Takes all of the key's slots, like the writer of a readers-writer lock. */
  readonly isExclusive?: boolean;
  /** Aborts the wait. The promise then rejects with the signal's reason, and no slot is taken. */
  readonly signal?: Abortable;
}

interface Waiter {
  readonly isExclusive: boolean;
  readonly admit: () => void;
}

interface Line {
  /** The number of slots in use. `Infinity` while they are held exclusively. */
  taken: number;
  readonly waiting: Waiter[];
}

export class Limiter {
  readonly #places: number;
  /** Contains only the keys that are currently held or waited for. */
  readonly #lines = new Map<string | undefined, Line>();

  /** @param places the number of slots per key */
  constructor(places: number) {
    this.#places = places;
  }

  isBusy(key?: string): boolean {
    return this.#lines.has(key);
  }

  /**
   * Runs the task once a slot is free, and never synchronously. A failed task rejects only its own promise. A
   * task that awaits a later task of the same key can deadlock.
   */
  run<Value>(task: () => Value | PromiseLike<Value>, key?: string): Promise<Value> {
    const done = Promise.resolve(this.enter(key)).then(() => task());
    const leave = (): void => this.leave(key);
    done.then(leave, leave);
    return done;
  }

  /** Takes a slot until {@link leave}. Returns a promise to wait for, or `undefined` if a slot was free. */
  enter(
    key?: string,
    { isExclusive = false, signal }: EntryOptions = {},
  ): Promise<void> | undefined {
    if (signal?.aborted === true) return Promise.reject(signal.reason);
    const line = this.#lines.get(key) ?? { taken: 0, waiting: [] };
    this.#lines.set(key, line);
    const { waiting } = line;
    if (waiting.length === 0 && this.#take(line, isExclusive)) return undefined;
    return new Promise((resolve, reject) => {
      const giveUp = (): void => {
        waiting.splice(waiting.indexOf(waiter), 1);
        reject(signal?.reason);
        this.#admit(key, line);
      };
      const admit = (): void => {
        signal?.removeEventListener('abort', giveUp);
        resolve();
      };
      const waiter = { isExclusive, admit };
      waiting.push(waiter);
      signal?.addEventListener('abort', giveUp);
    });
  }

  leave(key?: string): void {
    const line = this.#lines.get(key);
    if (line === undefined) return;
    line.taken = line.taken === Infinity ? 0 : line.taken - 1;
    this.#admit(key, line);
  }

  #take(line: Line, isExclusive: boolean): boolean {
    const isFree = line.taken < (isExclusive ? 1 : this.#places);
    if (isFree) line.taken += isExclusive ? Infinity : 1;
    return isFree;
  }

  #admit(key: string | undefined, line: Line): void {
    const { waiting } = line;
    while (waiting[0] !== undefined && this.#take(line, waiting[0].isExclusive))
      waiting.shift()?.admit();
    if (line.taken === 0 && waiting.length === 0) this.#lines.delete(key);
  }
}

/** {@link Limiter.run} without a key, as a function that can be passed on. */
export type InTurn = <Value>(task: () => Value | PromiseLike<Value>) => Promise<Value>;

export function fewAtATime(places: number): InTurn {
  const limiter = new Limiter(places);
  return (task) => limiter.run(task);
}

/** Makes a lock. */
export const oneAtATime = (): InTurn => fewAtATime(1);
