/**
 * Where a version came from, and whether storage had a newer one when it was read.
 */
import { isStaleRead } from '../events/stale-read.ts';
import { coversVersion, type VersionVector } from '../values/version-vector.ts';
import { savedBy } from './replicas.ts';
import type { Moment } from './steps.ts';

type MomentsByKey = ReadonlyMap<string, readonly Moment[]>;

export interface Staleness {
  readonly storage: string;
  /** The first merge that the read lacks, or the push of a write that was not traced. */
  readonly missed: Moment;
  /** The push that later brought the missed version to the reader's cache. */
  readonly arrival: Moment | undefined;
}

const isUnexplained = ({ version = {}, causes }: Moment): boolean =>
  !causes.some(({ record }) => {
    const saved = savedBy(record);
    return saved !== undefined && coversVersion(saved.version, version);
  });

/** `undefined` unless the moment is a read that lacks a write which storage had already merged. */
export function stalenessOf(
  timeline: { readonly transfers: MomentsByKey; readonly replicas: ReadonlyMap<string, unknown> },
  { record: read, atUs }: Moment,
): Staleness | undefined {
  if (read.kind !== 'cache.read') return undefined;
  let found: Omit<Staleness, 'arrival'> | undefined;
  const transfers = timeline.transfers.get(read.key) ?? [];
  for (const missed of transfers.toReversed()) {
    const { record } = missed;
    if (missed.atUs >= atUs) continue;
    // An untraced write has no merge in the trace. Only its push shows that storage had it.
    if (record.kind === 'cache.update' && isUnexplained(missed) && isStaleRead(read, record))
      found = { storage: record.from, missed };
    if (record.kind !== 'storage.merged') continue;
    if (isStaleRead(read, { ...record, version: record.after }))
      found = { storage: record.storage, missed };
    // Without replicas, a merge includes all earlier ones.
    else if (!timeline.replicas.has(read.key)) break;
  }
  if (found === undefined) return undefined;
  const { version = {} } = found.missed;
  const arrival = transfers.find(
    ({ record }) =>
      record.kind === 'cache.update' &&
      record.worker === read.worker &&
      coversVersion(record.version, version),
  );
  return { ...found, arrival: arrival !== undefined && arrival.atUs > atUs ? arrival : undefined };
}

/**
 * The writes that make up the version of an access, without those already replaced. A merge stands in for
 * a write that is not in the trace, such as a client's.
 */
export function writesBehind(
  timeline: { readonly byKey: MomentsByKey },
  access: Moment,
): readonly Moment[] {
  const { key = '', version = {}, record } = access;
  if (record.kind === 'cache.write') return [access];
  const writes: Moment[] = [];
  /** The counts of the version that no write found so far accounts for. */
  let open = Object.entries(version);
  for (const moment of (timeline.byKey.get(key) ?? []).toReversed()) {
    if (open.length === 0) break;
    const written = moment.index > access.index ? undefined : writtenBy(moment);
    if (written === undefined || !coversVersion(version, written)) continue;
    const rest = open.filter(([writer, count]) => written[writer] !== count);
    if (rest.length < open.length) writes.push(moment);
    open = rest;
  }
  return writes;
}

function writtenBy({ record, causes }: Moment): VersionVector | undefined {
  if (record.kind === 'cache.write') return record.version;
  if (record.kind !== 'storage.merged') return undefined;
  return causes.some((cause) => cause.record.kind === 'cache.write') ? undefined : record.incoming;
}
