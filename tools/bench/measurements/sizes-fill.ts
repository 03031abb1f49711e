/**
 * Fills the data folder of a stopped server with keys, far faster than its API could. Each record is that of
 * a real put, with other bytes in place of its value.
 */
import { randomBytes } from 'node:crypto';
import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { must } from '@stormglass/core';
import { HashRing, type StoreEntry, storeKeyOf, TALLY_KEY } from '@stormglass/runtime';
import { openLmdbStore } from '../../../packages/node/src/stores/lmdb-store.ts';

export const VALUE_LENGTH = 100;
/** The server has to have put this before it stopped. */
export const MODEL = { key: 'model', value: 'm'.repeat(VALUE_LENGTH) };

const KEYS_PER_SAVE = 20_000;

export const keyAt = (index: number): string => `order:${String(index).padStart(10, '0')}`;

export async function fillFolder(dataDir: string, count: number): Promise<void> {
  const folder = join(dataDir, 'storage');
  const ring = new HashRing(await readdir(folder));
  const stores = new Map(ring.nodes.map((id) => [id, openLmdbStore({ path: join(folder, id) })]));
  try {
    const owner = must(stores.get(ring.ownerOf('user', MODEL.key)), 'the ring has these nodes');
    const model = Buffer.from(must(await owner.load(storeKeyOf('user', MODEL.key)), 'it was put'));
    const valueAt = model.indexOf(MODEL.value);
    for (let first = 0; first < count; first += KEYS_PER_SAVE) {
      const values = randomBytes((KEYS_PER_SAVE * VALUE_LENGTH) / 2).toString('hex');
      const byNode = new Map(ring.nodes.map((id): [string, StoreEntry[]] => [id, []]));
      for (let offset = 0; offset < Math.min(KEYS_PER_SAVE, count - first); offset += 1) {
        const [key, bytes] = [keyAt(first + offset), Buffer.from(model)];
        bytes.write(values.slice(offset * VALUE_LENGTH, (offset + 1) * VALUE_LENGTH), valueAt);
        byNode.get(ring.ownerOf('user', key))?.push({ key: storeKeyOf('user', key), bytes });
      }
      // Without its tally, a node counts its keys at the next start.
      await Promise.all(
        Array.from(stores, ([id, store]) => store.save(byNode.get(id) ?? [], [TALLY_KEY])),
      );
    }
  } finally {
    await Promise.all(Array.from(stores.values(), (store) => store.close()));
  }
}
