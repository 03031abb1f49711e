/**
 * Draws runs with waits, and the requests about them.
 */
import type { ConsistencyLevel } from '@stormglass/core';
import type { Random } from '@stormglass/runtime';
import type { RunRequest, WaitingStep } from '../schedule/waiting-step.ts';
import { drawChance, drawInteger, drawOne } from '../world/draws.ts';

const SHAPES = [
  'row',
  'row',
  'side by side',
  'side by side',
  'items',
  'items',
  'rounds',
  'pauses',
] as const;

/** Values come before their wait, together, while a segment runs, around a timeout, or too late. */
function drawRequests(random: Random, waits: number): readonly RunRequest[] {
  const afterMs = (): number =>
    drawInteger(random, { min: 0, max: drawOne(random, [0, 10, 100, 400, 1_500, 3_000]) });
  const resumes = Array.from({ length: drawInteger(random, { min: 0, max: 2 * waits }) }, () => ({
    afterMs: afterMs(),
    wait: drawInteger(random, { min: 0, max: waits - 1 }),
    hasKey: drawChance(random, 0.5),
    againAfterMs: drawChance(random, 0.4) ? afterMs() : undefined,
  }));
  // Right after a resume, a cancellation meets the segment that follows it.
  const cancel = {
    afterMs: drawOne(random, [0, afterMs(), (resumes[0]?.afterMs ?? 0) + 1]),
    cancels: true,
  } as const;
  return drawChance(random, 0.3) ? [...resumes, cancel] : resumes;
}

/** @param mayDelete whether the run's definitions may be deleted */
export function drawWaitingRun(
  random: Random,
  { name, level }: { readonly name: string; readonly level: ConsistencyLevel },
  mayDelete: boolean,
): WaitingStep {
  const waits = drawOne(random, [1, 2, 2, 3, 3]);
  const sometimes = <Item>(share: number, choices: readonly Item[]): Item | undefined =>
    drawChance(random, share) ? drawOne(random, choices) : undefined;
  const requests = drawRequests(random, waits);
  const hasKey = drawChance(random, 0.6);
  const isDeleted = mayDelete && drawChance(random, 0.3);
  const mayRepeat = hasKey && !isDeleted && requests.every((request) => 'wait' in request);
  return {
    ...{ do: 'run-with-waits', name, level, requests, hasKey, isDeleted },
    shape: drawOne(random, SHAPES),
    timeoutsMs: Array.from({ length: waits }, () =>
      drawOne(random, [0, 0, 40, 300, 2_000, null, null]),
    ),
    untilInMs: sometimes(0.35, [0, 300, 700, 1_500]),
    concurrency: drawOne(random, [1, 1, 2, 3]),
    hasLargeResults: drawChance(random, 0.4),
    workMs: drawOne(random, [1, 1, 20, 300]),
    failsBehind: sometimes(0.12, [0, waits - 1]),
    isAsync: drawChance(random, 0.7),
    againAfterMs: mayRepeat ? sometimes(0.4, [0, 100, 2_000]) : undefined,
    pays: drawChance(random.fork(`pays ${name}`), 0.25),
  };
}
