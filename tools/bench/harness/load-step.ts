/**
 * A step in the load of a cluster whose machines have one worker each. Calls arrive at a fixed rate and
 * are timed from when they were due, so a slow cluster does not slow its clients down.
 */
import { setTimeout as delay } from 'node:timers/promises';
import { getScaling, unwrap } from '@stormglass/client';
import { type ApiClient, hasStatus } from './api-client.ts';
import { quantile } from './measure.ts';

export const CALL_MS = 20;
export const OBJECTIVE_MS = 300;
/** Calls a second: 26 % and 104 % of what one worker can compute. More would not fit two cores. */
export const RATES = { calm: 13, busy: 52 };
/** Bounds the backlog, and so the run's length, on a computer that cannot keep up. */
export const TIMEOUT_MS = 10_000;
/** Enough for every machine to own some. */
const COUNTERS = 64;

export interface StepTimes {
  readonly calmSeconds: number;
  readonly busySeconds: number;
}

/** The calls that were due in one second. */
export interface Second {
  /** From the step, so negative before it. */
  readonly at: number;
  readonly slowestMs: number;
  /** The time for which each successful call computed. Above `CALL_MS`, it had to share its core. */
  readonly computedMs: readonly number[];
  /** Refused or timed out. */
  readonly failed: number;
  /** Those that served when the second began. */
  readonly machines: number;
}

/** A fixed amount of work. A loop that watched the clock would do less on a shared core. */
function churn(steps: number): number {
  let state = 1;
  for (let step = 0; step < steps; step += 1) state = (Math.imul(state, 1_664_525) + step) | 0;
  return state;
}

const WORK = `async (steps, counter, cloud) => {
  const start = performance.now();
  const state = churn(steps);
  const ms = performance.now() - start;
  await cloud.merge(counter, cloud.lattice.counter(1));
  return { state, ms };
};
${String(churn)}`;

const work = (api: ApiClient, steps: number, counter: string) =>
  api.resultOfDag<{ state: number; ms: number }>(
    'work',
    { work: { steps, counter } },
    { timeoutMs: TIMEOUT_MS },
  );

/** Warms the function up, and returns the steps that take it `CALL_MS`. */
async function calibrate(api: ApiClient): Promise<number> {
  const steps = 8_000_000;
  const durations: number[] = [];
  for (let call = 0; call < 30; call += 1) durations.push((await work(api, steps, 'warm-up')).ms);
  return Math.round(
    (steps * CALL_MS) /
      quantile(
        durations.toSorted((a, b) => a - b),
        0.25,
      ),
  );
}

/** A counter has no key if all its calls failed. */
async function countOf(api: ApiClient, counter: string): Promise<number> {
  return Number((await api.findKey(counter))?.value ?? 0);
}

interface Addition {
  readonly counter: string;
  readonly isAcknowledged: boolean;
}

/** Storage nodes move to the new machine under load. A call that failed may have counted or not. */
async function checkCounters(api: ApiClient, additions: readonly Addition[]): Promise<void> {
  for (const [counter, all] of Map.groupBy(additions, (one) => one.counter)) {
    const least = all.filter(({ isAcknowledged }) => isAcknowledged).length;
    const count = await countOf(api, counter);
    if (!(count >= least && count <= all.length))
      throw new Error(`${least} of ${all.length} calls succeeded, but ${counter} is ${count}.`);
  }
}

async function machinesOf(api: ApiClient): Promise<number> {
  return (await unwrap(getScaling(api.client))).machines;
}

export interface LoadStep {
  readonly seconds: Second[];
  /** The amount of work in each call. */
  readonly steps: number;
}

/** @param earlier a run to compare with, whose amount of work is taken over */
export async function runLoadStep(
  api: ApiClient,
  { calmSeconds, busySeconds }: StepTimes,
  earlier?: LoadStep,
): Promise<LoadStep> {
  await api.register({ work: WORK });
  await api.putDag('work', {
    nodes: [{ id: 'work', function: 'work' }],
    objective: { p99Ms: OBJECTIVE_MS },
  });
  const calibrated = await calibrate(api);
  const steps = earlier?.steps ?? calibrated;
  const expected = churn(steps);
  const stepMs = performance.now() + 1_000 * calmSeconds;
  const over = new AbortController();
  const additions: Addition[] = [];
  let sent = 0;

  const call = async (dueMs: number): Promise<{ ms: number; computedMs: number | undefined }> => {
    await delay(Math.max(0, dueMs - performance.now()));
    sent += 1;
    const counter = `calls:${sent % COUNTERS}`;
    const answer = await work(api, steps, counter).catch((error: unknown) => {
      if (hasStatus(error, 503, 504)) return undefined;
      throw error;
    });
    additions.push({ counter, isAcknowledged: answer !== undefined });
    if (answer && answer.state !== expected)
      throw new Error(`A call gave ${answer.state}, not ${expected}.`);
    return { ms: performance.now() - dueMs, computedMs: answer?.ms };
  };
  const play = async (at: number): Promise<Second> => {
    const startMs = stepMs + 1_000 * at;
    await delay(Math.max(0, startMs - performance.now()), undefined, { signal: over.signal });
    const rate = at < 0 ? RATES.calm : RATES.busy;
    const [machines, ...calls] = await Promise.all([
      machinesOf(api),
      ...Array.from({ length: rate }, (_, n) => call(startMs + (1_000 * n) / rate)),
    ]);
    const computedMs = calls.flatMap((one) => one.computedMs ?? []);
    const failed = rate - computedMs.length;
    return { at, machines, failed, computedMs, slowestMs: Math.max(...calls.map(({ ms }) => ms)) };
  };

  const seconds = await Promise.all(
    Array.from({ length: calmSeconds + busySeconds }, (_, n) => play(n - calmSeconds)),
  ).finally(() => over.abort());
  await checkCounters(api, additions);
  return { seconds, steps };
}

export const failuresOf = (seconds: readonly Second[]): number =>
  seconds.reduce((sum, { failed }) => sum + failed, 0);
