/**
 * Issues the timestamps of one writer. Each is above every version that the writer has observed, and above
 * its earlier writes of the same key.
 */
import type { Key, WriterId } from '../base/ids.ts';
import type { MachineId } from '../base/machine.ts';
import {
  CLUSTER_RESIDUES,
  HYBRID_TICKS_PER_MS,
  type HybridTimestamp,
  nextTimestamp,
} from './hybrid-clock.ts';

export interface WriteStamper {
  /** The largest timestamp that the writer has observed, as opposed to issued. */
  readonly observed: HybridTimestamp;
  /** Orders all later writes after this timestamp. */
  readonly observe: (timestamp: HybridTimestamp) => void;
  /** @param seen the largest timestamp of the key that the write has to replace */
  readonly next: (key: Key, seen: HybridTimestamp, wallMs: number) => HybridTimestamp;
}

/** Can issue 64 timestamps per millisecond, which is enough for one sequence shared by all keys. */
class SingleMachineStamper implements WriteStamper {
  observed: HybridTimestamp = 0;
  readonly #writer: WriterId;
  #last: HybridTimestamp = 0;

  constructor(writer: WriterId) {
    this.#writer = writer;
  }

  observe(timestamp: HybridTimestamp): void {
    if (timestamp > this.observed) this.observed = timestamp;
  }

  next(_key: Key, seen: HybridTimestamp, wallMs: number): HybridTimestamp {
    this.observe(seen);
    this.#last = nextTimestamp(Math.max(this.#last, this.observed), wallMs, this.#writer);
    return this.#last;
  }
}

/** Old entries are not swept until the map has this many keys. */
const SWEEP_SIZE_MIN = 1_024;

/**
 * Can issue only 8 timestamps per millisecond, so it keeps a sequence per key. Otherwise a call that writes
 * many keys would run ahead of the wall clock.
 */
class ClusterStamper implements WriteStamper {
  observed: HybridTimestamp = 0;
  readonly #writer: WriterId;
  /** A lower bound for all future timestamps. It never decreases, even if the wall clock goes back. */
  #floor: HybridTimestamp = 0;
  #highest: HybridTimestamp = 0;
  /** The last timestamp issued for each key. An entry is kept at least until `#floor` reaches it. */
  readonly #last = new Map<Key, HybridTimestamp>();
  #sweepSize = SWEEP_SIZE_MIN;

  constructor(writer: WriterId) {
    this.#writer = writer;
  }

  observe(timestamp: HybridTimestamp): void {
    if (timestamp > this.observed) this.observed = timestamp;
  }

  next(key: Key, seen: HybridTimestamp, wallMs: number): HybridTimestamp {
    const beforeNow = Math.floor(wallMs * HYBRID_TICKS_PER_MS) - 1;
    this.#floor = Math.max(this.#floor, this.observed, beforeNow);
    this.#forgetPassed();
    const previous = Math.max(this.#floor, seen, this.#last.get(key) ?? 0);
    const next = nextTimestamp(previous, wallMs, this.#writer, CLUSTER_RESIDUES);
    this.#last.set(key, next);
    if (next > this.#highest) this.#highest = next;
    return next;
  }

  #forgetPassed(): void {
    if (this.#highest <= this.#floor) this.#last.clear();
    else if (this.#last.size >= this.#sweepSize) {
      for (const [key, last] of this.#last) if (last <= this.#floor) this.#last.delete(key);
    } else return;
    this.#sweepSize = Math.max(SWEEP_SIZE_MIN, 2 * this.#last.size);
  }
}

/** @param machine the writer's machine in a cluster; `undefined` on a single server */
export const writeStamper = (writer: WriterId, machine: MachineId | undefined): WriteStamper =>
  machine === undefined ? new SingleMachineStamper(writer) : new ClusterStamper(writer);
