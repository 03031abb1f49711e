/**
 * Keeps a watermark in the engine: a time that no saved batch is later than. The next generation's clock
 * continues from it, and it tells which session tokens a restore of the engine has undone (ADR 21).
 */
import { setTimeout as delay } from 'node:timers/promises';
import {
  type Batch,
  type Clock,
  type Engine,
  EngineFailure,
  type SavedTime,
  type StoreName,
} from '@stormglass/runtime';
import {
  isWaiting,
  latestWatermark,
  readSavedTime,
  watermarkEntries,
} from '../../data/time-watermark.ts';

/** A new watermark is this far ahead, so that few statements carry one. */
export const WATERMARK_AHEAD_MS = 100;
/** It is renewed this early, because the machine that began a run may be ahead of the one that saves it. */
export const SKEW_MS = 50;

export interface WatermarkedEngine extends Engine {
  /** Gives `use` the stores' latest watermark, which this machine does not raise until `use` has resolved. */
  readonly withWatermark: <T>(
    stores: readonly StoreName[],
    use: (saved: SavedTime) => Promise<T>,
  ) => Promise<T>;
}

const isMachineStore = (store: StoreName): boolean => /^m\d+$/u.test(store);

const RETRY_MS = 250;

/** Waits for the engine as long as the machine's other reads do. */
export async function untilAnswered<T>(read: () => Promise<T>): Promise<T> {
  for (;;) {
    try {
      return await read();
    } catch (error) {
      if (!(error instanceof EngineFailure)) throw error;
      await delay(RETRY_MS);
    }
  }
}

export function watermarkedEngine(
  engine: Engine,
  clock: Pick<Clock, 'wallMs' | 'jumpedAheadMs'>,
): WatermarkedEngine {
  let savedMs = 0;
  let wasWaiting = false;
  let isHeld = false;
  const save = async (batches: readonly Batch[]): Promise<readonly boolean[]> => {
    const nowMs = clock.wallMs();
    const waits = isWaiting(clock);
    // `wallMs` is 0 until the clock has started.
    if (isHeld || nowMs === 0 || (nowMs + SKEW_MS < savedMs && waits === wasWaiting))
      return engine.save(batches);
    const nextMs = Math.ceil(nowMs + WATERMARK_AHEAD_MS);
    const entries = watermarkEntries(nextMs, clock);
    // In every batch, because any of them may be the only one that counts.
    const counted = await engine.save(
      batches.map((batch) => ({ ...batch, entries: [...batch.entries, ...entries] })),
    );
    // A machine's own store is not read at the next bootstrap.
    if (batches.some(({ store }, at) => counted[at] === true && !isMachineStore(store)))
      [savedMs, wasWaiting] = [Math.max(savedMs, nextMs), waits];
    return counted;
  };
  const loaderOf = (store: StoreName) => ({
    load: async (key: string) =>
      (await untilAnswered(() => engine.load([{ store, key }])))[0]?.bytes,
  });
  return {
    ...engine,
    save,
    withWatermark: async (stores, use) => {
      isHeld = true;
      const loaders = stores.map(loaderOf);
      const result = await use(await readSavedTime(loaders, await latestWatermark(loaders)));
      isHeld = false;
      return result;
    },
  };
}
