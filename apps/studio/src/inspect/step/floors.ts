/** One key's copies in the caches and the store at a step, and the versions that the step compares. Pure. */
import {
  compareVersions,
  type Moment,
  stalenessOf,
  type Timeline,
  type VersionVector,
} from '@stormglass/contract';
import { isSameVector, joinOf } from '../../base/clock-glyph/vector-order.ts';
import { isTagged } from '../../base/clock-glyph/version-graph.ts';
import { writerOfWrite } from '../../base/run/marks/access-versions.ts';
import { copyOf, versionAt } from '../../base/run/marks/held-copies.ts';
import type { MarkKind } from '../../base/ui/mark-shapes.ts';
import { showsReturned } from './code/operations.ts';
import { previewOf, shownValuesOf } from './panel/shown-values.ts';
import { actorOf } from './step-sentence.ts';
import { badgeOf, hasMissed, lastOf, type Side, type Stop, timeOf } from './two-runs.ts';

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
  /** For a single write: its writer id, or only its worker. */
  readonly writer?: string | undefined;
  /** For a copy: the worker whose cache holds it, or `store`. */
  readonly holder?: string | undefined;
  readonly siblings?: number | undefined;
  /** For a run that has a letter: the index of its badge. */
  readonly badge?: number | undefined;
}

export interface Contrast {
  readonly kind: 'concurrent' | 'timestamps' | 'stale';
  /** For a stale read, the older version comes first. */
  readonly rows: readonly Held[];
  /** The read that has joined the rows, which are all of its siblings. */
  readonly join?: { readonly reader: string; readonly worker: string } | undefined;
  /** The reader's put after that read. */
  readonly put?: Held | undefined;
}

export interface Floors {
  readonly key: string;
  /** By worker. The first of each is the one that matters most. */
  readonly caches: ReadonlyMap<string, readonly Held[]>;
  /** Its `name` is that of its writer, if it is a single write. Absent if the trace does not show it. */
  readonly stored: Held | undefined;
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
  const writer = record.kind === 'cache.write' ? writerOfWrite(record) : undefined;
  return { name, label, mark, preview, version, writer };
}

const writeOf = (write: Moment, name: string, isCommitted = false): Held =>
  heldOf(
    write,
    name,
    `${name.length > NAME_LENGTH_MAX ? '' : `${name}’s, `}${isCommitted ? '' : 'not '}committed`,
    isCommitted ? 'write' : 'uncommitted',
  );

function copyAt(
  timelines: readonly Timeline[],
  key: string,
  holder: string,
  version: VersionVector,
): Held {
  const { preview, siblings } = copyOf(timelines, key, version);
  const shown = siblings === 0 ? 'none' : preview;
  return { name: holder, label: 'its copy', preview: shown, version, holder, siblings };
}

/** @param nameOf names the maker of a write */
function storedOf(
  timelines: readonly Timeline[],
  key: string,
  version: VersionVector | undefined,
  nameOf: (write: Moment) => string,
): Held | undefined {
  if (version === undefined) return undefined;
  const write = timelines
    .flatMap(({ byKey }) => byKey.get(key) ?? [])
    .find(({ record }) => record.kind === 'cache.write' && isSameVector(record.version, version));
  return { ...copyAt(timelines, key, 'store', version), name: write ? nameOf(write) : '' };
}

function contrastOf(a: Held, b: Held): Contrast {
  const kind = isTagged(a.version) && isTagged(b.version) ? 'timestamps' : 'concurrent';
  return { kind, rows: [a, b] };
}

/** The siblings that an event lists. Their join is drawn only if it is the event's version. */
function siblingsAt(timeline: Timeline, moment: Moment, reader: string): Contrast | undefined {
  const { record, version = {} } = moment;
  const values = 'values' in record ? (record.values ?? []) : [];
  if (values.length < 2) return undefined;
  const rows = shownValuesOf(timeline, moment).map(({ writer: name, ...value }) => ({
    name,
    label: 'sibling',
    preview: value.preview,
    version: value.version,
    writer: values.find((sibling) => sibling.version === value.version)?.writer,
  }));
  const isJoined =
    record.kind === 'cache.read' && isSameVector(joinOf(rows.map((row) => row.version)), version);
  return {
    kind: 'concurrent',
    rows,
    join: isJoined ? { reader, worker: record.worker } : undefined,
  };
}

function conflictAt(timeline: Timeline, head: Moment): Contrast | undefined {
  const of = (write: Moment) => heldOf(write, actorOf(write), '');
  const { winner, losers: [loser] = [] } = timeline.losses.get(head) ?? {};
  if (winner !== undefined && loser !== undefined) return contrastOf(of(loser), of(winner));
  const { record } = head;
  if (record.kind === 'cache.write' && record.operation === 'put') {
    const read = timeline.byKey
      .get(record.key)
      ?.findLast(
        ({ index, isOwn, record: other }) =>
          isOwn &&
          index < head.index &&
          other.kind === 'cache.read' &&
          other.node === record.node &&
          other.attempt === record.attempt,
      );
    const joined = read && siblingsAt(timeline, read, actorOf(head));
    return joined?.join && { ...joined, put: { ...of(head), label: 'not committed' } };
  }
  const siblings = siblingsAt(timeline, head, actorOf(head));
  const stale = stalenessOf(timeline, head);
  if (stale === undefined || siblings?.join) return siblings;
  return { kind: 'stale', rows: [of(head), heldOf(stale.missed, 'the store', '')] };
}

/** Each worker of the run has its copy, below the run's last write there until that is committed. */
export function floorsOfRun(timeline: Timeline, head: Moment, key: string): Floors {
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
    const version = versionAt(timeline, key, worker, head.step);
    const rows: Held[] = [
      ...(write ? [writeOf(write, actorOf(write))] : []),
      ...(version ? [copyAt([timeline], key, worker, version)] : []),
    ];
    return [worker, rows] as const;
  });
  return {
    key,
    caches: new Map(caches),
    stored: storedOf([timeline], key, versionAt(timeline, key, 'store', head.step), actorOf),
    contrast: head.key === key ? conflictAt(timeline, head) : undefined,
  };
}

/** The accesses that one of several runs has made to the key, up to the current stop. */
function progressOf(side: Side, past: readonly Stop[], key: string) {
  const read = lastOf(past, side, 'cache.read', key);
  const write = lastOf(past, side, 'cache.write', key);
  const commit = lastOf(past, side, 'storage.merged', undefined);
  const isCommitted = write !== undefined && commit !== undefined && commit.index > write.index;
  const badge = badgeOf(side).index;
  const first = side.timeline.byKey
    .get(key)
    ?.find((access) => access.isOwn && workerOf(access) !== '');
  return {
    side,
    read,
    write,
    isCommitted,
    written: write && { ...writeOf(write, side.name, isCommitted), badge },
    got: read && { ...heldOf(read, side.name, `the copy that ${side.name} got`), badge },
    worker: [write, read, first].flatMap((access) => (access ? workerOf(access) : []))[0],
    from: past.findIndex((stop) => stop.side === side),
    until: past.findLastIndex((stop) => stop.side === side),
  };
}

type Progress = ReturnType<typeof progressOf>;

const stateOf = ({ isCommitted }: Progress): string =>
  isCommitted ? 'committed' : 'not committed';

function contrastOfRuns([a, b, c]: readonly Progress[]): Contrast | undefined {
  if (a === undefined || b === undefined) return undefined;
  const joined = c?.read && siblingsAt(c.side.timeline, c.read, c.side.name);
  if (c && joined) {
    const rows = joined.rows.map((row) => {
      const { written } =
        [a, b].find((run) => isSameVector(run.write?.version ?? {}, row.version)) ?? {};
      return { ...row, name: written?.name ?? 'another run', badge: written?.badge };
    });
    return {
      ...joined,
      rows: rows.toSorted((upper, lower) => (upper.badge ?? 2) - (lower.badge ?? 2)),
      put: c.written && { ...c.written, label: stateOf(c) },
    };
  }
  const isRace =
    a.write?.version &&
    b.write?.version &&
    (isTagged(a.write.version)
      ? hasMissed(a.read, b.write) && hasMissed(b.read, a.write)
      : compareVersions(a.write.version, b.write.version) === 'concurrent') &&
    [a.write, b.write].every(
      ({ record }) => record.kind === 'cache.write' && record.operation !== 'merge',
    );
  if (isRace && a.written && b.written)
    return contrastOf({ ...a.written, label: stateOf(a) }, { ...b.written, label: stateOf(b) });
  for (const [reader, writer] of [
    [a, b],
    [b, a],
  ] as const) {
    // A read is not stale for lacking the write of a run that came wholly after it.
    const isStale =
      writer.isCommitted && reader.until > writer.from && hasMissed(reader.read, writer.write);
    if (isStale && reader.got && writer.written)
      return {
        kind: 'stale',
        rows: [
          { ...reader.got, label: 'got' },
          { ...writer.written, label: 'committed' },
        ],
      };
  }
  return undefined;
}

/** Each run's cache has its copy, below the writes that are not committed yet. */
export function floorsOfTwo(
  sides: readonly Side[],
  past: readonly Stop[],
  now: Stop,
  key: string,
): Floors {
  const timelines = sides.map(({ timeline }) => timeline);
  const nowUs = timeOf(now.side, now.moment);
  const steps = sides.map((side) =>
    side === now.side
      ? now.moment.step
      : side.timeline.moments.findLast((moment) => timeOf(side, moment) <= nowUs)?.step,
  );
  // Each trace shows a part of what has reached a place. Before its run begins, it shows nothing.
  const versionIn = (place: string) => {
    const known = timelines
      .map((timeline, at) => {
        const step = steps[at] ?? -1;
        return step < 0 ? undefined : versionAt(timeline, key, place, step);
      })
      .filter((version) => version !== undefined);
    return known.length === 0 ? undefined : joinOf(known);
  };
  const runs = sides.map((side) => progressOf(side, past, key));
  const caches = [...new Set(runs.flatMap(({ worker }) => worker ?? []))].map((worker) => {
    const here = runs.filter((run) => run.worker === worker);
    const open = here
      .toSorted((a, b) => b.until - a.until)
      .flatMap(({ written, isCommitted }) => (written && !isCommitted ? written : []));
    const version = versionIn(worker);
    if (version === undefined) return [worker, open] as const;
    const known = here
      .flatMap(({ written, got, isCommitted }) => [isCommitted ? written : undefined, got])
      .find((held) => held && isSameVector(held.version, version));
    const copy = copyAt(timelines, key, worker, version);
    return [
      worker,
      [...open, { ...copy, label: known?.label ?? copy.label, mark: known?.mark }],
    ] as const;
  });
  const letterOf = ({ record }: Moment) =>
    sides.find(({ trace }) => 'invocation' in record && trace.invocation === record.invocation)
      ?.name ?? '';
  return {
    key,
    caches: new Map<string, readonly Held[]>(caches),
    stored: storedOf(timelines, key, versionIn('store'), letterOf),
    contrast: contrastOfRuns(runs),
  };
}
