/**
 * Places nodes where a schedule says, in place of the scheduler's policy.
 */
import type { NodeId, WorkerId } from '@stormglass/core';
import type { PlaceAttempt } from '@stormglass/runtime';

/** The nodes of a worker that is down move to the first live one. Without any, the attempt waits. */
export function placeAsPlanned(
  plan: Iterable<readonly [NodeId, WorkerId]>,
  live: readonly WorkerId[],
): ReturnType<PlaceAttempt> {
  const [spare] = live;
  if (spare === undefined) return undefined;
  const places = Array.from(plan, ([node, planned]) => {
    const worker = live.includes(planned) ? planned : spare;
    return [node, { worker, executor: `${worker}/e1` }] as const;
  });
  return { schedule: new Map(places), sliceMs: undefined };
}
