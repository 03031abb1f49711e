/**
 * The cluster's time never goes back, whatever the machine's clock does. A last-writer-wins write with an
 * earlier timestamp than the stored one would be acknowledged and lose.
 *
 * Each store keeps a time that none of its timestamps exceeds, and a start goes on from the latest of them.
 */
import { HYBRID_TICKS_PER_MS } from '@stormglass/core';
import { type Clock, ignoreRefusal, type Store } from '@stormglass/runtime';

const FLOOR_KEY = '!time';
/** So few saves have to carry it. A restart takes longer, so a clock that is right stays the cluster's. */
const AHEAD_MS = 200;
/** A clock that leaves timestamps less than a month before they are no safe integers is not followed. */
const WALL_MS_MAX = Number.MAX_SAFE_INTEGER / HYBRID_TICKS_PER_MS - 30 * 24 * 60 * 60 * 1_000;

/** `undefined` where it is damaged, and in data formats 1 to 3. */
export async function readTimeFloor(store: Store): Promise<number | undefined> {
  const bytes = await store.load(FLOOR_KEY).catch(ignoreRefusal);
  return bytes && Number(Buffer.from(bytes).toString());
}

/** The latest of the times that can be one. */
export const latestTime = (timesMs: readonly number[]): number =>
  Math.max(0, ...timesMs.filter((timeMs) => timeMs < WALL_MS_MAX));

/** A `save` that raises the floor in the same transaction. */
export function savingTimeFloor(store: Store, clock: Clock): Store['save'] {
  let floorMs = 0;
  return (entries, removed) => {
    const nowMs = clock.wallMs();
    if (nowMs < floorMs) return store.save(entries, removed);
    const nextMs = Math.ceil(nowMs + AHEAD_MS);
    const floor = { key: FLOOR_KEY, bytes: Buffer.from(String(nextMs)) };
    return store.save([...entries, floor], removed).then(() => {
      floorMs = nextMs;
    });
  };
}
