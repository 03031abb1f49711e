/**
 * The latency of calls that wait in two M/M/c queues: for a worker, and then for a storage node.
 */
import { waitingChance } from '@stormglass/runtime';

export interface Queue {
  readonly threads: number;
  readonly serviceMs: number;
  readonly load: number;
  /** The work that has piled up while `load` was above 1. */
  readonly backlogMs: number;
}

/** A storage thread with its share of all requests. */
export interface SharedQueue extends Queue {
  readonly share: number;
}

/** Beyond this load the backlog takes over from the formula, which would tend to infinity. */
const STEADY_LOAD_MAX = 0.98;

/** With `chance` a request waits, for an exponential time of this mean. */
function waitOf({ threads, serviceMs, load }: Queue) {
  const steady = Math.min(load, STEADY_LOAD_MAX);
  return { chance: waitingChance(steady, threads), meanMs: serviceMs / (threads * (1 - steady)) };
}

export function meanWaitMsOf(queue: Queue): number {
  const { chance, meanMs } = waitOf(queue);
  return queue.backlogMs + chance * meanMs;
}

function chanceToWaitOver(first: Queue, second: Queue, waitMs: number): number {
  const ms = waitMs - first.backlogMs - second.backlogMs;
  if (ms <= 0) return 1;
  const [a, b] = [waitOf(first), waitOf(second)];
  const [overA, overB] = [Math.exp(-ms / a.meanMs), Math.exp(-ms / b.meanMs)];
  const overBoth =
    Math.abs(a.meanMs - b.meanMs) < 1e-9
      ? overA * (1 + ms / a.meanMs)
      : (a.meanMs * overA - b.meanMs * overB) / (a.meanMs - b.meanMs);
  return (
    a.chance * (1 - b.chance) * overA +
    b.chance * (1 - a.chance) * overB +
    a.chance * b.chance * overBoth
  );
}

export function p99WaitMsOf(workers: Queue, storage: readonly SharedQueue[]): number {
  let [low, high] = [0, 5_000];
  while (high - low > 0.1) {
    const middle = (low + high) / 2;
    let late = 0;
    for (const queue of storage) late += queue.share * chanceToWaitOver(workers, queue, middle);
    if (late > 0.01) low = middle;
    else high = middle;
  }
  return high;
}
