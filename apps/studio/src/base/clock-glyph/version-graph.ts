/**
 * The order of a key's writes as columns of a graph. Writes in one column are concurrent. Pure, and free of
 * the contract's code, whose schemas the lesson player must not load.
 */
import type { VersionVector } from '@stormglass/contract';
import {
  covers,
  LWW_WRITER,
  type ShownVersion,
  type VectorClock,
  writerAfter,
} from '@stormglass/core';

export interface GraphWrite extends ShownVersion {
  readonly id: string;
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
  for (const placement of placed.toReversed()) {
    const { version } = placement.write;
    if (includes(seen, version) && !newest.some(({ write }) => includes(write.version, version)))
      newest.unshift(placement);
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

/** The writer that a card names, or that follows from the writes which it saw. */
export const writerOfCard = ({ write, parents }: PlacedWrite): string | undefined =>
  write.writer ??
  writerAfter(
    write.version,
    parents.map((parent) => parent.write.version),
  );
