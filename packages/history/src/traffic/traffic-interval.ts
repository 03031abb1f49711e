/**
 * The traffic of a whole space in some seconds, by program and trigger. A second that has settled is added to
 * a sum and forgotten, so that half an hour of many DAGs takes little memory.
 */
import { parseProgram, type Program } from '@stormglass/control';
import { copyOfText, type InvocationId } from '@stormglass/core';
import type { BlockStore } from '../store/block-store.ts';
import { DurationHistogram } from './duration-histogram.ts';
import {
  FAILED_RUNS_MAX,
  JUDGED_PER_SECOND_MAX,
  trafficIn,
  TrafficSecond,
} from './traffic-second.ts';
import { TrafficTally } from './traffic-tally.ts';
import { blocksClosedIn } from './traffic-window.ts';

/** The keys that a sum keeps. Twice as many as are searched for lost updates. */
const KEYS_MAX = 20;

type Counts = Pick<
  TrafficSecond,
  'runs' | 'failed' | 'failedRuns' | 'erringRuns' | 'traced' | 'judged' | 'durations' | 'tally'
>;

/** The runs of one program that one trigger started, or that none did. */
export class TrafficSum {
  readonly program: Program;
  readonly trigger: string | undefined;
  runs = 0;
  failed = 0;
  readonly failedRuns: InvocationId[] = [];
  readonly erringRuns = new Map<string, InvocationId[]>();
  traced = 0;
  judged = 0;
  /** The traced runs that `tally` stands for: those of the seconds with a judged run. */
  tallied = 0;
  readonly durations = new DurationHistogram();
  readonly tally = new TrafficTally();

  /** @param origin the trigger's name, if any, and the program's text, on a line each */
  constructor(origin: string) {
    const [trigger, program = ''] = origin.split('\n');
    this.program = parseProgram(program);
    this.trigger = trigger === '' ? undefined : trigger;
  }

  add({ runs, failed, failedRuns, erringRuns, traced, judged, durations, tally }: Counts): this {
    this.runs += runs;
    this.failed += failed;
    this.failedRuns.push(...failedRuns.slice(0, FAILED_RUNS_MAX - this.failedRuns.length));
    for (const [name, ids] of erringRuns) {
      const named = this.erringRuns.get(name) ?? [];
      named.push(...ids.slice(0, FAILED_RUNS_MAX - named.length));
      this.erringRuns.set(name, named);
    }
    this.traced += traced;
    this.judged += judged;
    this.durations.addAll(durations);
    if (judged === 0) return this;
    this.tallied += traced;
    this.tally.add(tally, traced / judged);
    this.tally.trim(KEYS_MAX);
    return this;
  }
}

type SecondByOrigin = readonly (readonly [string, TrafficSecond])[];

/** A busy second's sample is shared equally, so that a quiet DAG beside a busy one is still judged. */
function summariesOf(store: BlockStore, second: number): SecondByOrigin {
  const ended = trafficIn(store, blocksClosedIn(store, second));
  const groups = Map.groupBy(ended, ({ run }) => `${run.trigger ?? ''}\n${run.program.text}`);
  const sharers = ended.length > JUDGED_PER_SECOND_MAX ? groups.size : 1;
  const sampleSize = Math.ceil(JUDGED_PER_SECOND_MAX / sharers);
  return Array.from(groups, ([origin, runs]) => [
    copyOfText(origin),
    new TrafficSecond(second, runs, sampleSize),
  ]);
}

function addTo(sums: Map<string, TrafficSum>, second: SecondByOrigin): void {
  for (const [origin, summary] of second)
    sums.set(origin, (sums.get(origin) ?? new TrafficSum(origin)).add(summary));
}

export class TrafficInterval {
  readonly #first: number;
  readonly #last: number;
  readonly #sums = new Map<string, TrafficSum>();
  /** The seconds since 1970 that are in `#sums`. */
  readonly #summed = new Set<number>();
  readonly #unsettled = new Map<number, SecondByOrigin>();

  constructor(first: number, seconds: number) {
    this.#first = first;
    this.#last = first + seconds - 1;
  }

  /**
   * Yields after each second with runs, and returns the interval's sums. Events are judged until `isLate`,
   * and the rest is left for a later query. That query changes the sums, so queries must take turns.
   */
  *summarise(
    store: BlockStore,
    nowMs: number,
    isLate: () => boolean,
  ): Generator<undefined, readonly TrafficSum[]> {
    const running = Math.floor(nowMs / 1_000);
    const open = new Map<string, TrafficSum>();
    for (let second = Math.min(this.#last, running); second >= this.#first; second -= 1) {
      if (this.#summed.has(second)) continue;
      const summaries = this.#unsettled.get(second) ?? summariesOf(store, second);
      for (const [, summary] of summaries)
        if (summary.needsJudging(nowMs) && !isLate()) summary.judge(store, nowMs);
      if (second === running) addTo(open, summaries);
      else this.#keep(second, summaries);
      if (summaries.length > 0) yield;
    }
    for (const summaries of this.#unsettled.values()) addTo(open, summaries);
    return [...this.#sums.values(), ...open.values()];
  }

  #keep(second: number, summaries: SecondByOrigin): void {
    if (summaries.some(([, one]) => !one.isSettled)) {
      this.#unsettled.set(second, summaries);
      return;
    }
    addTo(this.#sums, summaries);
    this.#summed.add(second);
    this.#unsettled.delete(second);
  }
}
