/**
 * The order of a key's writes as columns of a graph. Writes in one column are concurrent. Pure, and free of
 * the contract's code, whose schemas the lesson player must not load.
 */
import type { VersionVector } from '@stormglass/contract';
import {
  covers,
  differingWriters,
  LWW_WRITER,
  type VectorClock,
  withoutEras,
  writeCountText,
  writerName,
} from '@stormglass/core';

export interface GraphWrite {
  readonly id: string;
  readonly version: VersionVector;
  /** The version that its run had read; `{}` if the key was absent. Orders last-writer-wins writes. */
  readonly read?: VersionVector | undefined;
}

export interface PlacedWrite<Write extends GraphWrite = GraphWrite> {
  readonly write: Write;
  readonly column: number;
  /** The newest writes that this one saw. */
  readonly parents: readonly PlacedWrite<Write>[];
}

const clocks = new WeakMap<VersionVector, VectorClock>();

function clockOf(version: VersionVector): VectorClock {
  const clock = clocks.get(version) ?? new Map(Object.entries(version));
  clocks.set(version, clock);
  return clock;
}

/** Whether the version is a last-writer-wins write, which has a timestamp and no vector. */
export const isTagged = (version: VersionVector): boolean =>
  clockOf(version).size === 1 && clockOf(version).has(LWW_WRITER);

/** A timestamp covers all smaller ones, but names only the write that has it. */
const includes = (seen: VersionVector, version: VersionVector): boolean =>
  isTagged(version)
    ? seen[LWW_WRITER] === version[LWW_WRITER]
    : covers(clockOf(seen), clockOf(version));

/** The writes that make up `seen`: those that it includes, and that no other of them has replaced. */
export function newestIn<Placed extends PlacedWrite>(
  placed: readonly Placed[],
  seen: VersionVector,
): readonly Placed[] {
  const newest: Placed[] = [];
  // A write stands after all that it includes, so the later ones are known when it is judged.
  for (const one of placed.toReversed()) {
    const { version } = one.write;
    if (includes(seen, version) && !newest.some(({ write }) => includes(write.version, version)))
      newest.unshift(one);
  }
  return newest;
}

/** Commits may overtake each other. The result has every write after those that it saw. */
function inCausalOrder<Write extends GraphWrite>(writes: readonly Write[]): Write[] {
  const ordered: Write[] = [];
  for (const write of writes) {
    const at = ordered.findIndex(({ version }) => covers(clockOf(version), clockOf(write.version)));
    ordered.splice(at === -1 ? ordered.length : at, 0, write);
  }
  return ordered;
}

/** @param writes oldest first */
export function placeWrites<Write extends GraphWrite>(
  writes: readonly Write[],
): readonly PlacedWrite<Write>[] {
  const placed: PlacedWrite<Write>[] = [];
  const columnOfRead = new Map<string, number>();
  let taggedColumns = 0;
  for (const write of inCausalOrder(writes)) {
    const { version, read, id } = write;
    const seen = isTagged(version) ? read : version;
    const parents = seen === undefined ? [] : newestIn(placed, seen);
    const earlier = isTagged(version)
      ? parents
      : placed.filter((one) => covers(clockOf(version), clockOf(one.write.version)));
    let column = Math.max(-1, ...earlier.map((one) => one.column)) + 1;
    if (isTagged(version)) {
      // Without an arrow nothing shows that it missed a write, unless that one had read the same version.
      const origin = JSON.stringify(read) ?? id;
      if (parents.length === 0) column = columnOfRead.get(origin) ?? taggedColumns;
      columnOfRead.set(origin, column);
      taggedColumns = Math.max(taggedColumns, column + 1);
    }
    placed.push({ write, column, parents });
  }
  return placed;
}

export interface CardEntry {
  readonly name: string;
  readonly count: string;
  /** The write has added this entry to what it saw. */
  readonly isStrong: boolean;
}

/** The entries of a write's card, without those that all shown vectors share. */
export function cardEntriesOf(
  card: PlacedWrite,
  shown: readonly PlacedWrite[],
  isWhole = false,
): readonly CardEntry[] {
  const vectorsOf = (cards: readonly PlacedWrite[]) =>
    cards.map(({ write }) => write.version).filter((version) => !isTagged(version));
  const version = withoutEras(card.write.version);
  const beside = vectorsOf(shown.filter(({ column }) => column === card.column));
  const seen = card.parents.length > 0 ? card.parents.map(({ write }) => write.version) : beside;
  const others = seen.filter((other) => other !== card.write.version).map(withoutEras);
  const isStrong = (writer: string) =>
    others.length > 0 && others.every((other) => (other[writer] ?? 0) < (version[writer] ?? 0));
  const all = differingWriters([{}, ...vectorsOf(shown)]).filter((writer) => writer !== LWW_WRITER);
  const differing = new Set(differingWriters(vectorsOf(shown)));
  const writers = isWhole ? all : all.filter((writer) => differing.has(writer) || isStrong(writer));
  return (writers.length > 0 ? writers : all.filter((writer) => writer in version)).map(
    (writer) => ({
      name: writerName(writer),
      count: writeCountText(writer, version[writer] ?? 0),
      isStrong: isStrong(writer),
    }),
  );
}
