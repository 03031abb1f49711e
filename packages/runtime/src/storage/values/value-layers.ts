/**
 * The storage layout of a large set or map, designed so that a merge saves little more than what it adds
 * (docs/internals/adr/0025-deltas.md). The key's own record is a *head*, which holds all metadata and the
 * newest members. The other members are in up to {@link LAYERS_MAX} *layers*, oldest first, each several
 * times larger than the next. A full head becomes a new layer, and is merged with any layers that are not
 * much larger.
 */
import {
  type Capsule,
  type CapsuleOrAbsent,
  deltaSince,
  EMPTY_CLOCK,
  encodedBytes,
  isDeleted,
  joinCopies,
  NO_DEPENDENCIES,
} from '@stormglass/core';
import type { DeltaSizes } from '../../limits.ts';
import type { Codec } from '../../ports/codec.ts';
import { type Store, StoreRefusal } from '../../ports/store.ts';
import { describeStoreKey, isUserStoreKey, layerKeyOf } from '../records/store-key.ts';
import type { StoredCapsule } from '../records/stored-capsule.ts';

const LAYERS_MAX = 8;
/**
 * A layer is merged with the newer members and rewritten, unless it is more than this many times their size.
 */
const GROWTH = 8;

/** A value's stored layers, as far as its next save needs them. The members are shared with the value. */
export interface SavedLayers {
  readonly oldestBytes: number;
  /** The members of all layers except the oldest. */
  readonly newer: readonly Capsule[];
  readonly head: Capsule;
}

/** A key's state before a save. */
export interface SavedValue {
  readonly value: CapsuleOrAbsent;
  readonly layers?: SavedLayers | undefined;
  /** Set if a record of the key is unreadable, so that its layers are unknown. */
  readonly damage?: unknown;
}

export interface LayeredSave {
  readonly records: readonly (readonly [storeKey: string, StoredCapsule])[];
  readonly removed: readonly string[];
  /** `undefined` if the value is saved whole. */
  readonly layers: SavedLayers | undefined;
}

const NO_METADATA = { epoch: 0, clock: EMPTY_CLOCK, dependencies: NO_DEPENDENCIES };

function withMembersOf<T extends Capsule>(capsule: T, members: Capsule): T {
  if (members.kind === 'set') return { ...capsule, elements: members.elements };
  return members.kind === 'map' ? { ...capsule, fields: members.fields } : capsule;
}

const noMembersOf = ({ kind }: Capsule): Capsule =>
  kind === 'set'
    ? { kind, ...NO_METADATA, elements: new Set() }
    : { kind: 'map', ...NO_METADATA, fields: new Map() };

const membersOf = (capsule: Capsule): Capsule => withMembersOf(noMembersOf(capsule), capsule);

const layerCountOf = (layers: SavedLayers | undefined): number =>
  layers === undefined ? 0 : 1 + layers.newer.length;

/** The store keys of the layers numbered from `from` up to but excluding `to`. */
const layerKeys = (storeKey: string, from: number, to: number): string[] =>
  Array.from({ length: Math.max(0, to - from) }, (_, index) => layerKeyOf(storeKey, from + index));

/** Returns the layers after a save, and the members of the last layer if it has to be written. */
function grownLayers(
  saved: SavedLayers | undefined,
  { after, delta }: { readonly after: Capsule; readonly delta: Capsule },
  headBytesMax: number,
): { readonly layers: SavedLayers; readonly written?: Capsule } {
  // Rewrite the whole value if it has no layers yet, or if it has shrunk to less than half of its oldest
  // layer, as a map does when its large fields are overwritten.
  if (saved !== undefined && saved.oldestBytes <= 2 * encodedBytes(after)) {
    let members = joinCopies(saved.head, membersOf(delta));
    if (encodedBytes(members) <= headBytesMax) return { layers: { ...saved, head: members } };
    const newer = [...saved.newer];
    for (let last = newer.at(-1); last !== undefined; last = newer.at(-1)) {
      const isFull = newer.length + 1 >= LAYERS_MAX;
      if (!isFull && encodedBytes(last) > GROWTH * encodedBytes(members)) break;
      members = joinCopies(last, members);
      newer.pop();
    }
    if (newer.length > 0 || saved.oldestBytes > GROWTH * encodedBytes(members)) {
      const layers = { ...saved, newer: [...newer, members], head: noMembersOf(after) };
      return { layers, written: members };
    }
  }
  const written = membersOf(after);
  const layers = { oldestBytes: encodedBytes(written), newer: [], head: noMembersOf(after) };
  return { layers, written };
}

/**
 * Computes the store changes that save `after`. A value gets layers only when it is merged into.
 * @returns `undefined` if the value was a single record and remains one
 */
export function layeredSaveOf(
  storeKey: string,
  before: SavedValue | undefined,
  after: Capsule,
  sizes: DeltaSizes,
): LayeredSave | undefined {
  const count = before?.damage === undefined ? layerCountOf(before?.layers) : LAYERS_MAX;
  const isLarge =
    (after.kind === 'set' || after.kind === 'map') &&
    encodedBytes(after) >= sizes.layeredBytesMin &&
    !isDeleted(after);
  const delta = isLarge && isUserStoreKey(storeKey) ? deltaSince(before?.value, after) : undefined;
  if (delta === undefined) {
    if (count === 0) return undefined;
    return {
      records: [[storeKey, after]],
      removed: layerKeys(storeKey, 0, count),
      layers: undefined,
    };
  }
  const { layers, written } = grownLayers(before?.layers, { after, delta }, sizes.headBytesMax);
  const layerCount = layerCountOf(layers);
  const head = [storeKey, { ...withMembersOf(after, layers.head), layerCount }] as const;
  return {
    records:
      written === undefined ? [head] : [head, [layerKeyOf(storeKey, layerCount - 1), written]],
    removed: layerKeys(storeKey, layerCount, count),
    layers,
  };
}

export interface ReadValue {
  readonly stored: StoredCapsule;
  readonly layers?: SavedLayers;
}

/** The store keys of a record's layers. Empty unless the record is a head. */
export const layerKeysOf = (storeKey: string, { layerCount = 0 }: StoredCapsule): string[] =>
  layerKeys(storeKey, 0, layerCount);

/** Assembles the whole value from its record and the layers that {@link layerKeysOf} lists. */
export function joinLayers(record: StoredCapsule, layers: readonly Capsule[]): ReadValue {
  const [oldest, ...newer] = layers.map(membersOf);
  if (oldest === undefined) return { stored: record };
  const { layerCount: _, ...rest } = record;
  const head = membersOf(record);
  const all = [...newer, head].reduce((lower, upper) => joinCopies(lower, upper), oldest);
  return {
    stored: withMembersOf<StoredCapsule>(rest, all),
    layers: { oldestBytes: encodedBytes(oldest), newer, head },
  };
}

/**
 * Loads a head's layers and assembles the value. The key must not be saved meanwhile. Rejects with a
 * `StoreRefusal` if the value is damaged.
 */
export async function readLayers(
  { store, codec }: { readonly store: Store; readonly codec: Pick<Codec<StoredCapsule>, 'decode'> },
  storeKey: string,
  record: StoredCapsule,
): Promise<ReadValue> {
  const found = await Promise.all(layerKeysOf(storeKey, record).map((key) => store.load(key)));
  const layers = found.map((bytes) => {
    if (bytes !== undefined) return codec.decode(bytes);
    const detail = `A part of ${describeStoreKey(storeKey)} is missing in the store. PUT or DELETE the key.`;
    throw new StoreRefusal({ type: 'damaged-record', detail });
  });
  return joinLayers(record, layers);
}
