/**
 * Where a version came from, and whether storage had a newer one when it was read.
 */
import { coversVersion, type VersionVector } from '../wire/value/version-vector.ts';
import { pastOf } from './happened-before.ts';
import type { Moment } from './steps.ts';
import type { Timeline } from './timeline.ts';
import { hasSameTag } from './version-flow.ts';

export interface Staleness {
  readonly storage: string;
  /** The first merge that the read lacks. */
  readonly missed: Moment;
  /** The push that brought it to the reader's cache afterwards. */
  readonly arrival: Moment | undefined;
}

/** `undefined` unless it is a read that lacks what storage had merged by then. */
export function stalenessOf(
  timeline: Timeline,
  { record: read, atUs }: Moment,
): Staleness | undefined {
  if (read.kind !== 'cache.read' || read.rule === 'session/own-write') return undefined;
  let found: Omit<Staleness, 'arrival'> | undefined;
  const transfers = timeline.transfers.get(read.key) ?? [];
  for (const missed of transfers.toReversed()) {
    const { record } = missed;
    if (record.kind !== 'storage.merged' || missed.atUs >= atUs) continue;
    const areBothAbsent = record.siblings === 0 && read.siblings === 0;
    if (areBothAbsent || hasSameTag(read, record) || coversVersion(read.version, record.after))
      break;
    found = { storage: record.storage, missed };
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
 * The writes in the version of an access that no other write in it replaced. A merge stands for a
 * write that the trace does not have, such as a client's.
 */
export function writesBehind(access: Moment): readonly Moment[] {
  const { key, version = {}, record: got } = access;
  if (got.kind === 'cache.write') return [access];
  const latest = new Map<Moment, VersionVector>();
  for (const moment of pastOf(access)) {
    const written = moment.key === key ? writtenBy(moment) : undefined;
    if (written === undefined || !coversVersion(version, written)) continue;
    // A version that shares no count with this one was replaced by a write that the trace lacks.
    if (!Object.entries(written).some(([writer, count]) => version[writer] === count)) continue;
    if (latest.values().some((other) => coversVersion(other, written))) continue;
    for (const [other, older] of latest) if (coversVersion(written, older)) latest.delete(other);
    latest.set(moment, written);
  }
  if (latest.size > 0 || got.kind !== 'cache.read') return [...latest.keys()];
  return access.causes
    .filter(({ record }) => record.kind === 'storage.merged' && hasSameTag(got, record))
    .flatMap(writesBehind);
}

function writtenBy({ record, causes }: Moment): VersionVector | undefined {
  if (record.kind === 'cache.write') return record.version;
  if (record.kind !== 'storage.merged') return undefined;
  return causes.some((cause) => cause.record.kind === 'cache.write') ? undefined : record.incoming;
}
