/** The replicas of a key, from the last answer about them and the events since. Pure. */
import {
  type ClusterStatus,
  coversVersion,
  type EventRecord,
  joinVersions,
  type KeyReplicas,
  type VersionVector,
} from '@stormglass/contract';
import { countText } from '../../base/text/format-amount.ts';

/** The news of one storage node about the key, since the page was opened. */
interface Heard {
  readonly version: VersionVector;
  readonly preview?: string | undefined;
  readonly atMs: number;
  readonly writes: number;
  readonly gossips: number;
  /** The sender of the last gossip. */
  readonly from: string | undefined;
}

export type HeardByNode = ReadonlyMap<string, Heard>;

const NOTHING: Heard = { version: {}, atMs: 0, writes: 0, gossips: 0, from: undefined };

/** Returns `before` itself if the record is not about the key. */
export function heardAfter(
  before: HeardByNode,
  record: EventRecord,
  key: string,
  atMs: number,
): HeardByNode {
  const changed = (node: string, change: (heard: Heard) => Partial<Heard>) => {
    const heard = before.get(node) ?? NOTHING;
    return new Map(before).set(node, { ...heard, atMs, ...change(heard) });
  };
  if (record.kind === 'storage.merged' && record.key === key)
    return changed(record.storage, ({ writes }) => ({
      version: record.after,
      preview: record.preview,
      writes: writes + 1,
    }));
  if (record.kind === 'storage.gossip' && record.keys.includes(key))
    return changed(record.to, ({ version, gossips }) => ({
      version: record.versions?.[key] ?? version,
      preview: record.preview,
      gossips: gossips + 1,
      from: record.from,
    }));
  return before;
}

export interface ReplicaRow {
  readonly storage: string;
  readonly machine: string | undefined;
  readonly role: 'owner' | 'replica';
  readonly version: VersionVector;
  readonly preview: string | undefined;
  /** The other nodes that have a write which this one lacks. */
  readonly behind: readonly string[];
  readonly activity: string;
}

function activityOf({ writes, gossips, from }: Heard): string {
  return [
    writes > 0 && `took ${countText(writes, 'write')}`,
    gossips > 0 && `${countText(gossips, 'gossip')}, last from ${from}`,
  ]
    .filter(Boolean)
    .join(' · ');
}

/**
 * News from before `askedMs` is in the answer already. It is not joined in, because a compaction makes
 * versions smaller.
 */
export function replicaRowsOf(
  { replicas }: KeyReplicas,
  askedMs: number,
  heardByNode: HeardByNode,
): readonly ReplicaRow[] {
  const rows = replicas.map(({ storage, machine, version, preview }, index) => {
    const heard = heardByNode.get(storage) ?? NOTHING;
    return {
      ...{ storage, machine, activity: activityOf(heard) },
      role: index === 0 ? ('owner' as const) : ('replica' as const),
      version: heard.atMs > askedMs ? joinVersions(version, heard.version) : version,
      preview:
        heard.atMs > askedMs && coversVersion(heard.version, version) ? heard.preview : preview,
    };
  });
  return rows.map((row) => ({
    ...row,
    // A single value is on the page already.
    preview: rows.length > 1 ? row.preview : undefined,
    behind: rows
      .filter(({ version }) => !coversVersion(row.version, version))
      .map(({ storage }) => storage),
  }));
}

export function replicasText(rows: readonly ReplicaRow[]): string {
  if (rows.length === 1) return `On one storage node, its owner ${rows[0]?.storage}`;
  const behind = rows.filter((row) => row.behind.length > 0).length;
  return `On ${rows.length} storage nodes, ${behind === 0 ? 'all equal' : `${behind} of them waiting for gossip`}`;
}

export interface Arc {
  readonly id: string;
  readonly role: ReplicaRow['role'] | undefined;
  /** In turns from the top, clockwise. */
  readonly from: number;
  readonly share: number;
}

/** A node's many small pieces of the ring are drawn as one arc. */
export function arcsOf(
  storage: readonly Pick<ClusterStatus['storage'][number], 'id' | 'ringShare'>[],
  rows: readonly ReplicaRow[],
): readonly Arc[] {
  let end = 0;
  return storage.map(({ id, ringShare: share }) => {
    end += share;
    return { id, role: rows.find((row) => row.storage === id)?.role, from: end - share, share };
  });
}
