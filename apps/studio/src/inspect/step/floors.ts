/** One key's copies in the caches and the store at a step, and the two versions of a conflict. Pure. */
import {
  compareVersions,
  heldAt,
  type Moment,
  stalenessOf,
  type Timeline,
  type VersionVector,
} from '@stormglass/contract';
import { isTagged } from '../../base/clock-glyph/version-graph.ts';
import type { MarkKind } from '../../base/run/marks/mark-shapes.ts';
import type { Contrast as ContrastOf } from '../../base/step-picture/verdict.ts';
import { showsReturned } from './code/operations.ts';
import { previewOf, shownValuesOf } from './panel/shown-values.ts';
import { actorOf } from './step-sentence.ts';
import { hasMissed, lastOf, type Side, type Stop } from './two-runs.ts';

/** A longer name would push the state of its write out of a cache's card. */
const NAME_LENGTH_MAX = 16;

export interface Held {
  /** Who wrote or holds it, as in `A is ahead in w1`. */
  readonly name: string;
  readonly label: string;
  readonly mark?: MarkKind | undefined;
  /** `undefined` if the trace does not show it. */
  readonly preview: string | undefined;
  readonly version: VersionVector;
}

type Contrast = ContrastOf<Held>;

export interface Floors {
  readonly key: string;
  /** By worker. The first of each is the one that matters most. */
  readonly caches: ReadonlyMap<string, readonly Held[]>;
  /** Several are siblings. */
  readonly stored: readonly Held[];
  /** The store's siblings, also those that `stored` leaves out. */
  readonly siblings: number;
  readonly contrast: Contrast | undefined;
}

const workerOf = ({ record }: Moment): string => ('worker' in record && record.worker) || '';

function heldOf(moment: Moment, name: string, label: string, mark?: MarkKind): Held {
  const { record, version = {} } = moment;
  const isOne = record.kind === 'cache.read' ? showsReturned(record) : true;
  const siblings = 'siblings' in record ? (record.siblings ?? 1) : 1;
  const isDelete = record.kind === 'cache.write' && record.operation === 'delete';
  const preview =
    siblings === 0 || isDelete ? 'none' : isOne ? previewOf(moment) : `${siblings} values`;
  return { name, label, mark, preview, version };
}

const writeOf = (write: Moment, name: string, isCommitted = false): Held =>
  heldOf(
    write,
    name,
    `${name.length > NAME_LENGTH_MAX ? '' : `${name}’s, `}${isCommitted ? '' : 'not '}committed`,
    isCommitted ? 'write' : 'uncommitted',
  );

/** @param nameOf names the maker of a write. Values without a name are shown only as their joined version. */
function storedAt(
  timeline: Timeline,
  key: string,
  step: number,
  nameOf: (write: Moment) => string,
): Pick<Floors, 'stored' | 'siblings'> {
  const held = heldAt(timeline, key, step);
  const owner = timeline.replicas.get(key)?.[0] ?? held.keys().find((place) => /^s\d/u.test(place));
  const holding = held.get(owner ?? '');
  if (holding === undefined) return { stored: [], siblings: 0 };
  const { version, preview } = holding;
  const shows = timeline.byKey
    .get(key)
    ?.find(
      (one) => 'siblings' in one.record && compareVersions(one.version ?? {}, version) === 'same',
    );
  const values = shows === undefined ? [] : shownValuesOf(timeline, shows);
  const named = values.flatMap(({ write, ...value }) => {
    const name = write && nameOf(write);
    return name ? { ...value, name, label: name } : [];
  });
  const isAbsent =
    Object.keys(version).length === 0 || (shows !== undefined && values.length === 0);
  const whole = { name: '', label: '', preview: isAbsent ? 'none' : preview, version };
  return { stored: named.length > 0 ? named : [whole], siblings: values.length };
}

function contrastOf(a: Held, b: Held): Contrast {
  const kind = isTagged(a.version) && isTagged(b.version) ? 'timestamps' : 'concurrent';
  return { kind, pair: [a, b] };
}

function conflictAt(timeline: Timeline, head: Moment): Contrast | undefined {
  const of = (write: Moment) => heldOf(write, actorOf(write), actorOf(write));
  const { winner, losers: [loser] = [] } = timeline.losses.get(head) ?? {};
  if (winner !== undefined && loser !== undefined) return contrastOf(of(loser), of(winner));
  const stale = stalenessOf(timeline, head);
  if (stale !== undefined)
    return { kind: 'stale', pair: [of(head), heldOf(stale.missed, 'the store', 'the store')] };
  const [first, second] = shownValuesOf(timeline, head).map((value) => ({
    ...value,
    name: value.writer,
    label: value.writer,
  }));
  return first && second && contrastOf(first, second);
}

/** Each worker of the run has its copy, below the run's last write there until that is committed. */
export function floorsOfRun(timeline: Timeline, head: Moment, key: string): Floors {
  const held = heldAt(timeline, key, head.step);
  const past = (timeline.byKey.get(key) ?? []).filter(
    ({ isOwn, step }) => isOwn && step <= head.step,
  );
  const since = [
    ...timeline.breaks.filter(
      ({ record, step }) => record.kind === 'invocation.started' && step <= head.step,
    ),
    ...past.filter(({ record }) => record.kind === 'storage.merged'),
  ].reduce((latest, { index }) => Math.max(latest, index), -1);
  const writes = past.filter(({ record, index }) => record.kind === 'cache.write' && index > since);
  const caches = [...new Set(timeline.calls.map(({ worker }) => worker))].map((worker) => {
    const write = writes.findLast((candidate) => workerOf(candidate) === worker);
    const copy = held.get(worker);
    const isAbsent = copy !== undefined && Object.keys(copy.version).length === 0;
    const rows: Held[] = [
      ...(write ? [writeOf(write, actorOf(write))] : []),
      ...(copy
        ? [
            {
              name: worker,
              label: 'its copy',
              version: copy.version,
              preview: isAbsent ? 'none' : copy.preview,
            },
          ]
        : []),
    ];
    return [worker, rows] as const;
  });
  return {
    key,
    caches: new Map(caches),
    ...storedAt(timeline, key, head.step, (write) =>
      'node' in write.record ? actorOf(write) : '',
    ),
    contrast: head.key === key ? conflictAt(timeline, head) : undefined,
  };
}

/** Each run's cache has its last write, and the copy that it got. */
export function floorsOfTwo(
  sides: readonly Side[],
  past: readonly Stop[],
  now: Stop,
  key: string,
): Floors {
  const caches = new Map<string, Held[]>();
  const [a, b] = sides.map((side) => {
    const [read, write] = [
      lastOf(past, side, 'cache.read', key),
      lastOf(past, side, 'cache.write', key),
    ];
    const commit = lastOf(past, side, 'storage.merged', undefined);
    const isCommitted = write !== undefined && commit !== undefined && commit.index > write.index;
    const written = write && writeOf(write, side.name, isCommitted);
    const got = read && heldOf(read, side.name, `the copy that ${side.name} got`);
    const first = side.timeline.byKey.get(key)?.find((one) => one.isOwn && workerOf(one) !== '');
    const worker = [write, read, first].flatMap((one) => (one ? workerOf(one) : []))[0];
    // Beside another run's commit, only the copy that missed it still matters.
    const rows = [written, isCommitted && side !== now.side ? undefined : got].filter(
      (one) => one !== undefined,
    );
    const others = caches.get(worker ?? '') ?? [];
    if (worker !== undefined)
      caches.set(worker, side === now.side ? [...rows, ...others] : [...others, ...rows]);
    const [from, until] = [
      past.findIndex((stop) => stop.side === side),
      past.findLastIndex((stop) => stop.side === side),
    ];
    return { read, write, written, got, isCommitted, from, until };
  });
  const stale = [
    [a, b],
    [b, a],
  ].find(
    ([reader, writer]) =>
      writer?.isCommitted &&
      // A read is not stale for lacking the write of a run that came wholly after it.
      (reader?.until ?? -1) > writer.from &&
      hasMissed(reader?.read, writer.write),
  );
  const isRace =
    a?.write?.version &&
    b?.write?.version &&
    (isTagged(a.write.version)
      ? hasMissed(a.read, b.write) && hasMissed(b.read, a.write)
      : compareVersions(a.write.version, b.write.version) === 'concurrent') &&
    [a.write, b.write].every(
      ({ record }) => record.kind === 'cache.write' && record.operation !== 'merge',
    );
  const [older, newer] = [stale?.[0]?.got, stale?.[1]?.written];
  const letterOf = ({ record }: Moment) =>
    sides.find(({ trace }) => 'invocation' in record && trace.invocation === record.invocation)
      ?.name ?? '';
  return {
    key,
    caches,
    ...storedAt(now.side.timeline, key, now.moment.step, letterOf),
    contrast:
      isRace && a.written && b.written
        ? contrastOf(a.written, b.written)
        : older && newer && { kind: 'stale', pair: [older, newer] },
  };
}
