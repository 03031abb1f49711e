/**
 * The causal past of every write in a recorded run, derived from the versions read and from DAG order.
 * Each execution is its own session, so only reads order executions. The implementation's dependencies
 * are never consulted: clocks only identify versions, and LWW versions are identified by value.
 */
import type { VersionVector } from '@stormglass/contract';
import { assert, type InvocationId, type Key, must } from '@stormglass/core';
import type { RecordedMerge, RecordedRead, RecordedRun } from './recorded-run.ts';

/** The write of one execution; executions and writes have the same numbers. */
interface Write {
  readonly key: Key;
  readonly value: string;
  readonly clock: readonly (readonly [string, number])[];
}

/** A version with no writer but `lww` belongs to a last-writer-wins register. */
const isLastWriterWins = (version: VersionVector): boolean =>
  Object.keys(version).every((writer) => writer === 'lww');

const covers = (version: VersionVector, clock: Write['clock']): boolean =>
  clock.every(([writer, count]) => (version[writer] ?? 0) >= count);

export class GroundTruth {
  readonly #writes: readonly Write[];
  readonly #numbers: ReadonlyMap<InvocationId, number>;
  readonly #ofKey = new Map<Key, number[]>();
  readonly #ofValue = new Map<string, number>();
  /** For each write: itself and its causal past. */
  readonly #pasts: readonly WriteSet[];
  readonly #visible = new Map<RecordedRead, readonly number[]>();
  readonly #known = new Map<RecordedRead, WriteSet>();

  constructor({ executions, merges }: RecordedRun) {
    this.#writes = executions.map(({ plan, written }) => ({
      key: plan.writes,
      value: plan.value,
      clock: Object.entries(written),
    }));
    this.#numbers = new Map(executions.map(({ plan }, number) => [plan.invocation, number]));
    for (const [number, { key, value }] of this.#writes.entries()) {
      this.#ofKey.set(key, [...this.writesOf(key), number]);
      this.#ofValue.set(value, number);
    }
    const pasts = this.#writes.map(() => this.emptySet());
    this.#pasts = pasts;
    const done = new Set<number>();
    // No write is read before storage has it, so merge order is a causal order.
    for (const { invocation } of merges) {
      const number = this.numberOf(invocation);
      const past = must(pasts[number], 'a past of every write');
      for (const read of must(executions[number], 'an execution of every write').reads) {
        const isCommitted = this.visibleIn(read).every((seen) => done.has(seen));
        assert(isCommitted, `${invocation} read what was not committed yet`);
        past.addAll(this.knownTo(read));
      }
      past.add(number);
      done.add(number);
    }
  }

  emptySet(): WriteSet {
    return new WriteSet(this.#writes.length);
  }

  numberOf(invocation: InvocationId): number {
    return must(this.#numbers.get(invocation), `${invocation} has committed`);
  }

  writesOf(key: Key): readonly number[] {
    return this.#ofKey.get(key) ?? [];
  }

  pastOf(write: number): WriteSet {
    return must(this.#pasts[write], 'a past of every write');
  }

  /**
   * The writes contained in the version that a read returned. For an LWW version this is only the write
   * whose value the function saw.
   */
  visibleIn(read: RecordedRead): readonly number[] {
    const visible = this.#visible.get(read) ?? this.#findVisible(read);
    this.#visible.set(read, visible);
    return visible;
  }

  /** All writes that a read knows of: those in its version, and what happened before them. */
  knownTo(read: RecordedRead): WriteSet {
    const known = this.#known.get(read) ?? this.closureOf(this.visibleIn(read));
    this.#known.set(read, known);
    return known;
  }

  /** These writes and all that happened before them. */
  closureOf(writes: readonly number[]): WriteSet {
    const known = this.emptySet();
    for (const write of writes) known.addAll(this.pastOf(write));
    return known;
  }

  /**
   * The writes that a merge lost: stored or incoming, but not in the past of the result.
   * @param held key → the write that its LWW register holds; updated in place
   */
  lostIn(merge: RecordedMerge, held: Map<Key, number>): readonly number[] {
    const { key, before, after } = merge;
    const incoming = this.numberOf(merge.invocation);
    if (isLastWriterWins(after)) {
      const holding = held.get(key);
      const kept = merge.isNewest || holding === undefined ? incoming : holding;
      held.set(key, kept);
      const known = this.pastOf(kept);
      return [holding ?? incoming, incoming].filter((write) => !known.has(write));
    }
    const known = this.closureOf(this.#coveredBy(key, after));
    return [...this.#coveredBy(key, before), incoming].filter((write) => !known.has(write));
  }

  #coveredBy(key: Key, version: VersionVector): readonly number[] {
    return this.writesOf(key).filter((write) =>
      covers(version, must(this.#writes[write], 'a write').clock),
    );
  }

  #findVisible({ key, version, value }: RecordedRead): readonly number[] {
    if (value === undefined) return [];
    const seen = must(this.#ofValue.get(value), `${value} was written`);
    if (isLastWriterWins(version)) return [seen];
    const visible = this.#coveredBy(key, version);
    assert(visible.includes(seen), `The version of ${key} includes ${value}, which was seen`);
    return visible;
  }
}

const WORD_BITS = 32;

export class WriteSet {
  readonly #words: Uint32Array;

  /** Empty, for writes 0 to `size - 1`. */
  constructor(size: number) {
    this.#words = new Uint32Array(Math.ceil(size / WORD_BITS));
  }

  add(write: number): void {
    const word = write >>> 5;
    this.#words[word] = (this.#words[word] ?? 0) | (1 << (write & 31));
  }

  addAll(other: WriteSet): void {
    for (const [word, bits] of other.#words.entries()) {
      this.#words[word] = (this.#words[word] ?? 0) | bits;
    }
  }

  has(write: number): boolean {
    return ((this.#words[write >>> 5] ?? 0) & (1 << (write & 31))) !== 0;
  }
}
