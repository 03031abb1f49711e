/** The keys of a `cloud` in memory. It has one writer, so a register never has siblings. */
import {
  applyMerge,
  type Capsule,
  compareTexts,
  EMPTY_CLOCK,
  type EncodedValue,
  type Failure,
  isMismatch,
  joinCopies,
  type Key,
  type MergeOperand,
  mismatchFailure,
  NO_DEPENDENCIES,
  registerOf,
  type Row,
  valueOf,
} from '@stormglass/core';
import { type CloudRequest, stillSideBySide } from '@stormglass/runtime';

const WRITER = 'test';

type Write = Extract<CloudRequest, { type: 'put' | 'merge' | 'delete' }>;

interface Entry {
  readonly capsule: Capsule;
  readonly expiresAtMs?: number | undefined;
}

interface Fork {
  readonly keys: MemoryKeys;
  /** Brings the fork's writes to the keys that it was made from. */
  readonly keep: () => Failure | undefined;
  /** Whether a key that was updated in the fork has been written outside it since. */
  readonly isStale: () => boolean;
}

export class MemoryKeys {
  #entries = new Map<Key, Entry>();
  #count = 0;
  #journal: Write[] | undefined;
  /** By key, the entry that the last update has read. */
  readonly #readForUpdate = new Map<Key, Entry | undefined>();
  /** By key, the expiry that the last update has read. A fork shares it, since its writes come back. */
  #expiriesRead = new Map<Key, number | undefined>();

  get(key: Key): EncodedValue | undefined {
    const capsule = this.#held(key);
    return capsule && valueOf(capsule);
  }

  getForUpdate(key: Key): EncodedValue | undefined {
    this.#readForUpdate.set(key, this.#entries.get(key));
    this.#expiriesRead.set(key, this.expiryOf(key));
    return this.get(key);
  }

  /** When the key's value expires, in milliseconds since 1970. */
  expiryOf(key: Key): number | undefined {
    return this.#held(key) && this.#entries.get(key)?.expiresAtMs;
  }

  /** The failure of an update's put, if the key was written during its `change`. */
  refusalOfUpdate(key: Key): Failure | undefined {
    const isUnchanged = this.#readForUpdate.get(key) === this.#entries.get(key);
    return isUnchanged ? undefined : stillSideBySide(key);
  }

  list(prefix: string, after: string | undefined, limit: number): Key[] {
    return [...this.#entries.keys()]
      .filter((key) => key.startsWith(prefix) && compareTexts(key, after ?? '') > 0)
      .filter((key) => this.#held(key) !== undefined)
      .toSorted(compareTexts)
      .slice(0, limit);
  }

  /** The key as a row of a query. */
  rowOf(key: Key): Row {
    return { key, value: this.get(key), expiresAtMs: this.#entries.get(key)?.expiresAtMs };
  }

  write(write: Write): Failure | undefined {
    let failure: Failure | undefined;
    if (write.type === 'put') failure = this.#put(write);
    else if (write.type === 'merge') failure = this.#merge(write.key, write.operand);
    else this.#entries.delete(write.key);
    if (failure === undefined) this.#journal?.push(write);
    return failure;
  }

  #put(write: Extract<Write, { type: 'put' }>): Failure | undefined {
    const { key, value, ttlMs, isValidated, keepTtl = isValidated && ttlMs === undefined } = write;
    const kind = this.#held(key)?.kind ?? 'register';
    if (kind !== 'register') return mismatchFailure(key, { held: kind, offered: 'register' });
    const capsule = registerOf({ ...this.#stamp(), context: EMPTY_CLOCK, value });
    const keptMs = keepTtl === true ? this.#expiriesRead.get(key) : undefined;
    this.#entries.set(key, { capsule, expiresAtMs: keptMs ?? (ttlMs && Date.now() + ttlMs) });
    return undefined;
  }

  #merge(key: Key, operand: MergeOperand): Failure | undefined {
    const held = this.#held(key);
    const merged = applyMerge(held, operand, this.#stamp());
    if (isMismatch(merged)) return mismatchFailure(key, merged.mismatch);
    this.#entries.set(key, { capsule: joinCopies(held, merged) });
    return undefined;
  }

  /** A callee's view of the keys. */
  fork(): Fork {
    const before = new Map(this.#entries);
    const keys = new MemoryKeys();
    const writes: Write[] = [];
    keys.#entries = new Map(this.#entries);
    keys.#count = this.#count;
    keys.#expiriesRead = this.#expiriesRead;
    keys.#journal = writes;
    const keep = () => writes.map((write) => this.write(write)).find((failure) => failure);
    const isStale = () =>
      [...keys.#readForUpdate.keys()].some((key) => before.get(key) !== this.#entries.get(key));
    return { keys, keep, isStale };
  }

  #held(key: Key): Capsule | undefined {
    const entry = this.#entries.get(key);
    return (entry?.expiresAtMs ?? Infinity) > Date.now() ? entry?.capsule : undefined;
  }

  #stamp() {
    this.#count += 1;
    const count = this.#count;
    return { writer: WRITER, counter: count, timestamp: count, dependencies: NO_DEPENDENCIES };
  }
}
