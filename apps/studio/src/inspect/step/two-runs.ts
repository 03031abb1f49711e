/** Two runs side by side: their calls and commits of one key in one order, and a sentence for each. Pure. */
import {
  coversVersion,
  type InvocationTrace,
  isScan,
  type Moment,
  prefixOfScan,
  type Timeline,
} from '@stormglass/contract';
import { whereText } from '@stormglass/contract/text/query-text';
import { operationText } from './code/operations.ts';

/** C is a run that read the siblings which A and B wrote. */
type Letter = 'A' | 'B' | 'C';

export interface Side {
  readonly letter: Letter;
  /** The letter, or the person whose run it is if a class's wall has opened the two. */
  readonly name: string;
  readonly trace: InvocationTrace;
  readonly timeline: Timeline;
}

export interface Stop {
  readonly side: Side;
  readonly moment: Moment;
}

/** Microseconds on a clock that both runs share, also across a restart. */
export const timeOf = ({ trace }: Side, { record, movedUs }: Moment): number =>
  (Date.parse(trace.clusterStartedAt ?? '') || 0) * 1_000 + record.at + movedUs;

const isOf = (kind: Moment['record']['kind']) => (moment: Moment) =>
  moment.isOwn && moment.record.kind === kind;

/** Whether the moment is the run's own list, query or count under a prefix that has the key. */
const scansFor = ({ isOwn, record }: Moment, key: string | undefined): boolean =>
  isOwn && isScan(record) && key?.startsWith(prefixOfScan(record)) === true;

export type Sides = readonly [Side, Side, ...Side[]];

/** The followed key. Unless both runs write it, also those that one reads or scans and the other writes. */
function keysOf([a, b]: Sides, followed: string): ReadonlySet<string | undefined> {
  const keysIn = ({ timeline }: Side, kind: Moment['record']['kind']) =>
    new Set(timeline.moments.filter(isOf(kind)).map(({ key }) => key));
  const [ofA, ofB] = [keysIn(a, 'cache.write'), keysIn(b, 'cache.write')];
  if (ofA.has(followed) && ofB.has(followed)) return new Set([followed]);
  const crossed = (reader: Side, written: ReadonlySet<string | undefined>) => {
    const read = keysIn(reader, 'cache.read');
    const scans = reader.timeline.moments.filter(({ record }) => isScan(record));
    return [...written].filter((key) => read.has(key) || scans.some((scan) => scansFor(scan, key)));
  };
  return new Set([followed, ...crossed(a, ofB), ...crossed(b, ofA)]);
}

export function stopsOf(sides: Sides, followed: string): readonly Stop[] {
  const keys = keysOf(sides, followed);
  return sides
    .flatMap((side) =>
      side.timeline.steps.flatMap((step) => {
        const own = step.filter((moment) =>
          'key' in moment.record
            ? moment.isOwn && keys.has(moment.record.key)
            : keys.values().some((key) => scansFor(moment, key)),
        );
        // One commit of several keys is one stop.
        const moments = own.some(isOf('storage.merged')) ? own.slice(0, 1) : own;
        return moments.map((moment) => ({ side, moment }));
      }),
    )
    .toSorted((a, b) => timeOf(a.side, a.moment) - timeOf(b.side, b.moment));
}

/** A run's last read or write of the key among these stops, in the attempt that it is in. */
export function lastOf(
  stops: readonly Stop[],
  side: Side,
  kind: 'cache.read' | 'cache.write' | 'storage.merged',
  key: string | undefined,
): Moment | undefined {
  const own = stops.flatMap((stop) => (stop.side === side ? stop.moment : []));
  const start = side.timeline.breaks.findLast(
    (one) => isOf('invocation.started')(one) && one.index < (own.at(-1)?.index ?? 0),
  );
  return own.findLast(
    (moment) =>
      isOf(kind)(moment) &&
      (key === undefined || moment.key === key) &&
      moment.index > (start?.index ?? -1),
  );
}

/** Whether the read lacks the write. */
const hasMissed = (read: Moment | undefined, write: Moment | undefined): boolean =>
  read?.version !== undefined &&
  write?.version !== undefined &&
  !coversVersion(read.version, write.version);

/** `gets 4855`, `commits`. */
export function stopText({ moment }: Stop, isLost: boolean): string {
  if (moment.record.kind === 'commit.refused') return 'is refused';
  return operationText(moment) ?? (isLost ? 'commits: lost update' : 'commits');
}

export type LetterSentence = readonly (
  | string
  | { readonly letter: string; readonly index: number }
  | { readonly key: string }
)[];

export const badgeOf = ({ letter, name }: Side) => ({
  letter: name,
  index: 'ABC'.indexOf(letter),
});

/** @param past the stops up to the one that the sentence is about */
export function stopSentence(past: readonly Stop[], other: Side, isLost: boolean): LetterSentence {
  const stop = past.at(-1);
  if (stop === undefined) return [];
  const { side, moment } = stop;
  const { record, key } = moment;
  const [who, whom] = [badgeOf(side), badgeOf(other)];
  if (record.kind === 'commit.refused') return ['The store refuses the commit of ', who, '.'];
  if (isScan(record)) {
    const where = record.kind === 'keys.queried' ? whereText(record.where) : '';
    return [
      who,
      ` ${operationText(moment)} under `,
      { key: prefixOfScan(record) || '""' },
      where && ` where ${where}`,
      '.',
    ];
  }
  if (record.kind !== 'cache.read' && record.kind !== 'cache.write')
    return isLost ? [who, ' commits. One of the two updates is lost.'] : [who, ' commits.'];
  const action = operationText(moment);
  const [write, same] = [
    lastOf(past, other, 'cache.write', key),
    lastOf(past, other, record.kind, key),
  ];
  const isSame =
    same &&
    'preview' in same.record &&
    same.record.preview === record.preview &&
    operationText(same) === action;
  const hasOtherKeys = past.some((one) => one.moment.key !== undefined && one.moment.key !== key);
  const where = hasOtherKeys
    ? [record.kind === 'cache.read' ? ' from ' : ' in ', { key: record.key }]
    : [];
  const said = [who, ` ${action}`, ...where, isSame ? ' too.' : '.'];
  if (write?.record.kind !== 'cache.write') return said;
  const { operation } = write.record;
  const read = lastOf(past, side, 'cache.read', key);
  if (hasMissed(read, write)) return [...said, ` It has not seen the ${operation} of `, whom, '.'];
  return read === moment ? [...said, ` It has seen the ${operation} of `, whom, '.'] : said;
}

/** For a stop of C, which has read the siblings of the other two runs. */
export function readerSentence([a, b]: Sides, past: readonly Stop[]): LetterSentence {
  const stop = past.at(-1);
  if (stop === undefined) return [];
  const { side, moment } = stop;
  const { record } = moment;
  const read = lastOf(past, side, 'cache.read', moment.key);
  const writes = [a, b].map((writer) => lastOf(past, writer, 'cache.write', moment.key));
  if (
    read?.record.kind !== 'cache.read' ||
    writes.some((write) => !write || hasMissed(read, write))
  )
    return stopSentence(past, b, false);
  const [who, both] = [badgeOf(side), [badgeOf(a), ' and ', badgeOf(b)]];
  const siblings =
    read.record.siblings === 2 ? 'both siblings' : `${read.record.siblings} siblings`;
  if (read === moment) return [who, ` reads ${siblings}, with the puts of `, ...both, '.'];
  if (record.kind === 'cache.write' && record.operation === 'put')
    return [who, ` has read ${siblings}, so its put covers `, ...both, '.'];
  return record.kind === 'storage.merged'
    ? [who, ' commits, and replaces the puts of ', ...both, '.']
    : stopSentence(past, b, false);
}
