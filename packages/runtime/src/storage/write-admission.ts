/**
 * Whether a storage node takes a write: its key must stay small enough to be sent, and the disk must have
 * room. What was promised to commits over several nodes counts as written, as it cannot be refused later.
 */
import {
  type Capsule,
  covers,
  encodedBytes,
  type Failure,
  InFlightMap,
  isDeleted,
  joinCopies,
  type Key,
  lateMergeFailure,
  NO_DEPENDENCIES,
  versionOf,
  withDependencies,
} from '@stormglass/core';
import type { WriteCondition } from '../protocol/to-storage.ts';
import { KEY_BYTES_MAX } from '../limits.ts';
import type { Codec } from '../ports/codec.ts';
import type { Store } from '../ports/store.ts';
import { partsOf } from './memory-bytes.ts';
import type { KindRequest, MergeRequest } from './storage-requests.ts';
import { unmetCondition } from './unmet-condition.ts';

const MEGABYTE = 1024 * 1024;
/** What a record takes beside its key and its value, and a part of a value beside its text, at most. */
const RECORD_BYTES = 200;
const PART_BYTES = 16;
/** A character takes up to so many bytes in UTF-8. */
const CHARACTER_BYTES_MAX = 3;
/** From here on a promised value is measured: its estimate could be wrong by more than the disk's reserve. */
const MEASURED_BYTES_MIN = 64 * 1024;

const estimatedBytes = (capsule: Capsule): number =>
  RECORD_BYTES + encodedBytes(capsule) + PART_BYTES * partsOf(capsule);

/** Deletes count as nothing: they are how one gets room. */
export function diskBytesOf(writes: readonly (readonly [string, Capsule])[]): number {
  let bytes = 0;
  for (const [key, capsule] of writes) {
    if (!isDeleted(capsule)) bytes += key.length + estimatedBytes(capsule);
  }
  return bytes;
}

/** It is sent once more, perhaps with dependencies that were forgotten here: it was accepted. */
export const hasCome = (before: Capsule | undefined, incoming: Capsule): boolean =>
  before !== undefined && covers(versionOf(before), versionOf(incoming));

export interface WriteAdmissionOptions {
  readonly store: Store;
  readonly codec: Codec<Capsule>;
  /** With what is on its way to the disk. */
  readonly heldOf: (key: Key) => Capsule | undefined;
  readonly damageOf: (key: Key) => Failure | undefined;
  /** Default {@link KEY_BYTES_MAX}. */
  readonly keyBytesMax: number | undefined;
}

export class WriteAdmission {
  readonly #options: WriteAdmissionOptions;
  readonly #keyBytesMax: number;
  readonly #byCommit = new InFlightMap<string, { readonly keys: Key[]; readonly bytes: number }>();
  /** Key → commit → what it will write. */
  readonly #byKey = new InFlightMap<Key, Map<string, Capsule>>();
  readonly #measured = new WeakMap<Capsule, number>();
  /** Promised, or on their way to the disk. */
  #unsavedBytes = 0;

  constructor(options: WriteAdmissionOptions) {
    this.#options = options;
    this.#keyBytesMax = options.keyBytesMax ?? KEY_BYTES_MAX;
  }

  /** Why the key must not become `after`. */
  checkKey(key: Key, after: Capsule): Failure | undefined {
    if (isDeleted(after)) return undefined;
    // A put replaces what is lost. A merge would pass a part off as the whole.
    const isMerge = after.kind !== 'register' && after.tombstones === undefined;
    return (isMerge ? this.#options.damageOf(key) : undefined) ?? this.#checkGrowth(key, after);
  }

  checkConditions({ writes, conditions }: MergeRequest): Failure | undefined {
    if (conditions === undefined) return undefined;
    for (const [key, incoming] of writes) {
      const condition = conditions.get(key);
      const unmet = condition && this.#checkCondition(key, incoming, condition);
      if (unmet !== undefined) return unmet;
    }
    return undefined;
  }

  /** For a value that an earlier release let grow beyond what can be sent. */
  checkStored(key: Key, capsule: Capsule): Failure | undefined {
    return this.#checkBytes(key, encodedBytes(capsule));
  }

  /** @param bytes beside those that are promised */
  reserve(bytes: number, isBinding = false): Failure | undefined {
    return this.#options.store.reserve?.(bytes === 0 ? 0 : bytes + this.#unsavedBytes, isBinding);
  }

  /** Negative when they have been saved or refused. */
  addUnsaved(bytes: number): void {
    this.#unsavedBytes += bytes;
  }

  /** Promises room for all of it, or for nothing. */
  promise({ commit, offers }: KindRequest): Failure | undefined {
    if (this.#byCommit.has(commit)) return undefined;
    const writes = new Map<Key, Capsule>();
    let bytes = 0;
    for (const { key, capsule, condition } of offers) {
      const unmet = capsule && condition && this.#checkCondition(key, capsule, condition);
      if (unmet !== undefined) return unmet;
      const held = this.#options.heldOf(key);
      if (capsule === undefined || isDeleted(capsule) || hasCome(held, capsule)) continue;
      const after = joinCopies(held, capsule);
      const refused = lateMergeFailure(key, capsule, after) ?? this.checkKey(key, after);
      if (refused !== undefined) return refused;
      writes.set(key, capsule);
      const estimate = key.length + estimatedBytes(after);
      bytes += estimate < MEASURED_BYTES_MIN ? estimate : this.#bytesOf(after);
    }
    const refused = this.reserve(bytes, true);
    if (refused !== undefined) return refused;
    for (const [key, capsule] of writes) {
      this.#byKey.set(
        key,
        (this.#byKey.get(key) ?? new Map<string, Capsule>()).set(commit, capsule),
      );
    }
    this.#byCommit.set(commit, { keys: [...writes.keys()], bytes });
    this.#unsavedBytes += bytes;
    return undefined;
  }

  /** The commit has come, or was given up. */
  release(commit: string): void {
    const promised = this.#byCommit.get(commit);
    if (promised === undefined) return;
    this.#byCommit.delete(commit);
    this.#unsavedBytes -= promised.bytes;
    for (const key of promised.keys) {
      const commits = this.#byKey.get(key);
      commits?.delete(commit);
      if (commits?.size === 0) this.#byKey.delete(key);
    }
  }

  #checkCondition(key: Key, incoming: Capsule, condition: WriteCondition): Failure | undefined {
    const held = this.#options.heldOf(key);
    if (hasCome(held, incoming)) return undefined;
    return unmetCondition(key, incoming, condition, { held, isPromised: this.#byKey.has(key) });
  }

  #checkGrowth(key: Key, after: Capsule): Failure | undefined {
    const promised = [...(this.#byKey.get(key)?.values() ?? [])];
    const estimate = promised.reduce(
      (sum, one) => sum + estimatedBytes(one),
      estimatedBytes(after),
    );
    if (this.#surelyFits(estimate)) return undefined;
    const bytes = this.#bytesOf(after);
    // Each of them may yet be given up, so what it would replace is not taken off.
    const growths = promised.map((one) =>
      Math.max(0, this.#bytesOf(joinCopies(after, one)) - bytes),
    );
    return this.#checkBytes(
      key,
      growths.reduce((sum, growth) => sum + growth, bytes),
    );
  }

  #surelyFits(estimate: number): boolean {
    return CHARACTER_BYTES_MAX * estimate <= this.#keyBytesMax;
  }

  #checkBytes(key: Key, bytes: number): Failure | undefined {
    if (bytes <= this.#keyBytesMax) return undefined;
    const detail =
      `The key ${JSON.stringify(key)} comes to ${Math.ceil(bytes / MEGABYTE)} MB; a key may hold ` +
      `${this.#keyBytesMax / MEGABYTE} MB. Spread the value over several keys, or DELETE this one.`;
    return { type: 'value-too-large', key, detail };
  }

  #bytesOf(capsule: Capsule): number {
    const bytes =
      this.#measured.get(capsule) ??
      this.#options.codec.encode(withDependencies(capsule, () => NO_DEPENDENCIES)).length;
    this.#measured.set(capsule, bytes);
    return bytes;
  }
}
