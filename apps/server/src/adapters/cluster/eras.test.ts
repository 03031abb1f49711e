import { storedCodec } from '@stormglass/node';
import { memoryStore, type Store } from '@stormglass/runtime';
import { expect, test } from 'vitest';
import { ERA_PREFIX, Eras } from './eras.ts';

const HOUR_MS = 60 * 60 * 1_000;

async function startAt(store: Store, hour: number): Promise<Eras> {
  const eras = await Eras.load(store, hour, hour * HOUR_MS);
  await eras.begin(hour * HOUR_MS);
  return eras;
}

test('a new store never has former keys', async () => {
  const store = memoryStore();
  for (const hour of [1, 2])
    expect((await startAt(store, hour)).mayHaveFormerKeys(hour * HOUR_MS)).toBe(false);
});

test('an upgraded store may have former keys for a day, which a restart does not extend', async () => {
  const store = memoryStore();
  const era = { name: 'old', start: 1, sinceMs: HOUR_MS };
  await store.save([{ key: `${ERA_PREFIX}old`, bytes: storedCodec(String).encode(era) }]);
  for (const eras of [await startAt(store, 100), await startAt(store, 120)])
    expect([124, 126].map((hour) => eras.mayHaveFormerKeys(hour * HOUR_MS))).toEqual([true, false]);
});
