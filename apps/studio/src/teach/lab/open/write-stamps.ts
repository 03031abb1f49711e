/** Reads the workers' clocks off the versions that a recorded run wrote. */
import type { Timeline } from '@stormglass/contract';
import type { WriteStamp } from '@stormglass/contract/lab';
import { HYBRID_TICKS_PER_MS, LWW_WRITER } from '@stormglass/core';
import { type Access, isSameVersion, type KeyPast } from './key-past.ts';
import { siblingsSeenIn } from './whole-values.ts';

/** More than a worker adds to the wall time to keep its timestamps apart from the others'. */
const GAP_TICKS = 128;

/** A worker's writer ids share one counter, so the highest count among them is the write's own. */
function dotOf({ version, worker }: Access): WriteStamp['dot'] {
  return Object.entries(version)
    .filter(([writer]) => writer.startsWith(`${worker}.`))
    .map(([writer, counter]) => ({ writer, counter }))
    .toSorted((a, b) => b.counter - a.counter)[0];
}

/** Where no event has the timestamp of a write, it is estimated, and kept below those of later writes. */
export function writeStampsOf(
  { moments }: Timeline,
  pasts: readonly KeyPast[],
  startMs: number,
): WriteStamp[] {
  const siblings = new Map(pasts.map((past) => [past.key, siblingsSeenIn(past)]));
  const stamps: WriteStamp[] = [];
  let ceiling = Infinity;
  for (const { record, isOwn, atUs } of moments.toReversed()) {
    if (!isOwn || record.kind !== 'cache.write') continue;
    const { node = '', key, version } = record;
    const dot = dotOf(record);
    const exact =
      dot === undefined
        ? version[LWW_WRITER]
        : siblings.get(key)?.find((sibling) => isSameVersion(sibling.version, version))?.timestamp;
    const timestamp =
      exact ?? Math.min(ceiling, Math.floor((startMs + atUs / 1_000) * HYBRID_TICKS_PER_MS));
    ceiling = Math.min(ceiling, timestamp) - GAP_TICKS;
    stamps.push({ node, key, timestamp, dot });
  }
  return stamps.toReversed();
}
