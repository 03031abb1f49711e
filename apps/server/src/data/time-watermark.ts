/**
 * Keeps the cluster's time monotonic across restarts, whatever the machine's clock does. Otherwise a
 * last-writer-wins write could be acknowledged and lose against an older one.
 *
 * Each store has a watermark that none of its timestamps exceeds. A start continues from the latest.
 */
import { statSync } from 'node:fs';
import {
  type Clock,
  CLOCK_OFF_MS_MIN,
  ignoreRefusal,
  type SavedTime,
  type Store,
  type StoreEntry,
  WALL_MS_MAX,
} from '@stormglass/runtime';
import type { OpenStore } from './store-marks.ts';

const WATERMARK_KEY = '!time';
/** Has the last watermark that was saved while a jump of the clock had not lasted. */
const WAITING_KEY = '!time-waiting';
/** Is saved only for the watermark that a save brings along. */
export const JUMP_ENTRY: StoreEntry = { key: '!time-jump', bytes: Uint8Array.of(1) };
/**
 * The watermark runs this far ahead, so that few saves have to update it. A restart takes longer, so a
 * correct clock has passed the watermark by then.
 */
const AHEAD_MS = 200;
export const isWaiting = (clock: Pick<Clock, 'jumpedAheadMs'>): boolean =>
  (clock.jumpedAheadMs?.() ?? 0) > CLOCK_OFF_MS_MIN;

/** `undefined` if the record is damaged or absent. */
async function readWatermark(
  store: Pick<Store, 'load'>,
  key = WATERMARK_KEY,
): Promise<number | undefined> {
  const bytes = await store.load(key).catch(ignoreRefusal);
  return bytes && Number(Buffer.from(bytes).toString());
}

/** The latest plausible time. */
const latestTime = (timesMs: readonly number[]): number =>
  Math.max(0, ...timesMs.filter((timeMs) => timeMs < WALL_MS_MAX));

export const watermarkEntry = (timeMs: number): StoreEntry => ({
  key: WATERMARK_KEY,
  bytes: Buffer.from(String(timeMs)),
});

/** A watermark, and the record that makes the next start wait for a jump as this server does. */
export function watermarkEntries(
  timeMs: number,
  clock: Pick<Clock, 'jumpedAheadMs'>,
): StoreEntry[] {
  const entry = watermarkEntry(timeMs);
  return isWaiting(clock) ? [entry, { ...entry, key: WAITING_KEY }] : [entry];
}

/** @param watermarkMs that of the same stores */
export async function readSavedTime(
  stores: readonly Pick<Store, 'load'>[],
  watermarkMs: number,
): Promise<SavedTime> {
  const waitingMs = await latestWatermark(stores, WAITING_KEY);
  return { watermarkMs, wasWaiting: waitingMs > 0 && waitingMs >= watermarkMs };
}

/** 0 if no store has one. */
export async function latestWatermark(
  stores: readonly Pick<Store, 'load'>[],
  key = WATERMARK_KEY,
): Promise<number> {
  const found = await Promise.all(stores.map((store) => readWatermark(store, key)));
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
  let wasWaiting = false;
  return (entries, removed) => {
    const nowMs = clock.wallMs();
    const waits = isWaiting(clock);
    if (nowMs < watermarkMs && waits === wasWaiting) return store.save(entries, removed);
    const nextMs = Math.ceil(nowMs + AHEAD_MS);
    return store.save([...entries, ...watermarkEntries(nextMs, clock)], removed).then(() => {
      [watermarkMs, wasWaiting] = [nextMs, waits];
    });
  };
}
