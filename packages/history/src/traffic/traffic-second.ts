/**
 * The summary of one second of a DAG's or function's traffic: its runs in the blocks that were closed in that
 * second. The records of all runs are counted, and the events of a sample.
 */
import { crc32 } from 'node:zlib';
import type { SampledRun } from '@stormglass/contract';
import { isTrial } from '@stormglass/control';
import { copyOfText, type InvocationId } from '@stormglass/core';
import type { BlockStore, EndedRun } from '../store/block-store.ts';
import { DurationHistogram } from './duration-histogram.ts';
import { activitiesOf, callsOf, type RunActivity } from '../search/node-activity.ts';
import { LOGGED_LATE_MS } from '../marks/stale-reads.ts';
import { EVENTS_AWAITED_MS, type LocatedRun } from '../store/stored-events.ts';
import { sampledRunsOf } from './sampled-runs.ts';
import { increase, TrafficTally } from './traffic-tally.ts';

/** The most runs of one second whose events are read. */
export const JUDGED_PER_SECOND_MAX = 200;
/** The most failed runs that a row or a window names. The others never count as settled. */
export const FAILED_RUNS_MAX = 10_000;
/** The most runs of one second whose events a viewer gets. */
const SHOWN_PER_SECOND_MAX = 2;
/** After this time the log has all changes that a read of the second can have missed. */
const SETTLED_MS = 2 * LOGGED_LATE_MS;

/** A checksum is linear, so similar ids would be picked together. The multiplication scatters them. */
const hashOf = (id: string): number => Math.imul(crc32(id), 0x9e_37_79_b1);

/** The hash of an id tells nothing about its run, and is the same for every viewer and controller. */
function sampleOf(runs: readonly EndedRun[], size: number): readonly EndedRun[] {
  if (runs.length <= size) return runs;
  const hashes = Uint32Array.from(runs, ({ run }) => hashOf(run.id));
  const hashMax = hashes.toSorted()[size - 1] ?? 0;
  return runs.filter((_, at) => (hashes[at] ?? 0) <= hashMax);
}

const located = ({ block, run: { id, firstBlock, startedAtMs } }: EndedRun): LocatedRun => ({
  block,
  run: { id: copyOfText(id), firstBlock, startedAtMs },
});

const NO_RUNS = new Map<string, never>();

function erringRunsOf(activities: readonly RunActivity[]): TrafficSecond['erringRuns'] {
  const failed = activities.flatMap((activity) =>
    callsOf(activity).flatMap((call) => (call.hasFailed ? { call, run: activity.run.id } : [])),
  );
  return new Map(
    Array.from(
      Map.groupBy(failed, ({ call }) => call.function),
      ([name, calls]) => [copyOfText(name), calls.map(({ run }) => run)],
    ),
  );
}

/** The runs of these blocks that count as traffic. */
export const trafficIn = (store: BlockStore, blocks: readonly number[]): readonly EndedRun[] =>
  blocks.flatMap((block) =>
    store.runsOf(block).flatMap((run) => (isTrial(run) ? [] : { run, block })),
  );

export class TrafficSecond {
  /** Seconds since 1970. */
  readonly second: number;
  readonly runs: number;
  readonly failed: number;
  /** Empty once newer seconds name as many as a window may. */
  failedRuns: readonly InvocationId[];
  readonly restarted: number;
  readonly traced: number;
  /** When the earliest run began; `Infinity` without one. */
  readonly sinceMs: number;
  /** The runs by their level, and by the text of their program. */
  readonly levels = new Map<string, number>();
  readonly programs = new Map<string, number>();
  readonly durations = new DurationHistogram();
  readonly p95Ms: number | undefined;
  /** The counts of the `judged` runs. */
  tally = new TrafficTally();
  /** By a function's name, the run of each of its failed calls among the `judged` runs. */
  erringRuns: ReadonlyMap<string, readonly InvocationId[]> = NO_RUNS;
  judged = 0;
  truncated = 0;
  /** The sampled runs whose events have not been found yet. */
  #awaited: readonly LocatedRun[];
  /** The runs that failed before their first attempt. They reached no node, and may have no event. */
  readonly #unstarted: ReadonlySet<string>;
  /** The sampled runs at `serializable`. */
  readonly #validated: ReadonlySet<string>;
  /** The judged runs, until their marks have settled. */
  #activities: readonly RunActivity[] = [];
  #judgedAtMs: number | undefined;
  readonly #shown: readonly LocatedRun[];
  #shownRuns: readonly SampledRun[] = [];

  constructor(second: number, ended: readonly EndedRun[], sampleSize = JUDGED_PER_SECOND_MAX) {
    const traced = ended.filter(({ run }) => run.isTraced);
    for (const { run } of ended) {
      // A person's thinking is no latency.
      this.durations.add(run.durationUs - (run.waitedMs ?? 0) * 1_000);
      increase(this.levels, run.consistency, 1);
      increase(this.programs, run.program.text, 1);
    }
    this.sinceMs = ended.reduce((min, { run }) => Math.min(min, run.startedAtMs), Infinity);
    this.restarted = ended.filter(({ run }) => run.attempts > 1).length;
    this.second = second;
    this.runs = ended.length;
    const failed = ended.filter(({ run }) => run.status === 'failed');
    this.failed = failed.length;
    this.failedRuns = failed.slice(0, FAILED_RUNS_MAX).map(({ run }) => copyOfText(run.id));
    this.traced = traced.length;
    this.p95Ms = this.durations.p95Ms();
    const sample = sampleOf(traced, sampleSize);
    this.#unstarted = new Set(
      sample.flatMap(({ run }) => (run.attempts === 0 ? copyOfText(run.id) : [])),
    );
    this.#validated = new Set(
      sample.flatMap(({ run }) => (run.consistency === 'serializable' ? copyOfText(run.id) : [])),
    );
    this.#awaited = sample.map(located);
    this.#shown = sampleOf(sample, SHOWN_PER_SECOND_MAX).map(located);
  }

  /** The runs whose events a viewer gets. They are remembered until {@link forgetShown}. */
  shownRuns(store: BlockStore): readonly SampledRun[] {
    if (this.#shownRuns.length < this.#shown.length)
      this.#shownRuns = sampledRunsOf(store, this.#shown);
    return this.#shownRuns;
  }

  forgetShown(): void {
    this.#shownRuns = [];
  }

  /** Its tally no longer changes. */
  get isSettled(): boolean {
    return this.#awaited.length + this.#activities.length === 0;
  }

  /** Some of its sampled runs have not been judged yet. */
  get isAwaited(): boolean {
    return this.#awaited.length > 0;
  }

  /** Reads are judged twice: immediately, and when the second has settled. */
  needsJudging(nowMs: number): boolean {
    if (this.isSettled || this.#judgedAtMs === nowMs) return false;
    return this.#awaited.length > 0 || this.#ageMs(nowMs) >= SETTLED_MS;
  }

  judge(store: BlockStore, nowMs: number): void {
    const found = activitiesOf(store, this.#awaited).filter(
      ({ run, hasEnd }) => hasEnd || this.#unstarted.has(run.id),
    );
    const ids = new Set(found.map(({ run }) => run.id));
    const activities = [...this.#activities, ...found];
    const ageMs = this.#ageMs(nowMs);
    this.#awaited =
      ageMs >= EVENTS_AWAITED_MS ? [] : this.#awaited.filter(({ run }) => !ids.has(run.id));
    const isFinal = ageMs >= SETTLED_MS && this.#awaited.length === 0;
    if (found.length > 0) this.erringRuns = erringRunsOf(activities);
    if (found.length > 0 || isFinal)
      this.tally = TrafficTally.of(store, activities, this.#validated);
    this.judged = activities.length;
    this.truncated = activities.filter(({ isTruncated }) => isTruncated).length;
    this.#activities = isFinal ? [] : activities;
    this.#judgedAtMs = nowMs;
  }

  #ageMs(nowMs: number): number {
    return nowMs - (this.second + 1) * 1_000;
  }
}
