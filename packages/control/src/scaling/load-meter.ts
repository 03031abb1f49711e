/**
 * Counts the calls of one machine, with their latencies and the work that they need.
 *
 * Work is counted when a call arrives, using the recent cost of such calls. So queued and refused calls count
 * too, and an overload shows up as more work than the machine can do.
 */
import type { MessageOf } from '@stormglass/runtime';
import { LRUCache } from 'lru-cache';
import { Latencies } from './latencies.ts';
import { type CallTimes, CLUSTER, type Report } from '../protocol/scaling-topics.ts';

/** The maximum number of functions and DAGs whose cost is remembered. */
const COSTS_MAX = 4_096;
/** The mean cost is averaged over about this many calls. */
const COST_CALLS = 20;

interface Cost {
  calls: number;
  meanUs: number;
  /** Calls that have arrived since the last report. */
  arrived: number;
  /** The calls that have ended since the last report, and their total work. */
  ended: number;
  endedUs: number;
}

interface Subject {
  offered: number;
  refused: number;
  readonly latencies: Latencies;
}

export type Answer = Pick<
  MessageOf<'invoked'>,
  'attempts' | 'durationUs' | 'failure' | 'time' | 'nodeTimes'
>;

const UNMEASURED = [0, 0, 0, 0, 0, '', 0] as const;

function timesOf({ time, durationUs }: Pick<Answer, 'time' | 'durationUs'>): CallTimes {
  const path = time?.path ?? UNMEASURED;
  return {
    calls: 1,
    elapsedUs: time?.elapsedUs ?? durationUs,
    computingUs: path[0],
    readingUs: path[1],
    storingUs: path[2] + (time?.commitUs ?? 0),
    outsideUs: path[3],
    heaviest: path[5],
    heaviestUs: path[6],
  };
}

export class LoadMeter {
  readonly #costs = new LRUCache<string, Cost>({
    max: COSTS_MAX,
    dispose: (cost) => this.#used.delete(cost),
  });
  #subjects = new Map<string, Subject>();
  #calls = 0;
  /** The costs of the calls since the last report. */
  readonly #used = new Set<Cost>();

  /** @param target identifies the function or DAG across all spaces */
  arrive(target: string): Cost {
    let cost = this.#costs.get(target);
    if (cost === undefined) {
      cost = { calls: 0, meanUs: 0, arrived: 0, ended: 0, endedUs: 0 };
      this.#costs.set(target, cost);
    }
    this.#calls += 1;
    cost.arrived += 1;
    this.#used.add(cost);
    return cost;
  }

  /** @param cost from {@link arrive} */
  price(cost: Cost, { time }: Answer): void {
    if (time === undefined) return;
    const workUs = time.path[4];
    cost.calls += 1;
    cost.meanUs += (workUs - cost.meanUs) / Math.min(cost.calls, COST_CALLS);
    cost.ended += 1;
    cost.endedUs += workUs;
  }

  /** @param of the call's function or DAG, if that has an objective */
  end(of: string | undefined, answer: Answer): void {
    if (answer.attempts === 0 || answer.failure?.type === 'cancelled') return;
    const times = timesOf(answer);
    this.subject(CLUSTER).latencies.add(times);
    if (of !== undefined) this.subject(of).latencies.add(times);
    for (const { function: name, elapsedUs, path } of answer.nodeTimes ?? []) {
      const node = timesOf({ time: { elapsedUs, commitUs: 0, path }, durationUs: elapsedUs });
      this.subject(`functions/${name}`).latencies.add(node);
    }
  }

  subject(of: string): Subject {
    let subject = this.#subjects.get(of);
    if (subject === undefined) {
      subject = { offered: 0, refused: 0, latencies: new Latencies() };
      this.#subjects.set(of, subject);
    }
    return subject;
  }

  /** Returns the counts since the last call, and resets them. */
  take(): Pick<Report, 'calls' | 'workMs' | 'subjects'> {
    const subjects = Array.from(this.#subjects, ([of, { offered, refused, latencies }]) => ({
      of,
      offered,
      refused,
      buckets: latencies.buckets(),
    }));
    let workUs = 0;
    for (const cost of this.#used) {
      // The cost is unknown until a call has ended, so count these calls in a later report.
      if (cost.calls === 0) continue;
      workUs += cost.arrived * (cost.ended === 0 ? cost.meanUs : cost.endedUs / cost.ended);
      Object.assign(cost, { arrived: 0, ended: 0, endedUs: 0 });
      this.#used.delete(cost);
    }
    const taken = { calls: this.#calls, workMs: workUs / 1_000, subjects };
    this.#subjects = new Map();
    this.#calls = 0;
    return taken;
  }
}
