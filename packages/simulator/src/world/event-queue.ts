/**
 * Virtual time and all pending turns: a binary heap ordered by time, then by insertion.
 */
import { assert, must } from '@stormglass/core';
import type { Cancel } from '@stormglass/runtime';

interface Entry {
  readonly atUs: number;
  readonly order: number;
  /** Cleared on cancellation. The entry stays in the heap until it is the first. */
  run: (() => void) | undefined;
}

/** A turn may overtake a long chain of promises. One that is further off would make it look like a hang. */
const OVERTAKING_US_MAX = 1_000_000;

const comesBefore = (a: Entry, b: Entry): boolean =>
  a.atUs < b.atUs || (a.atUs === b.atUs && a.order < b.order);

export class EventQueue {
  readonly #heap: Entry[] = [];
  #nowUs = 0;
  #order = 0;

  /** Microseconds of virtual time since the simulation started. */
  get nowUs(): number {
    return this.#nowUs;
  }

  /**
   * Runs `run` as a turn of its own at `atUs`, after everything inserted before for the same time.
   */
  at(atUs: number, run: () => void): Cancel {
    assert(Number.isFinite(atUs), 'Not a time');
    const entry: Entry = {
      atUs: Math.max(this.#nowUs, Math.round(atUs)),
      order: this.#order,
      run,
    };
    this.#order += 1;
    this.#insert(entry);
    return () => {
      entry.run = undefined;
    };
  }

  after(delayUs: number, run: () => void): Cancel {
    return this.at(this.#nowUs + delayUs, run);
  }

  /** Stops the run from outside a turn, as an exception in a turn does. */
  readonly throwSoon = (thrown: unknown): void => {
    this.after(0, () => {
      throw thrown;
    });
  };

  /** Resolves after this much virtual time. */
  wait(durationMs: number): Promise<void> {
    return new Promise((resolve) => {
      this.after(durationMs * 1000, resolve);
    });
  }

  /** Whether no turn is due within `us`. */
  protected pausesFor(us: number): boolean {
    while (this.#heap.length > 0 && this.#heap[0]?.run === undefined) this.#removeFirst();
    return (this.#heap[0]?.atUs ?? Infinity) - this.#nowUs > us;
  }

  /** How many more rounds of promises run before the next turn, after the one that follows every turn. */
  extraRounds(): number {
    return this.pausesFor(OVERTAKING_US_MAX) ? 1 : 0;
  }

  /** Runs the next turn; false when there is none. */
  runNext(): boolean {
    for (let entry = this.#removeFirst(); entry !== undefined; entry = this.#removeFirst()) {
      if (entry.run === undefined) continue;
      this.#nowUs = entry.atUs;
      entry.run();
      return true;
    }
    return false;
  }

  #insert(entry: Entry): void {
    const heap = this.#heap;
    let index = heap.length;
    heap.push(entry);
    while (index > 0) {
      const parentIndex = (index - 1) >>> 1;
      const parent = must(heap[parentIndex], 'a parent in the heap');
      if (comesBefore(parent, entry)) break;
      heap[index] = parent;
      index = parentIndex;
    }
    heap[index] = entry;
  }

  #removeFirst(): Entry | undefined {
    const heap = this.#heap;
    const first = heap[0];
    const last = heap.pop();
    if (first === undefined || last === undefined || heap.length === 0) return first;
    let index = 0;
    for (;;) {
      const left = heap[2 * index + 1];
      const right = heap[2 * index + 2];
      if (left === undefined) break;
      const isRight = right !== undefined && comesBefore(right, left);
      const child = isRight ? right : left;
      if (comesBefore(last, child)) break;
      heap[index] = child;
      index = 2 * index + (isRight ? 2 : 1);
    }
    heap[index] = last;
    return first;
  }
}
