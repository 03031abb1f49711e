/** Gives keys of an experiment replicas, and the experiment the storage nodes for them. Pure. */
import { type Experiment, LAB_MACHINES_MAX } from '@stormglass/contract/lab';

export function withReplicas(
  { storages }: Pick<Experiment, 'storages'>,
  counts: Iterable<readonly [key: string, count: number]>,
): Pick<Experiment, 'storages' | 'replicas'> {
  const replicas = [...counts].flatMap(([key, count]) =>
    count > 1 ? { key, count: Math.min(count, LAB_MACHINES_MAX) } : [],
  );
  const needed = Math.max(0, ...replicas.map(({ count }) => count));
  const nodes = new Set(storages);
  for (let number = 1; nodes.size < needed; number += 1) nodes.add(`s${number}`);
  return { storages: [...nodes], replicas: replicas.length === 0 ? undefined : replicas };
}
