/** One key's state at a step of one recorded run, or of several side by side. Pure. */
import { type Moment, stalenessOf, type Timeline, type VersionVector } from '@stormglass/contract';
import {
  type Held,
  type KeyAccess,
  type KeyComparison,
  type KeyState,
  keyStateOf,
} from '../../base/caches-and-store/key-state.ts';
import { coversVector, joinOf } from '../../base/clock-glyph/vector-order.ts';
import { writerOfWrite } from '../../base/run/marks/access-versions.ts';
import { copyOf, versionAt } from '../../base/run/marks/held-copies.ts';
import { showsReturned } from './code/operations.ts';
import { previewOf, shownValuesOf } from './panel/shown-values.ts';
import { actorOf } from './step-sentence.ts';
import { badgeOf, type Side, type Stop, timeOf } from './two-runs.ts';

function heldOf(moment: Moment, name = actorOf(moment)): Held {
  const { record, version = {} } = moment;
  const isOne = record.kind === 'cache.read' ? showsReturned(record) : true;
  const siblings = 'siblings' in record ? (record.siblings ?? 1) : 1;
  const isDelete = record.kind === 'cache.write' && record.operation === 'delete';
  const preview =
    siblings === 0 || isDelete ? 'none' : isOne ? previewOf(moment) : `${siblings} values`;
  const writer = record.kind === 'cache.write' ? writerOfWrite(record) : undefined;
  return { name, preview, version, writer };
}

/** The siblings that an event lists. */
function valuesOf(timeline: Timeline, moment: Moment): Held[] {
  const shown = shownValuesOf(timeline, moment);
  return ('values' in moment.record ? (moment.record.values ?? []) : []).map(
    ({ version, writer, preview }) => {
      const name = shown.find((value) => value.version === version)?.writer ?? '';
      return { name, label: 'sibling', version, writer, preview };
    },
  );
}

type TracedAccess = KeyAccess & { readonly moment: Moment };

/** The run's accesses up to a step. A new attempt discards those that no commit has followed. */
function accessesOf(timeline: Timeline, key: string, step: number, side?: Side): TracedAccess[] {
  const past = (timeline.byKey.get(key) ?? []).filter((one) => one.isOwn && one.step <= step);
  const starts = timeline.breaks.filter(
    (one) => one.record.kind === 'invocation.started' && one.step <= step,
  );
  return past.flatMap((moment): TracedAccess | [] => {
    const { record, index, isDropped } = moment;
    if ((record.kind !== 'cache.read' && record.kind !== 'cache.write') || isDropped) return [];
    const commit = past.find((one) => one.record.kind === 'storage.merged' && one.index > index);
    const restart = starts.find((start) => start.index > index);
    if (restart !== undefined && restart.index < (commit?.index ?? Infinity)) return [];
    const { invocation: run, node, worker } = record;
    const badge = side && badgeOf(side).index;
    const access = { ...heldOf(moment, side?.name), moment, run, node, worker, badge };
    if (record.kind === 'cache.write') {
      const committedAt = commit && (side ? timeOf(side, commit) : commit.index);
      return { ...access, operation: record.operation, committedAt };
    }
    const values = valuesOf(timeline, moment).map((value) =>
      side ? { ...value, name: 'another run' } : value,
    );
    return { ...access, operation: record.allSiblings === true ? 'all' : 'get', values };
  });
}

function copiesAt(
  timelines: readonly Timeline[],
  key: string,
  workers: readonly string[],
  versionIn: (place: string) => VersionVector | undefined,
): Held[] {
  return [...new Set(workers), 'store'].flatMap((holder) => {
    const version = versionIn(holder);
    if (version === undefined) return [];
    const { preview, siblings } = copyOf(timelines, key, version);
    return { name: holder, holder, version, siblings, preview: siblings === 0 ? 'none' : preview };
  });
}

/** The versions that one event is about. */
function comparisonAt(timeline: Timeline, head: Moment, { comparison }: KeyState) {
  const { winner, losers: [loser] = [] } = timeline.losses.get(head) ?? {};
  if (winner !== undefined && loser !== undefined)
    return { kind: 'concurrent', rows: [heldOf(loser), heldOf(winner)] } as const;
  const isAccess = head.record.kind === 'cache.read' || head.record.kind === 'cache.write';
  if (isAccess && comparison?.read) return comparison;
  const stale = head.isStale ? stalenessOf(timeline, head) : undefined;
  if (stale)
    return { kind: 'stale', rows: [heldOf(head), heldOf(stale.missed, 'the store')] } as const;
  const rows = valuesOf(timeline, head);
  return rows.length > 1 ? ({ kind: 'concurrent', rows } as const) : undefined;
}

/**
 * The version that a refused attempt expected, beside the one that the store had by then. If the store was
 * still saving the other run's write, that is the next version of the key.
 */
function refusalOf(
  timeline: Timeline,
  { record, index }: Moment,
  key: string,
): KeyComparison | undefined {
  if (record.kind !== 'commit.refused' || record.key !== key) return undefined;
  const { read, because } = record;
  if (read === undefined) return undefined;
  const saving =
    because === 'prepared' && coversVector(read, record.found)
      ? timeline.moments.find(
          (later) =>
            later.index > index && later.key === key && later.record.kind === 'storage.merged',
        )
      : undefined;
  const found = (saving?.isOwn === false ? saving.version : undefined) ?? record.found;
  if (coversVector(read, found)) return undefined;
  const rowOf = (name: string, label: string, version: VersionVector): Held => {
    const { preview, siblings } = copyOf([timeline], key, version);
    return { name, label, version, preview: siblings === 0 ? 'none' : preview };
  };
  return {
    kind: saving ? 'overtaken' : 'refused',
    rows: [
      rowOf('the run', 'expects', read),
      rowOf('the store', saving ? 'is saving' : 'has', found),
    ],
  };
}

/** The copy of a cache that a read has turned down. Other runs may have replaced it while the read waited. */
function refusedBy({ record }: Moment, key: string, worker: string): VersionVector | undefined {
  if (record.kind !== 'cache.read' || record.key !== key) return undefined;
  return record.held.find(
    ({ source, from, verdict }) =>
      (source === 'local' ? record.worker : from) === worker &&
      ['too-old', 'too-new', 'different'].includes(verdict),
  )?.version;
}

export function floorsOfRun(timeline: Timeline, head: Moment, key: string): KeyState {
  const workers = timeline.calls.map(({ worker }) => worker);
  const copies = copiesAt(
    [timeline],
    key,
    workers,
    (place) => refusedBy(head, key, place) ?? versionAt(timeline, key, place, head.step),
  ).map((copy) =>
    refusedBy(head, key, copy.name) ? { ...copy, label: 'as the read found it' } : copy,
  );
  const state = keyStateOf(accessesOf(timeline, key, head.step), copies);
  return {
    ...state,
    caches: new Map(workers.map((worker) => [worker, state.caches.get(worker) ?? []])),
    comparison:
      head.key === key ? comparisonAt(timeline, head, state) : refusalOf(timeline, head, key),
  };
}

/** A read of A or B that lacks the other's committed write, unless that run came wholly after it. */
function staleRead([a, b]: readonly Side[], past: readonly Stop[], accesses: readonly KeyAccess[]) {
  const of = (side: Side | undefined) =>
    accesses.filter(({ run }) => run === side?.trace.invocation);
  return [
    [a, b],
    [b, a],
  ].flatMap(([reader, writer]): KeyComparison | [] => {
    const read = of(reader).findLast(({ values }) => values !== undefined);
    const write = of(writer).findLast(({ committedAt }) => committedAt !== undefined);
    const overlaps =
      past.findLastIndex(({ side }) => side === reader) >
      past.findIndex(({ side }) => side === writer);
    if (!read || !write || !overlaps || coversVector(read.version, write.version)) return [];
    return {
      kind: 'stale',
      rows: [
        { ...read, label: 'got' },
        { ...write, label: 'committed' },
      ],
    };
  })[0];
}

/** @param mayBeLost whether the history has found a lost update. The traces lack the key's other writes */
export function floorsOfTwo(
  sides: readonly Side[],
  past: readonly Stop[],
  now: Stop,
  key: string,
  mayBeLost = true,
): KeyState {
  const nowUs = timeOf(now.side, now.moment);
  const steps = sides.map((side) =>
    side === now.side
      ? now.moment.step
      : side.timeline.moments.findLast((moment) => timeOf(side, moment) <= nowUs)?.step,
  );
  // Each trace shows a part of what has reached a place. Before its run begins, it shows nothing.
  const versionIn = (place: string) => {
    const known = sides
      .map(({ timeline }, at) => {
        const step = steps[at] ?? -1;
        return step < 0 ? undefined : versionAt(timeline, key, place, step);
      })
      .filter((version) => version !== undefined);
    return known.length === 0 ? undefined : joinOf(known);
  };
  const accesses = sides
    .flatMap((side) => {
      const step = past.findLast((stop) => stop.side === side)?.moment.step ?? -1;
      return accessesOf(side.timeline, key, step, side).map((access) => ({
        ...access,
        atUs: timeOf(side, access.moment),
        ...(!mayBeLost && { isLost: false }),
      }));
    })
    .toSorted((a, b) => a.atUs - b.atUs || a.moment.record.seq - b.moment.record.seq);
  // A run has its cache in the picture before it first uses it.
  const workers = sides.flatMap(({ trace, timeline }) => {
    const own = accesses.findLast(({ run }) => run === trace.invocation);
    return (own ?? accessesOf(timeline, key, Infinity)[0])?.worker ?? [];
  });
  const timelines = sides.map(({ timeline }) => timeline);
  const state = keyStateOf(accesses, copiesAt(timelines, key, workers, versionIn));
  return {
    ...state,
    caches: new Map(workers.map((worker) => [worker, state.caches.get(worker) ?? []])),
    comparison: state.comparison ?? staleRead(sides, past, accesses),
  };
}
