/**
 * Makes runs use up their attempts, as when one worker after another is killed.
 */
import type { Cluster } from '../adapters/cluster/cluster.ts';

/** Counts once the key `open` is set. */
export const COUNT_ONCE_OPEN = `export default async (cloud) => {
  while (!(await cloud.get('open'))) await new Promise((resolve) => setTimeout(resolve, 20));
  await cloud.merge('count', cloud.lattice.counter(1));
}`;

/** Replaces the machine's worker until none of its runs is left. */
export async function loseAllAttempts({ client, supervisor }: Cluster): Promise<void> {
  while (client.unansweredInvocations > 0) {
    for (const { id } of supervisor.workers()) supervisor.killWorker(id);
    await supervisor.addWorker();
    await new Promise((resolve) => void setImmediate(resolve));
  }
}
