/**
 * Storage nodes as events show them: the states that they saved, and which of them hold one key.
 */
import type { EventRecord } from '../events/runtime-event.ts';

/** The state of a key at a storage node after a merge or a gossip; `undefined` for other events. */
export function savedBy(record: EventRecord) {
  if (record.kind === 'storage.merged')
    return {
      key: record.key,
      place: record.storage,
      version: record.after,
      preview: record.preview,
    };
  if (record.kind !== 'storage.gossip' || record.key === undefined) return undefined;
  const [version = {}] = Object.values(record.versions ?? {});
  return { key: record.key, place: record.to, version, preview: record.preview };
}

/** Key → the storage nodes that had it at some time, the owner first. Only keys with replicas are listed. */
export function replicasIn(
  records: readonly EventRecord[],
): ReadonlyMap<string, readonly string[]> {
  const nodes = new Map<string, readonly string[]>();
  for (const record of records) {
    if (record.kind !== 'storage.gossip' && record.kind !== 'storage.replicated') continue;
    const { key, replicas = [] } = record;
    if (key !== undefined && replicas.length > 1)
      nodes.set(key, [...new Set([...(nodes.get(key) ?? []), ...replicas])]);
  }
  return nodes;
}
