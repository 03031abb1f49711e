/**
 * Delivers the signals for one run or one address one at a time, in commit order. Storage provides that order
 * only within each node, and only while nothing fails.
 */
import type { SignalNote } from '@stormglass/runtime';

/**
 * Returns `unordered`, without doing anything, if the signal's effect depends on notes that committed
 * earlier.
 */
export type Delivery = (isInOrder: boolean) => Promise<'unordered' | undefined>;

interface Entry {
  readonly note: SignalNote;
  readonly deliver: Delivery;
  readonly done: PromiseWithResolvers<void>;
  /** Whether every note that had committed when this note arrived has been received. */
  isInOrder: boolean;
}

const lineOf = ({ run, address }: Pick<SignalNote, 'run' | 'address'>): string =>
  address === undefined ? run : JSON.stringify([address.dag, address.name]);

/**
 * Compares by commit time, not call time: a run that calls first may commit last, and a worker's clock may be
 * wrong or set back. A note without these fields keeps its place.
 */
const isLater = (a: SignalNote, b: SignalNote): boolean =>
  a.segment === b.segment
    ? (a.order ?? 0) > (b.order ?? Infinity)
    : (a.committedAtMs ?? 0) > (b.committedAtMs ?? Infinity);

export class SignalLines {
  readonly #lines = new Map<string, Entry[]>();
  readonly #whenTaken: (note: SignalNote) => Promise<void>;

  /** @param whenTaken resolves when every note committed so far has been received */
  constructor(whenTaken: (note: SignalNote) => Promise<void>) {
    this.#whenTaken = whenTaken;
  }

  isBusy(note: Pick<SignalNote, 'run' | 'address'>): boolean {
    return this.#lines.has(lineOf(note));
  }

  /** Resolves when the signals currently queued for this address have been delivered. */
  async whenDelivered(address: SignalNote['address']): Promise<void> {
    const line = this.#lines.get(lineOf({ run: '', address })) ?? [];
    await Promise.allSettled(line.map(({ done }) => done.promise));
  }

  /** Resolves when the signal has been delivered. */
  add(note: SignalNote, deliver: Delivery): Promise<void> {
    const name = lineOf(note);
    const entry = { note, deliver, done: Promise.withResolvers<void>(), isInOrder: false };
    const line = this.#lines.get(name);
    if (line === undefined) void this.#work(name, [entry]);
    else line.splice(line.findLastIndex((one) => !isLater(one.note, note)) + 1, 0, entry);
    return entry.done.promise;
  }

  async #work(name: string, line: Entry[]): Promise<void> {
    this.#lines.set(name, line);
    for (let first = line[0]; first !== undefined; first = line[0]) {
      try {
        if ((await first.deliver(first.isInOrder)) === 'unordered') {
          const present = [...line];
          await this.#whenTaken(first.note);
          for (const note of present) note.isInOrder = true;
          continue;
        }
        first.done.resolve();
      } catch (error) {
        first.done.reject(error);
      }
      line.splice(line.indexOf(first), 1);
    }
    this.#lines.delete(name);
  }
}
