/** The copy of a key that a cache or the store holds, as far as the traces of some runs show it. Pure. */
import { heldAt, savedBy, type Timeline, type VersionVector } from '@stormglass/contract';
import { coversVector, isSameVector, joinOf } from '../../clock-glyph/vector-order.ts';

export interface HeldCopy {
  /** The join of its siblings' versions. */
  readonly version: VersionVector;
  /** The value that a get returns; `undefined` if no event shows it. */
  readonly preview: string | undefined;
  /** 0 for an absent key; `undefined` if no event shows it. */
  readonly siblings: number | undefined;
  /** The previews of several siblings. */
  readonly previews: readonly string[];
}

/** Equal versions of a key have equal values, so any event that ended at this version tells them. */
export function copyOf(
  timelines: readonly Timeline[],
  key: string,
  version: VersionVector,
): HeldCopy {
  if (Object.keys(version).length === 0)
    return { version, preview: undefined, siblings: 0, previews: [] };
  for (const { record } of timelines.flatMap(({ byKey }) => byKey.get(key) ?? [])) {
    const isPut = record.kind === 'cache.write' && record.operation === 'put';
    const shown = isPut || record.kind === 'cache.read' ? record : savedBy(record);
    if (shown === undefined || !isSameVector(shown.version, version)) continue;
    const values = 'values' in record ? (record.values ?? []) : [];
    return {
      version,
      preview: shown.preview,
      siblings: ('siblings' in record ? record.siblings : undefined) ?? Math.max(1, values.length),
      previews: values.flatMap(({ preview }) => preview ?? []),
    };
  }
  return { version, preview: undefined, siblings: undefined, previews: [] };
}

/**
 * The version at a place after a step; `undefined` if the trace does not show it.
 * @param place a worker, or `store`
 */
export function versionAt(
  timeline: Timeline,
  key: string,
  place: string,
  step: number,
): VersionVector | undefined {
  const held = heldAt(timeline, key, step);
  if (place === 'store') {
    const owner = timeline.replicas.get(key)?.[0] ?? held.keys().find((name) => /^s\d/u.test(name));
    return held.get(owner ?? '')?.version;
  }
  // A cache that wrote the key takes the whole commit without an event, with the writes of other branches.
  const past = (timeline.byKey.get(key) ?? []).filter(
    (moment) => moment.isOwn && moment.step <= step,
  );
  const commits = past.flatMap(({ record }) =>
    record.kind === 'storage.merged' ? [record.incoming] : [],
  );
  const committed = past.flatMap(({ record, isDropped }) =>
    record.kind === 'cache.write' && record.worker === place && !isDropped
      ? commits.filter((commit) => coversVector(commit, record.version))
      : [],
  );
  const known = [held.get(place)?.version ?? [], committed].flat();
  return known.length === 0 ? undefined : joinOf(known);
}
