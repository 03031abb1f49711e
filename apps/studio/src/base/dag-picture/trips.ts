/**
 * Turns the events of sampled runs into the trips of their marks. Only the order is real, not the times.
 * Pure.
 */
import type { DagTraffic, SampledEvent, SampledRun } from '@stormglass/contract';

const LINE_MS = 600;
const FLOOR_MS = 350;
export const MARKS_MAX = 40;

export type Sample = NonNullable<DagTraffic['sample']>;

/** The way of one mark for one event. */
export interface Trip {
  readonly event: SampledEvent;
  readonly mark: 'run' | 'hit' | 'miss' | 'uncommitted' | 'write';
  /** Along an edge, from a node to a cache, or from a cache to the store. */
  readonly way: 'line' | 'cache' | 'store';
  /** The cache on the way. */
  readonly worker?: string | undefined;
  readonly isBack?: boolean;
  /** From the run's first mark. */
  readonly atMs: number;
  readonly ms: number;
}

type Leg = Pick<Trip, 'way' | 'isBack'>;

const TO_CACHE: readonly Leg[] = [{ way: 'cache' }, { way: 'cache', isBack: true }];
const TO_STORE = TO_CACHE.toSpliced(1, 0, { way: 'store' }, { way: 'store', isBack: true });

/** Branches move side by side. Within a node, and around a commit, each trip follows the one before. */
export function tripsOf({ events }: SampledRun): readonly Trip[] {
  const freeAt = new Map<string, number>();
  const writers = new Map<string, string>();
  let [commitMs, endMs] = [0, 0];
  const startOf = (node: string) => Math.max(commitMs, freeAt.get(node) ?? 0);
  const occupy = (node: string, untilMs: number) => {
    freeAt.set(node, Math.max(untilMs, startOf(node)));
    endMs = Math.max(endMs, untilMs);
  };
  return events.flatMap((event): Trip | Trip[] => {
    if (event.kind === 'function.triggered') {
      const atMs = startOf(event.from);
      occupy(event.to, atMs + LINE_MS);
      return { event, mark: 'run', way: 'line', atMs, ms: LINE_MS };
    }
    if (event.kind === 'storage.merged') {
      commitMs = endMs;
      return {
        event,
        mark: 'write',
        way: 'store',
        worker: writers.get(event.key),
        atMs: endMs,
        ms: FLOOR_MS,
      };
    }
    const { node, worker, key } = event;
    const [mark, legs] =
      event.kind === 'cache.write'
        ? (['uncommitted', TO_CACHE.slice(0, 1)] as const)
        : // A read from another cache is a miss that never reaches the store.
          ([
            event.outcome === 'hit' ? 'hit' : 'miss',
            event.outcome === 'miss' ? TO_STORE : TO_CACHE,
          ] as const);
    if (event.kind === 'cache.write') writers.set(key, worker);
    const atMs = startOf(node);
    occupy(node, atMs + legs.length * FLOOR_MS);
    return legs.map((leg, at) => ({
      ...leg,
      event,
      mark,
      worker,
      atMs: atMs + at * FLOOR_MS,
      ms: FLOOR_MS,
    }));
  });
}

/** The pause after a run's start that keeps the moving marks below their limit. */
export const spacingMsOf = (run: SampledRun): number =>
  tripsOf(run).reduce((sum, { ms }) => sum + ms, 0) / (0.75 * MARKS_MAX);

/** The `n` of *1 run in n*, of the runs that have a trace. */
export function strideOf(sample: Sample): number {
  const runs = sample.flatMap((second) => second.runs);
  if (runs.length === 0) return 1;
  const traced = sample.reduce(
    (sum, second) => sum + (second.runs.length > 0 ? second.traced : 0),
    0,
  );
  const busyMs = runs.reduce((sum, run) => sum + spacingMsOf(run), 0);
  return Math.ceil((traced / runs.length) * Math.max(1, busyMs / (1_000 * sample.length)) - 0.25);
}
