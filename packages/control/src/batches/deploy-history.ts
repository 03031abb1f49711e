/**
 * The last deploys of a space. Each has what its names meant just before it, which a rollback brings back.
 */
import type { Store, StoreEntry } from '@stormglass/runtime';
import type { ControlCluster } from '../ports/cluster.ts';
import { RECORDS } from '../tables/all-tables.ts';
import type { Deploy } from '../tables/change-records.ts';

const { prefix: PREFIX, schema: deployRecord } = RECORDS.deploys;
const DEPLOYS_KEPT = 20;
const NUMBER_DIGITS = 10;

const codecIn = ({ ports }: ControlCluster) =>
  ports.codecOf((stored) => deployRecord.parse(stored));

/** Changes of the server's own store, saved in one write with the end of a batch. */
export interface HistoryChange {
  readonly saved: readonly StoreEntry[];
  readonly removed: readonly string[];
}

/** Oldest first. */
const keysIn = async (store: Store): Promise<readonly string[]> =>
  (await store.scan({ prefix: PREFIX, limit: Number.MAX_SAFE_INTEGER, isKnown: () => true })).map(
    ({ key }) => key,
  );

export async function changeAdding(
  cluster: ControlCluster,
  deploy: Deploy,
): Promise<HistoryChange> {
  const keys = await keysIn(cluster.ownStore);
  const number = Number(keys.at(-1)?.slice(PREFIX.length) ?? 0) + 1;
  const key = PREFIX + String(number).padStart(NUMBER_DIGITS, '0');
  return {
    saved: [{ key, bytes: codecIn(cluster).encode(deploy) }],
    removed: keys.slice(0, -(DEPLOYS_KEPT - 1)),
  };
}

/** The newest deploy, and the change that forgets it. `undefined` if there is nothing to go back to. */
export async function lastDeployIn(
  cluster: ControlCluster,
): Promise<{ readonly deploy: Deploy; readonly change: HistoryChange } | undefined> {
  const keys = await keysIn(cluster.ownStore);
  const key = keys.at(-1);
  const bytes = key === undefined ? undefined : await cluster.ownStore.load(key);
  if (key === undefined || bytes === undefined) return undefined;
  const deploy = codecIn(cluster).decode(bytes);
  const names = [...deploy.functions, ...deploy.dags, ...deploy.triggers];
  // Going back before the first deploy would only delete the service.
  if (keys.length === 1 && names.every(({ before }) => !before)) return undefined;
  return { deploy, change: { saved: [], removed: [key] } };
}
