/**
 * Where a version came from, and whether storage had a newer one when it was read.
 */
import { coversVersion, type VersionVector } from '../values/version-vector.ts';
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
export function writesBehind(timeline: Timeline, access: Moment): readonly Moment[] {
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
