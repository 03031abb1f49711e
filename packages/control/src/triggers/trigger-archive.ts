/**
 * Keeps what the triggers of each DAG were before they changed, so that a publish can be shown and restored.
 */
import { ignoreRefusal } from '@stormglass/runtime';
import type { ControlCluster } from '../ports/cluster.ts';
import { RECORDS } from '../tables/all-tables.ts';
import type { TriggerChange } from '../tables/change-records.ts';
import type { Trigger } from '../tables/trigger-record.ts';

const { prefix: PREFIX, schema: triggerChanges } = RECORDS.triggerChanges;

/** A DAG's changes are one record. Beyond this size, the older half is dropped. */
const ARCHIVE_BYTES_MAX = 256 * 1024;

export interface ReplacedTrigger {
  readonly name: string;
  readonly before: Trigger | undefined;
  readonly after: Trigger | undefined;
}

const codecIn = ({ ports }: ControlCluster) =>
  ports.codecOf((stored) => triggerChanges.parse(stored));

export const dagIdOf = (trigger: Trigger | undefined): string | undefined =>
  trigger?.target.kind === 'dag' ? trigger.target.id : undefined;

/** Oldest first. */
export async function loadTriggerChanges(
  cluster: ControlCluster,
  dagId: string,
): Promise<TriggerChange[]> {
  const bytes = await cluster.ownStore.load(PREFIX + dagId);
  return bytes === undefined ? [] : codecIn(cluster).decode(bytes);
}

/**
 * Call it before the triggers are saved. If that save fails, its entries equal what follows them, and readers
 * see no change. A refusal is ignored, so that a trigger can be deleted on a full disk.
 */
export async function archiveTriggers(
  cluster: ControlCluster,
  replaced: readonly ReplacedTrigger[],
  stamp: Pick<TriggerChange, 'nonce' | 'actor'>,
): Promise<void> {
  const [codec, savedAtMs] = [codecIn(cluster), cluster.ports.nowMs()];
  const ids = replaced.flatMap(({ before, after }) =>
    [before, after].flatMap((one) => dagIdOf(one) ?? []),
  );
  async function addTo(id: string): Promise<void> {
    let changes = [
      ...(await loadTriggerChanges(cluster, id)),
      ...replaced
        .filter(({ before, after }) => dagIdOf(before) === id || dagIdOf(after) === id)
        .map(({ name, before }) => ({
          name,
          before: dagIdOf(before) === id ? before : undefined,
          savedAtMs,
          ...stamp,
        })),
    ];
    while (changes.length > 1 && codec.encode(changes).length > ARCHIVE_BYTES_MAX)
      changes = changes.slice(Math.floor(changes.length / 2));
    await cluster.ownStore.save([{ key: PREFIX + id, bytes: codec.encode(changes) }]);
  }
  await Promise.all([...new Set(ids)].map((id) => addTo(id).catch(ignoreRefusal)));
}
