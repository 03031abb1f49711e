/** Loads the run that stands beside the opened one, and finds the position among the stops of both. */
import { type Timeline, timelineOf } from '@stormglass/contract';
import { useMemo } from 'react';
import { useBackend } from '../../base/backend/backend.ts';
import { useRequest } from '../../base/backend/queries.ts';
import { findMarkedRun } from '../../base/backend/search-runs.ts';
import { headAt } from './scene.ts';
import { concurrentPutsOf, findSiblingReader, readsAll } from './sibling-reader.ts';
import { type Side, type Sides, type Stop, stopsOf, timeOf } from './two-runs.ts';
import type { Position } from './use-position.ts';
import { type SteppedRun, useSteppedRun } from './use-stepped-run.ts';

export interface TwoRuns {
  /** The other run is A, and the opened one B. C follows if a run has read the siblings of both. */
  readonly sides: Sides;
  readonly runs: Readonly<Record<Side['letter'], SteppedRun>>;
  readonly stops: readonly Stop[];
  /** The current event, which need not be a stop, and the index of the last stop up to it. */
  readonly now: Stop;
  readonly at: number;
  /** The commit that the history marks as a lost update between the two. */
  readonly lost: Stop | undefined;
}

function useLostKeys(run: SteppedRun | undefined, other: SteppedRun | undefined) {
  const backend = useBackend();
  const status = other && run?.status;
  const { value } = useRequest(['marks', status?.invocation], async () =>
    status ? findMarkedRun(backend, status) : ({ ok: true, value: null } as const),
  );
  const marks = value?.marks?.['lost-update'] ?? [];
  return marks.flatMap((mark) => (mark.other === other?.trace.invocation ? mark.key : []));
}

/** The stop at which an anomaly shows: the last write, or the last read if only one run writes. */
function climaxOf(stops: readonly Stop[]): Stop | undefined {
  const ofKind = (kind: string) => stops.filter(({ moment }) => moment.record.kind === kind);
  const writes = ofKind('cache.write');
  return (new Set(writes.map(({ side }) => side)).size > 1 ? writes : ofKind('cache.read')).at(-1);
}

/** The run that read the puts of the pair as siblings. */
function useReader(pair: readonly Side[] | undefined, { key = '', reader: named }: Position) {
  const backend = useBackend();
  // Runs that a class's wall has opened are those of two people, and a third would have no name.
  const isNamed = pair?.some(({ letter, name }) => name !== letter);
  const timelines = pair?.map(({ timeline }) => timeline) ?? [];
  const puts = isNamed ? undefined : concurrentPutsOf(timelines, key);
  const isSearching = puts !== undefined && named === undefined;
  const found = useRequest(
    ['reader of siblings', key, isSearching, ...(pair?.map(({ trace }) => trace.invocation) ?? [])],
    async () =>
      isSearching
        ? findSiblingReader(backend, timelines, key, puts)
        : ({ ok: true, value: null } as const),
  );
  const wanted = puts && (named ?? found.value ?? undefined);
  const loaded = useSteppedRun(wanted);
  const run = loaded.run?.trace.invocation === wanted ? loaded.run : undefined;
  const side = useMemo(
    (): Side | undefined =>
      run && { letter: 'C', name: 'C', trace: run.trace, timeline: timelineOf(run.trace) },
    [run],
  );
  const isLoading =
    (isSearching && found.value === undefined && found.problem === undefined) ||
    (wanted !== undefined && run === undefined && loaded.problem === undefined);
  return {
    run,
    side: side && puts && readsAll(side.timeline, key, puts) ? side : undefined,
    isLoading,
  };
}

/** `two` is absent while the other run loads, and if neither run used the key. */
export function useTwoRuns(run: SteppedRun, own: Timeline, position: Position) {
  const { t, key = '' } = position;
  const wanted = position.with === run.trace.invocation ? undefined : position.with;
  const loaded = useSteppedRun(wanted);
  const other = loaded.run?.trace.invocation === wanted ? loaded.run : undefined;
  const pair = useMemo((): readonly [Side, Side] | undefined => {
    if (other === undefined) return undefined;
    const names = new URLSearchParams(location.hash.slice(1));
    return [
      {
        letter: 'A',
        name: names.get('a') ?? 'A',
        trace: other.trace,
        timeline: timelineOf(other.trace),
      },
      { letter: 'B', name: names.get('b') ?? 'B', trace: run.trace, timeline: own },
    ];
  }, [run, own, other]);
  const reader = useReader(pair, position);
  const sides = useMemo(
    (): Sides | undefined => pair && (reader.side ? [...pair, reader.side] : pair),
    [pair, reader.side],
  );
  const stops = useMemo(() => sides && stopsOf(sides, key), [sides, key]);
  const lostKeys = { A: useLostKeys(other, run), B: useLostKeys(run, other) };
  const last = stops?.at(-1);
  if (reader.isLoading) return { two: undefined, isLoading: true, isMissing: false };
  if (!sides || !other || !stops || !last) {
    const isLoading = wanted !== undefined && other === undefined && loaded.problem === undefined;
    return { two: undefined, isLoading, isMissing: wanted !== undefined && !isLoading };
  }
  const ofPair = stops.filter((stop) => stop.side.letter !== 'C');
  const side =
    sides.find(({ timeline }) => t !== 'live' && timeline.bySeq.get(t)?.isOwn) ?? sides[1];
  const moment = t === 'live' || t === 0 ? undefined : headAt(side.timeline, t);
  const now = moment ? { side, moment } : t === 0 ? (stops[0] ?? last) : (climaxOf(ofPair) ?? last);
  const exact = stops.findIndex((stop) => stop.moment === now.moment);
  const nowUs = timeOf(now.side, now.moment);
  const at =
    exact >= 0 ? exact : stops.findLastIndex((stop) => timeOf(stop.side, stop.moment) <= nowUs);
  const isLost = [...lostKeys.A, ...lostKeys.B].includes(key);
  const lost = isLost
    ? ofPair.findLast((stop) => stop.moment.record.kind === 'storage.merged')
    : undefined;
  const two: TwoRuns = {
    sides,
    runs: { A: other, B: run, C: reader.run ?? run },
    stops,
    now: stops[exact] ?? now,
    at,
    lost,
  };
  return { two, isLoading: false, isMissing: false };
}
