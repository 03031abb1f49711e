import type { ControlCluster } from '../ports/cluster.ts';
import { unqualify } from '@stormglass/core';
import { isUserStoreKey, parseStoreKey, StoreRefusal, withoutLayer } from '@stormglass/runtime';

/** Removes damaged records for good. Rejects with a {@link StoreRefusal} if the disk refuses. */
export async function dropDamagedRecords(
  { client, disk }: ControlCluster,
  storeKeys: readonly string[],
): Promise<void> {
  // User keys are deleted through storage, which counts them and notifies the caches.
  for (const recordKey of storeKeys) {
    const storeKey = withoutLayer(recordKey);
    if (!isUserStoreKey(storeKey) || !disk.damaged().includes(recordKey)) continue;
    const { space, name } = unqualify(parseStoreKey(storeKey).key);
    const deleted = await client.in(space).delete(name);
    if (!deleted.ok) throw new StoreRefusal(deleted.failure);
  }
  await disk.drop(new Set(storeKeys));
}
