/**
 * The version of a key that each place held at a step, as far as the events show.
 */
import { coversVersion, joinVersions, type VersionVector } from '../values/version-vector.ts';
import { Multimap } from './multimap.ts';
import { savedBy } from './replicas.ts';
import { BEFORE_THE_RUN, type Moment } from './steps.ts';
import type { Timeline } from './timeline.ts';

/** A pseudo-place for the current attempt's reads and writes. Other places are workers and storage nodes. */
export const THIS_RUN = 'this run';

export interface Holding {
  readonly version: VersionVector;
  /** The value, if an event shows it for this version. */
  readonly preview?: string | undefined;
  /** `concurrent`: no place has a strictly newer version, but some place has a write that this one lacks. */
  readonly standing: 'newest' | 'older' | 'concurrent';
  /** The step at which a place that is behind catches up. */
  readonly untilStep: number | undefined;
}

interface Change {
  readonly step: number;
  /** `undefined`: the place has lost its copy. */
  readonly version: VersionVector | undefined;
  readonly preview?: string | undefined;
}

/** The holdings by place. Places of which nothing is known yet are omitted. */
export function heldAt(
  timeline: Timeline,
  key: string,
  step: number,
): ReadonlyMap<string, Holding> {
  const held = [...changesOf(timeline, key).byName].flatMap(([place, changes]) => {
    const { version, preview } = changes.findLast((change) => change.step <= step) ?? {};
    if (version === undefined) return [];
    return { place, version, preview: preview ?? previewOf(timeline, key, version), changes };
  });
  const all = held.map(({ version }) => version).reduce(joinVersions, {});
  return new Map(
    held.map(({ place, version, preview, changes }): [string, Holding] => {
      if (coversVersion(version, all))
        return [place, { version, preview, standing: 'newest', untilStep: undefined }];
      const isOlder = held.some(
        (other) => coversVersion(other.version, version) && !coversVersion(version, other.version),
      );
      const until = changes.find(
        (change) => change.step > step && coversVersion(change.version ?? {}, all),
      );
      return [
        place,
        { version, preview, standing: isOlder ? 'older' : 'concurrent', untilStep: until?.step },
      ];
    }),
  );
}

/** Without dropped writes and the reads of them, since no place keeps those. */
function keptAccessesOf({ byKey }: Timeline, key: string): readonly Moment[] {
  const accesses = byKey.get(key) ?? [];
  if (!accesses.some(({ isDropped }) => isDropped)) return accesses;
  return accesses.filter(
    ({ isDropped, record }) =>
      !isDropped && (record.kind !== 'cache.read' || record.rule !== 'session/own-write'),
  );
}

/** Equal versions of a key have equal values, so any read or merge that ended at this one tells it. */
function previewOf(timeline: Timeline, key: string, version: VersionVector): string | undefined {
  for (const { record } of keptAccessesOf(timeline, key)) {
    const isWhole =
      record.kind === 'cache.read' || (record.kind === 'cache.write' && record.operation === 'put');
    const shown = isWhole ? record : savedBy(record);
    if (
      shown?.preview !== undefined &&
      coversVersion(shown.version, version) &&
      coversVersion(version, shown.version)
    )
      return shown.preview;
  }
  return undefined;
}

/** Keyed by a key's list of accesses, which identifies both the key and the timeline. */
const memo = new WeakMap<readonly Moment[], Multimap<Change>>();

function changesOf(timeline: Timeline, key: string): Multimap<Change> {
  const accesses = timeline.byKey.get(key) ?? [];
  const known = memo.get(accesses);
  if (known !== undefined) return known;
  const changes = new Multimap<Change>();
  const promotions = timeline.replicas.has(key)
    ? timeline.moments.filter(
        ({ record }) => record.kind === 'storage.replicated' && record.key === key,
      )
    : [];
  const moments = [...keptAccessesOf(timeline, key), ...promotions, ...timeline.breaks].toSorted(
    (a, b) => a.index - b.index,
  );
  const assume = (held: Timeline['before']) => {
    for (const { place, ...state } of held.get(key) ?? [])
      changes.add(place, { ...state, step: BEFORE_THE_RUN });
  };
  // A trace has no evictions, but `before` lacks a cache that has evicted the key since its last push.
  const isEvicted = ({ record }: Moment) =>
    record.kind === 'cache.update' &&
    timeline.before.get(key)?.every(({ place }) => place !== record.worker) === true;
  assume(timeline.initial);
  for (const moment of moments)
    if (moment.step === BEFORE_THE_RUN && !isEvicted(moment)) note(changes, moment);
  assume(timeline.before);
  for (const moment of moments) if (moment.step !== BEFORE_THE_RUN) note(changes, moment);
  memo.set(accesses, changes);
  return changes;
}

function note(changes: Multimap<Change>, { record, step, isOwn, causes }: Moment): void {
  const learn = (place: string, more: VersionVector, since = step) => {
    const had = changes.get(place).at(-1)?.version;
    const version = joinVersions(had ?? {}, more);
    if (version !== had) changes.add(place, { step: since, version });
  };
  const assumeFromStart = (place: string, version: VersionVector) => {
    if (changes.get(place).length === 0) learn(place, version, BEFORE_THE_RUN);
  };
  switch (record.kind) {
    case 'cache.read': {
      if (isOwn) learn(THIS_RUN, record.version);
      // No place keeps a version that is not durable yet.
      if (record.rule === 'session/own-write' || record.commitsAfter !== undefined) break;
      const isNew = causes.some((cause) => !cause.isOwn && cause.step !== BEFORE_THE_RUN);
      if (!isNew) assumeFromStart(record.from ?? record.worker, record.version);
      learn(record.worker, record.version);
      break;
    }
    case 'cache.write':
      if (isOwn) learn(THIS_RUN, record.version);
      break;
    case 'cache.update':
      learn(record.worker, record.version);
      break;
    case 'storage.merged':
      assumeFromStart(record.storage, record.before ?? {});
      changes.add(record.storage, { step, version: record.after, preview: record.preview });
      break;
    case 'storage.gossip':
      changes.add(record.to, { step, version: savedBy(record)?.version, preview: record.preview });
      break;
    case 'storage.replicated': {
      const [owner = '', ...replicas] = record.replicas;
      const preview = changes.get(owner).at(-1)?.preview;
      for (const place of replicas) changes.add(place, { step, version: record.version, preview });
      break;
    }
    case 'invocation.started':
      changes.add(THIS_RUN, { step, version: undefined });
      break;
    case 'cluster.changed':
      changes.add(record.id, { step, version: undefined });
      break;
    default:
      break;
  }
}
