/**
 * Keeps the cluster's time monotonic across restarts, whatever the machine's clock does. Otherwise a
 * last-writer-wins write could be acknowledged and lose against an older one.
 *
 * Each store has a watermark that none of its timestamps exceeds. A start continues from the latest.
 */
import { statSync } from 'node:fs';
import { HYBRID_TICKS_PER_MS } from '@stormglass/core';
import { type Clock, ignoreRefusal, type Store, type StoreEntry } from '@stormglass/runtime';
import type { OpenStore } from './store-marks.ts';

const WATERMARK_KEY = '!time';
/**
 * The watermark runs this far ahead, so that few saves have to update it. A restart takes longer, so a
 * correct clock has passed the watermark by then.
 */
const AHEAD_MS = 200;
/** Later times are ignored: within a month their timestamps would exceed the safe integers. */
export const WALL_MS_MAX =
  Number.MAX_SAFE_INTEGER / HYBRID_TICKS_PER_MS - 30 * 24 * 60 * 60 * 1_000;

/** `undefined` if the record is damaged, and in data formats 1 to 3. */
async function readWatermark(store: Pick<Store, 'load'>): Promise<number | undefined> {
  const bytes = await store.load(WATERMARK_KEY).catch(ignoreRefusal);
  return bytes && Number(Buffer.from(bytes).toString());
}

/** The latest plausible time. */
export const latestTime = (timesMs: readonly number[]): number =>
  Math.max(0, ...timesMs.filter((timeMs) => timeMs < WALL_MS_MAX));

export const watermarkEntry = (timeMs: number): StoreEntry => ({
  key: WATERMARK_KEY,
  bytes: Buffer.from(String(timeMs)),
});

/** 0 if no store has one. */
export async function latestWatermark(stores: readonly Pick<Store, 'load'>[]): Promise<number> {
  const found = await Promise.all(stores.map(readWatermark));
  return latestTime(found.map((timeMs) => timeMs ?? 0));
}

/** A store without a watermark counts with the time of its file. */
export async function watermarkOfFolder(opened: readonly OpenStore[]): Promise<number> {
  const watermarks = opened.map(
    async ({ store, file }) =>
      (await readWatermark(store)) ?? (store.bytes() === 0 ? 0 : statSync(file).mtimeMs),
  );
  return latestTime(await Promise.all(watermarks));
}

/** A `save` that raises the watermark in the same transaction. */
export function savingWatermark(store: Store, clock: Clock): Store['save'] {
  let watermarkMs = 0;
  return (entries, removed) => {
    const nowMs = clock.wallMs();
    if (nowMs < watermarkMs) return store.save(entries, removed);
    const nextMs = Math.ceil(nowMs + AHEAD_MS);
    return store.save([...entries, watermarkEntry(nextMs)], removed).then(() => {
      watermarkMs = nextMs;
    });
  };
}
