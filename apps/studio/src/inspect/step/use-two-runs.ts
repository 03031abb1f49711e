/** Loads the run that stands beside the opened one, and finds the position among the stops of both. */
import { type Timeline, timelineOf } from '@stormglass/contract';
import { useMemo } from 'react';
import { useBackend } from '../../base/backend/backend.ts';
import { useRequest } from '../../base/backend/queries.ts';
import { findMarkedRun } from '../../base/backend/search-runs.ts';
import { headAt } from './scene.ts';
import { type Side, type Stop, stopsOf, timeOf } from './two-runs.ts';
import type { Position } from './use-position.ts';
import { type SteppedRun, useSteppedRun } from './use-stepped-run.ts';

export interface TwoRuns {
  /** The other run is A, and the opened one B. */
  readonly sides: readonly [Side, Side];
  readonly other: SteppedRun;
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

/** `two` is absent while the other run loads, and if neither run used the key. */
export function useTwoRuns(run: SteppedRun, own: Timeline, position: Position) {
  const { t, key = '' } = position;
  const wanted = position.with === run.trace.invocation ? undefined : position.with;
  const loaded = useSteppedRun(wanted);
  const other = loaded.run?.trace.invocation === wanted ? loaded.run : undefined;
  const sides = useMemo((): TwoRuns['sides'] | undefined => {
    if (other === undefined) return undefined;
    const beside = timelineOf(other.trace);
    const [a, b] = [
      { ...beside, beside: own },
      { ...own, beside },
    ];
    const names = new URLSearchParams(location.hash.slice(1));
    return [
      { letter: 'A', name: names.get('a') ?? 'A', trace: other.trace, timeline: a },
      { letter: 'B', name: names.get('b') ?? 'B', trace: run.trace, timeline: b },
    ];
  }, [run, own, other]);
  const stops = useMemo(() => sides && stopsOf(sides, key), [sides, key]);
  const lostKeys = { A: useLostKeys(other, run), B: useLostKeys(run, other) };
  const last = stops?.at(-1);
  if (!sides || !other || !stops || !last) {
    const isLoading = wanted !== undefined && other === undefined && loaded.problem === undefined;
    return { two: undefined, isLoading, isMissing: wanted !== undefined && !isLoading };
  }
  const [a, b] = sides;
  const side = t !== 'live' && a.timeline.bySeq.get(t)?.isOwn === true ? a : b;
  const moment = t === 'live' || t === 0 ? undefined : headAt(side.timeline, t);
  const now = moment ? { side, moment } : t === 0 ? (stops[0] ?? last) : (climaxOf(stops) ?? last);
  const exact = stops.findIndex((stop) => stop.moment === now.moment);
  const nowUs = timeOf(now.side, now.moment);
  const at =
    exact >= 0 ? exact : stops.findLastIndex((stop) => timeOf(stop.side, stop.moment) <= nowUs);
  const isLost = [...lostKeys.A, ...lostKeys.B].includes(key);
  const lost = isLost
    ? stops.findLast((stop) => stop.moment.record.kind === 'storage.merged')
    : undefined;
  const two: TwoRuns = { sides, other, stops, now: stops[exact] ?? now, at, lost };
  return { two, isLoading: false, isMissing: false };
}
