/**
 * Decides whether a storage node accepts a write: its condition must hold, the value must stay small enough
 * to send, and the disk must have space. Prepared writes count as written, since they cannot be refused
 * later.
 */
import {
  type Capsule,
  covers,
  encodedBytes,
  etagOfValue,
  type Failure,
  InFlightMap,
  isDeleted,
  joinCopies,
  type Key,
  lateMergeFailure,
  type MapField,
  mapSum,
  must,
  nextExpiryMs,
  NO_DEPENDENCIES,
  partOf,
  setSum,
  utf8BytesOf,
  versionConflict,
  versionOf,
  withDependencies,
} from '@stormglass/core';
import { KEY_BYTES_MAX } from '../../limits.ts';
import type { Codec } from '../../ports/codec.ts';
import type { Store } from '../../ports/store.ts';
import type { WriteCondition } from '../../protocol/to-storage.ts';
import { partCountOf } from '../../encoding/capsule-size.ts';
import { holderOf, type MergeRequest, type PrepareRequest } from './storage-requests.ts';
import type { Clock } from '../../ports/clock.ts';
import { hideExpired } from '../../time/hide-expired.ts';

const MEGABYTE = 1024 * 1024;
/** Upper estimates of the disk overhead per record and per part of a value. */
const RECORD_BYTES = 200;
const PART_BYTES = 16;
/** UTF-8 bytes per UTF-16 code unit, at most. */
const CHARACTER_BYTES_MAX = 3;
/**
 * Prepared values of this size are measured, because an estimate could miss by more than the disk's
 * reserve.
 */
const MEASURED_BYTES_MIN = 64 * 1024;

const estimatedBytes = (capsule: Capsule): number =>
  RECORD_BYTES + encodedBytes(capsule) + PART_BYTES * partCountOf(capsule);

/**
 * The disk space for the key itself. A key that expires is stored a second time, in its entry in the expiry
 * index.
 */
const keyBytesOf = (key: Key, capsule: Capsule): number =>
  nextExpiryMs(capsule) === Infinity ? key.length : 2 * key.length + RECORD_BYTES;

/**
 * The bytes that a string needs beyond one per character: its extra UTF-8 bytes and its MessagePack header.
 */
const extraBytesOf = (text: string): number =>
  utf8BytesOf(text) - text.length + (text.length < 80 ? 2 : 5);
const extraBytesOfElements = setSum(extraBytesOf);
/** Each field also needs one marker byte for its object and one for its number. */
const extraBytesOfFields = mapSum<MapField>(
  (name, { value, writer }) => extraBytesOf(name) + extraBytesOf(value) + extraBytesOf(writer) + 2,
);

/** An upper bound on the record's size. For a large set or map, the bound is tight. */
function bytesMaxOf(capsule: Capsule): number {
  if (!isLargeCollection(capsule)) return CHARACTER_BYTES_MAX * estimatedBytes(capsule);
  const [bare, extraBytes] =
    capsule.kind === 'set'
      ? [{ ...capsule, elements: new Set<string>() }, extraBytesOfElements(capsule.elements)]
      : [{ ...capsule, fields: new Map() }, extraBytesOfFields(capsule.fields)];
  return bytesMaxOf(bare) + encodedBytes(capsule) - encodedBytes(bare) + extraBytes;
}

/** Whether the capsule is a set or a map that is too large to be encoded just to measure it. */
const isLargeCollection = (
  capsule: Capsule,
): capsule is Extract<Capsule, { kind: 'set' | 'map' }> =>
  (capsule.kind === 'set' || capsule.kind === 'map') &&
  partCountOf(capsule) > 0 &&
  estimatedBytes(capsule) >= MEASURED_BYTES_MIN;

/** Estimated disk space for the writes. Deletes count as zero, so that a full disk can be freed. */
export function diskBytesOf(writes: readonly (readonly [string, Capsule])[]): number {
  let bytes = 0;
  for (const [key, capsule] of writes) {
    if (!isDeleted(capsule)) bytes += keyBytesOf(key, capsule) + estimatedBytes(capsule);
  }
  return bytes;
}

/**
 * Whether the write is a retry of one already merged. Only versions count: dependencies may have been
 * dropped.
 */
export const isApplied = (before: Capsule | undefined, incoming: Capsule): boolean =>
  before !== undefined && covers(versionOf(before), versionOf(incoming));

export interface WriteAdmissionOptions {
  readonly clock: Clock;
  readonly store: Store;
  readonly codec: Codec<Capsule>;
  /** The key's value including pending writes. */
  readonly heldOf: (key: Key) => Capsule | undefined;
  readonly damageOf: (key: Key) => Failure | undefined;
  /** Default {@link KEY_BYTES_MAX}. */
  readonly keyBytesMax: number | undefined;
}

interface Promised {
  readonly keys: readonly Key[];
  /**
   * The keys whose versions were validated. For a restored prepare, which has no conditions, this includes
   * all keys.
   */
  readonly validated: ReadonlySet<Key> | undefined;
  readonly holder: string | undefined;
  readonly bytes: number;
  /** When the writes were prepared; `-Infinity` if that was in an earlier term. */
  readonly preparedUs: number;
  onReleased?: (() => void)[];
}

export class WriteAdmission {
  readonly #options: WriteAdmissionOptions;
  readonly #keyBytesMax: number;
  readonly #byCommit = new InFlightMap<string, Promised>();
  /** Key → commit id → prepared write. */
  readonly #byKey = new InFlightMap<Key, Map<string, Capsule>>();
  readonly #measured = new WeakMap<Capsule, number>();
  /** Bytes of prepared and pending writes. */
  #unsavedBytes = 0;

  constructor(options: WriteAdmissionOptions) {
    this.#options = options;
    this.#keyBytesMax = options.keyBytesMax ?? KEY_BYTES_MAX;
  }

  /** Fails if `after` is too large, or is a merge into a damaged record. */
  checkKey(key: Key, after: Capsule): Failure | undefined {
    if (isDeleted(after)) return undefined;
    // A put may replace a damaged value, but a merge may not, because its operand would then appear to be the
    // whole value.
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

  /** Fails for a stored value that is too large to send. */
  checkStored(key: Key, capsule: Capsule): Failure | undefined {
    return this.#checkBytes(key, encodedBytes(capsule));
  }

  /** Fails unless the disk has space for `bytes` on top of the prepared and pending writes. */
  reserve(bytes: number, isBinding = false): Failure | undefined {
    return this.#options.store.reserve?.(bytes === 0 ? 0 : bytes + this.#unsavedBytes, isBinding);
  }

  /** `bytes` is negative when writes have been saved or refused. */
  addUnsaved(bytes: number): void {
    this.#unsavedBytes += bytes;
  }

  /** Checks all offers and reserves space for them. On failure nothing is reserved. */
  promise({ commit, offers, isRestored = false }: PrepareRequest): Failure | undefined {
    if (this.#byCommit.has(commit)) return undefined;
    const writes = new Map<Key, Capsule>();
    let bytes = 0;
    let validated: Set<Key> | undefined;
    for (const { key, capsule, condition } of offers) {
      if (isRestored || condition?.ifVersion !== undefined) (validated ??= new Set()).add(key);
      const unmet = capsule && condition && this.#checkCondition(key, capsule, condition);
      if (unmet !== undefined) return unmet;
      const held = this.#options.heldOf(key);
      if (capsule === undefined || isApplied(held, capsule)) continue;
      writes.set(key, capsule);
      if (isDeleted(capsule)) continue;
      const after = joinCopies(held, capsule);
      const refused = lateMergeFailure(key, capsule, after) ?? this.checkKey(key, after);
      if (refused !== undefined && !isRestored) return refused;
      bytes += this.#reservedBytesOf(key, after);
    }
    const refused = this.reserve(bytes, true);
    if (refused !== undefined && !isRestored) return refused;
    for (const [key, capsule] of writes) {
      this.#byKey.set(
        key,
        (this.#byKey.get(key) ?? new Map<string, Capsule>()).set(commit, capsule),
      );
    }
    const holder = holderOf(offers.values().map(({ condition }) => condition));
    const preparedUs = isRestored ? -Infinity : this.#options.clock.nowUs();
    this.#byCommit.set(commit, { keys: [...writes.keys()], validated, holder, bytes, preparedUs });
    this.#unsavedBytes += bytes;
    return undefined;
  }

  /** Ends the reservation of a commit that is merged or aborted. */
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
    for (const then of promised.onReleased ?? []) then();
  }

  hasPromised(commit: string): boolean {
    return this.#byCommit.has(commit);
  }

  /** The name under which a prepared commit may hold locks. */
  holderOf(commit: string): string | undefined {
    return this.#byCommit.get(commit)?.holder;
  }

  /** When the commit prepared its writes here; `-Infinity` if that is not known. */
  preparedUsOf(commit: string): number {
    return this.#byCommit.get(commit)?.preparedUs ?? -Infinity;
  }

  /** When the earliest of the key's prepared writes was prepared; `Infinity` if it has none. */
  firstPreparedUs(key: Key): number {
    const commits = this.#byKey.get(key);
    if (commits === undefined) return Infinity;
    return commits.keys().reduce((first, id) => Math.min(first, this.preparedUsOf(id)), Infinity);
  }

  /** Whether some commit has validated the key and prepared a write to it. */
  isValidated(key: Key): boolean {
    const commits = this.#byKey.get(key)?.keys();
    return commits?.some((id) => this.#byCommit.get(id)?.validated?.has(key) === true) === true;
  }

  /** Calls `then` when all currently prepared writes to these keys have been merged or aborted. */
  whenReleased(keys: readonly Key[], then: () => void): void {
    const commits = new Set(keys.flatMap((key) => [...(this.#byKey.get(key)?.keys() ?? [])]));
    if (commits.size === 0) then();
    for (const commit of commits) {
      (must(this.#byCommit.get(commit), `${commit} has prepared`).onReleased ??= []).push(() => {
        commits.delete(commit);
        if (commits.size === 0) then();
      });
    }
  }

  #checkCondition(key: Key, incoming: Capsule, condition: WriteCondition): Failure | undefined {
    const held = this.#options.heldOf(key);
    const shown = hideExpired(held, this.#options.clock);
    return unmetCondition(key, incoming, condition, {
      held,
      shown,
      promised: this.promisedOf(key),
    });
  }

  /** The keys with prepared writes, each with its writes by commit id. */
  prepared(): readonly (readonly [Key, ReadonlyMap<string, Capsule>])[] {
    return Array.from(this.#byKey.keys(), (key) => [
      key,
      must(this.#byKey.get(key), 'the key is prepared'),
    ]);
  }

  /** The writes of the key that commits have prepared. */
  promisedOf(key: Key): readonly Capsule[] {
    return [...(this.#byKey.get(key)?.values() ?? [])];
  }

  #checkGrowth(key: Key, after: Capsule): Failure | undefined {
    const promised = this.promisedOf(key).filter((one) => !isDeleted(one));
    const bytesMax = promised.reduce((sum, one) => sum + bytesMaxOf(one), bytesMaxOf(after));
    if (bytesMax <= this.#keyBytesMax) return undefined;
    const bytes = this.#bytesOf(after);
    // A prepared write may still be aborted, so it never counts as shrinking the value.
    const growths = promised.map((prepared) =>
      Math.max(0, this.#bytesOf(joinCopies(after, prepared)) - bytes),
    );
    return this.#checkBytes(
      key,
      growths.reduce((sum, growth) => sum + growth, bytes),
    );
  }

  #checkBytes(key: Key, bytes: number): Failure | undefined {
    if (bytes <= this.#keyBytesMax) return undefined;
    const detail =
      `The key ${JSON.stringify(key)} would be ${Math.ceil(bytes / MEGABYTE)} MB; a key may ` +
      `hold ${this.#keyBytesMax / MEGABYTE} MB. Spread the value over several keys, or ` +
      'DELETE this key.';
    return { type: 'value-too-large', key, detail };
  }

  #reservedBytesOf(key: Key, after: Capsule): number {
    const estimate = keyBytesOf(key, after) + estimatedBytes(after);
    if (estimate < MEASURED_BYTES_MIN) return estimate;
    return isLargeCollection(after) ? bytesMaxOf(after) : this.#bytesOf(after);
  }

  #bytesOf(capsule: Capsule): number {
    const bytes =
      this.#measured.get(capsule) ??
      this.#options.codec.encode(withDependencies(capsule, () => NO_DEPENDENCIES)).length;
    this.#measured.set(capsule, bytes);
    return bytes;
  }
}

/** The etag of a key with a prepared write. No header can contain a line break, so no listed etag matches. */
const ETAG_IN_FLUX = '\n';

interface AtOwner {
  readonly held: Capsule | undefined;
  /** `held` as a reader sees it. */
  readonly shown: Capsule | undefined;
  /** The writes of the key that other commits have prepared. */
  readonly promised: readonly Capsule[];
}

function deletesUnseen(incoming: Capsule, { held, promised }: AtOwner): boolean {
  if (isApplied(held, incoming)) return false;
  if (held === undefined || held.kind === 'register' || isDeleted(held)) return false;
  const part = partOf(incoming, held.kind);
  if (part === undefined || part.kind === 'register' || part.epoch <= held.epoch) return false;
  return promised.some((one) => !isDeleted(one)) || !covers(part.clock, held.clock);
}

/**
 * Whether the key holds exactly this write, which means that the request is a retry. Covering is not enough:
 * a last-writer-wins write covers every write with an earlier timestamp, even if that write never arrived.
 */
function holdsWrite(held: Capsule | undefined, incoming: Capsule): boolean {
  const part = partOf(held, incoming.kind);
  if (part?.kind !== 'register' || incoming.kind !== 'register') return isApplied(held, incoming);
  return incoming.writes.every(({ writer, timestamp }) =>
    part.writes.some((write) => write.writer === writer && write.timestamp === timestamp),
  );
}

/** Checked at the owner, because only the owner knows the writes that are not durable yet. */
function unmetCondition(
  key: Key,
  incoming: Capsule,
  condition: WriteCondition,
  atOwner: AtOwner,
): Failure | undefined {
  const subject = `The key ${JSON.stringify(key)}`;
  if (condition.ifAllSeen === true) {
    const detail = `${subject} received a merge between its delete and the commit.`;
    return deletesUnseen(incoming, atOwner) ? { type: 'key-deleted', key, detail } : undefined;
  }
  const { held, shown, promised } = atOwner;
  if (holdsWrite(held, incoming)) return undefined;
  // A key that was created and deleted since the write was made would absorb the write.
  const isOvertaken = condition.ifNoneMatch === '*' && isApplied(held, incoming);
  const isInFlux = isOvertaken || promised.length > 0;
  const conflict = versionConflict(
    condition,
    isInFlux ? ETAG_IN_FLUX : etagOfValue(shown),
    subject,
  );
  return conflict && { ...conflict, key };
}
