/**
 * A step in the load of a cluster whose machines have one worker each. Calls arrive at a fixed rate and
 * are timed from when they were due, so a slow cluster does not slow its clients down.
 */
import { setMaxListeners } from 'node:events';
import { setTimeout as delay } from 'node:timers/promises';
import { getScaling, unwrap } from '@stormglass/client';
import { type ApiClient, hasStatus } from './api-client.ts';

/** Long beside the time for which a worker waits for a shared core. */
export const CALL_MS = 50;
export const OBJECTIVE_MS = 500;
/** The offered load, as multiples of one machine's measured capacity. */
export const LOADS = { calm: 0.4, busy: 2 };
/** Bounds the backlog, and so the run's length, on a computer that cannot keep up. */
export const TIMEOUT_MS = 5_000;
/** Enough for every machine to own some. */
const COUNTERS = 64;
/** Short, or the cluster would grow for it. */
const CAPACITY_SECONDS = 3;
/** Enough to keep the worker busy while other calls commit. */
const CAPACITY_CLIENTS = 4;

export interface StepTimes {
  readonly beforeSeconds: number;
  readonly busySeconds: number;
  readonly afterSeconds: number;
}

/** The calls that were due in one second. */
export interface Second {
  /** From the step, so negative before it. */
  readonly at: number;
  readonly offered: number;
  /** The waits of the successful calls, in rising order. The others were refused or timed out. */
  readonly waitsMs: readonly number[];
  /** The cluster's answer when the second began; absent if it gave none. */
  readonly scaling: { readonly machines: number; readonly wanted: number } | undefined;
}

/**
 * Holds its worker by the clock, so that a machine has the same capacity however many share the cores.
 * A fixed amount of work would measure this computer, to which a further process adds nothing.
 */
const WORK = `async (counter, cloud) => {
  for (const end = performance.now() + ${CALL_MS}; performance.now() < end; );
  await cloud.merge(counter, cloud.lattice.counter(1));
  return counter;
}`;

/** Resolves to `undefined` if the cluster refuses the request or times it out. */
const unlessRefused = <T>(request: Promise<T>): Promise<T | undefined> =>
  request.catch((error: unknown) => {
    if (hasStatus(error, 503, 504)) return undefined;
    throw error;
  });

/** Resolves to whether the call has succeeded. */
async function work(api: ApiClient, counter: string): Promise<boolean> {
  const answer = await unlessRefused(
    api.resultOfDag<string>('work', { work: { counter } }, { timeoutMs: TIMEOUT_MS }),
  );
  if (answer !== undefined && answer !== counter)
    throw new Error(`A call gave ${answer}, not ${counter}.`);
  return answer !== undefined;
}

/** The calls a second that clients get who always have a call in progress. */
async function measureCapacity(api: ApiClient): Promise<number> {
  for (let call = 0; call < 10; call += 1) await work(api, 'warm-up');
  const startMs = performance.now();
  let calls = 0;
  const client = async (): Promise<void> => {
    while (performance.now() < startMs + 1_000 * CAPACITY_SECONDS)
      if (await work(api, 'warm-up')) calls += 1;
  };
  await Promise.all(Array.from({ length: CAPACITY_CLIENTS }, client));
  return (1_000 * calls) / (performance.now() - startMs);
}

/** A counter has no key if all its calls failed. */
async function countOf(api: ApiClient, counter: string): Promise<number> {
  return Number((await api.findKey(counter))?.value ?? 0);
}

interface Addition {
  readonly counter: string;
  readonly isAcknowledged: boolean;
}

/** Storage nodes move to new machines under load. A call that failed may have counted or not. */
async function checkCounters(api: ApiClient, additions: readonly Addition[]): Promise<void> {
  for (const [counter, all] of Map.groupBy(additions, (addition) => addition.counter)) {
    const least = all.filter(({ isAcknowledged }) => isAcknowledged).length;
    const count = await countOf(api, counter);
    if (!(count >= least && count <= all.length))
      throw new Error(`${least} of ${all.length} calls succeeded, but ${counter} is ${count}.`);
  }
}

export interface LoadStep {
  /** The calls a second that one machine took before the run. */
  readonly capacity: number;
  readonly seconds: readonly Second[];
}

export async function runLoadStep(
  api: ApiClient,
  { beforeSeconds, busySeconds, afterSeconds }: StepTimes,
): Promise<LoadStep> {
  await api.register({ work: WORK });
  await api.putDag('work', {
    nodes: [{ id: 'work', function: 'work' }],
    objective: { p99Ms: OBJECTIVE_MS },
  });
  const capacity = await measureCapacity(api);
  const stepMs = performance.now() + 1_000 * beforeSeconds;
  const over = new AbortController();
  const additions: Addition[] = [];
  let sent = 0;

  const call = async (dueMs: number): Promise<number[]> => {
    await delay(Math.max(0, dueMs - performance.now()));
    sent += 1;
    const counter = `calls:${sent % COUNTERS}`;
    const isAcknowledged = await work(api, counter);
    additions.push({ counter, isAcknowledged });
    return isAcknowledged ? [performance.now() - dueMs] : [];
  };
  const play = async (at: number): Promise<Second> => {
    const startMs = stepMs + 1_000 * at;
    await delay(Math.max(0, startMs - performance.now()), undefined, { signal: over.signal });
    const offered = Math.round(capacity * (at >= 0 && at < busySeconds ? LOADS.busy : LOADS.calm));
    const [scaling, ...waits] = await Promise.all([
      unlessRefused(unwrap(getScaling(api.client))),
      ...Array.from({ length: offered }, (_, n) => call(startMs + (1_000 * n) / offered)),
    ]);
    return { at, offered, scaling, waitsMs: waits.flat().toSorted((a, b) => a - b) };
  };

  const length = beforeSeconds + busySeconds + afterSeconds;
  setMaxListeners(length, over.signal);
  const seconds = await Promise.all(
    Array.from({ length }, (_, n) => play(n - beforeSeconds)),
  ).finally(() => over.abort());
  await checkCounters(api, additions);
  return { capacity, seconds };
}
