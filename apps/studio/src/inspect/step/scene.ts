/**
 * Resolves a position in a timeline to the scene that headline, graph, lanes and panel show. Pure.
 */
import {
  callOf,
  causalFutureOf,
  causalPastOf,
  chainOf,
  coversVersion,
  hasSiblings,
  headOf,
  type KeyThreads,
  type Moment,
  type Staleness,
  stalenessOf,
  type Step,
  type Timeline,
} from '@stormglass/contract';
import { markOfEvent } from '../../base/run/trace/event-row.ts';
import type { MarkKind } from '../../base/ui/mark-shapes.ts';
import type { Position } from './use-position.ts';

/** Two events compared. A is the earlier one. */
export interface Pair {
  readonly a: Moment;
  readonly b: Moment;
  /** A causal chain from A to B; `undefined` if they are concurrent. */
  readonly chain: readonly Moment[] | undefined;
  readonly pastOfB: ReadonlySet<Moment>;
  readonly futureOfA: ReadonlySet<Moment>;
  /** Set if B is a read that missed A's version. */
  readonly stale: Staleness | undefined;
}

export interface Scene {
  readonly timeline: Timeline;
  /** The event that represents the current step. */
  readonly head: Moment;
  readonly followed: string | undefined;
  readonly threads: KeyThreads;
  /** The event that stays while the other one of a pair is chosen. */
  readonly anchor: Moment | undefined;
  readonly pair: Pair | undefined;
  /** The number shown for a step of the timeline. The Lab counts the lines of its schedule instead. */
  readonly numberOf?: (step: number) => number;
}

/** As much of a scene as explains one event. The editor has no more. */
export type EventScene = Pick<Scene, 'timeline' | 'head' | 'followed' | 'numberOf'>;

export const stepNumber = ({ numberOf }: EventScene, step: number): number =>
  numberOf?.(step) ?? step + 1;

export const momentAt = ({ bySeq }: Timeline, seq: number | undefined): Moment | undefined =>
  seq === undefined ? undefined : bySeq.get(seq);

/** The newest step of a running run, the answer of one that has ended, or what made it fail. */
function liveStep({ steps, breaks }: Timeline): number {
  const end = breaks.find(({ record }) => record.kind === 'invocation.finished');
  const failure = end?.causes.find(
    ({ record }) => record.kind === 'function.finished' && record.status === 'failed',
  );
  return (failure ?? end)?.step ?? steps.length - 1;
}

/** `undefined` only where there is no step. */
export function headAt(timeline: Timeline, t: Position['t']): Moment | undefined {
  const { steps, moments } = timeline;
  if (t === 'live' || t === 0) return steps[t === 0 ? 0 : liveStep(timeline)]?.[0];
  const distance = ({ record }: Moment) => Math.abs(record.seq - t);
  const nearest =
    momentAt(timeline, t) ??
    moments.toSorted((a, b) => distance(a) - distance(b) || a.record.seq - b.record.seq)[0];
  const step = steps[Math.max(0, nearest?.step ?? 0)];
  return nearest?.key !== undefined && step?.includes(nearest) === true ? nearest : step?.[0];
}

/** Concurrent values, a lost write, or a stale read. */
export const isConflict = (timeline: Timeline, moment: Moment): boolean =>
  hasSiblings(moment) || timeline.losses.has(moment) || moment.isStale;

export const isCrash = ({ record }: Moment): boolean => record.kind === 'cluster.changed';

/** The event that represents a step. A conflicting read wins, so that a batch of reads does not hide it. */
export const leadOf = (timeline: Timeline, step: Step, followed: string | undefined): Moment =>
  step.find(
    (moment) =>
      moment.record.kind === 'cache.read' &&
      moment.key !== followed &&
      isConflict(timeline, moment),
  ) ?? headOf(step, followed);

export const markOf = ({ isStale, isDropped, record }: Moment): MarkKind | undefined =>
  isStale ? 'stale' : markOfEvent(record, isDropped);

/** The keys of the run: those with a conflict first, then the busiest. */
export function rankedKeys(timeline: Timeline): readonly string[] {
  return [...timeline.byKey]
    .map(([key, accesses]) => {
      const own = accesses.filter(({ isOwn }) => isOwn);
      return {
        key,
        count: own.length,
        conflicts: Number(own.some((one) => isConflict(timeline, one))),
      };
    })
    .filter(({ count }) => count > 0)
    .toSorted((a, b) => b.conflicts - a.conflicts || b.count - a.count)
    .map(({ key }) => key);
}

export function pairOf(
  timeline: Timeline,
  picked: Moment | undefined,
  otherPicked: Moment | undefined,
): Pair | undefined {
  if (picked === undefined || otherPicked === undefined || picked === otherPicked) return undefined;
  const [a, b] = picked.index < otherPicked.index ? [picked, otherPicked] : [otherPicked, picked];
  const chain = chainOf(a, b);
  const isMissed =
    chain === undefined && a.key === b.key && !coversVersion(b.version ?? {}, a.version ?? {});
  return {
    a,
    b,
    chain,
    pastOfB: causalPastOf(b),
    futureOfA: causalFutureOf(timeline, a),
    stale: isMissed ? stalenessOf(timeline, b) : undefined,
  };
}

/** The events of a chain that are listed: its ends, triggers, and each arrival at another place. */
export const stationsOf = (chain: readonly Moment[]): readonly Moment[] =>
  chain.filter((moment, at) => {
    const [before, after] = [chain[at - 1], chain[at + 1]];
    if (before === undefined || after === undefined) return true;
    if (moment.record.kind === 'function.triggered') return true;
    if (before.record.kind === 'function.triggered') return false;
    return !('node' in moment.record) || callOf(moment.record) !== callOf(before.record);
  });

export function lettersOf({ pair, anchor }: Scene): readonly (readonly [string, Moment])[] {
  if (pair !== undefined)
    return [
      ['A', pair.a],
      ['B', pair.b],
    ];
  return anchor === undefined ? [] : [['A', anchor]];
}
