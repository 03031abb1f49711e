/**
 * The rule for the time that a refusal by a limit names (docs/internals/runs.md#run-limits).
 */
import type { RunLimit } from '@stormglass/core';
import type { RequestedEntry } from '../history/controller-entries.ts';
import { isCaller, sharesCount, type Turn, type Turns, turnsAhead } from './limited-turns.ts';

/** The least and the most milliseconds after which a rate has room for the refused caller. */
function boundsOf(
  all: Turns,
  limit: RunLimit,
  turn: Turn,
  request: RequestedEntry,
): readonly [number, number] {
  const { runs = 1, perMs = 0 } = limit;
  const { step, looks } = all;
  const { atUs } = request;
  const earlier = turnsAhead(all, turn, request).filter((one) => sharesCount(limit, one, turn));
  const mostMs = perMs * (1 + Math.floor(earlier.length / runs));
  // A run begins between its request and its first call.
  const begun = earlier.filter(({ first }) => (first[0] ?? Infinity) < atUs);
  const lookOf = (one?: Turn) => one && looks.find(({ before }) => before === one.name);
  const [asked, look] = [lookOf(begun.at(-runs)), lookOf(turn)];
  if (asked === undefined || look?.controller !== asked.controller) return [0, mostMs];
  // The clock of a controller may be fast.
  const leftMs = perMs * 0.99 - (atUs - asked.atUs) / 1_000;
  if (leftMs <= 0) return [0, mostMs];
  // A request with an idempotency key meets the controller later than its look.
  const shown = step.limits.length === 1 && turn.manner !== 'keyed' ? look.runs : [];
  const held = earlier.filter(({ name }) => shown.find((one) => one.name === name)?.heldBy);
  return [leftMs + perMs * Math.floor(held.length / runs), mostMs];
}

export function* retryTimes(all: Turns): Iterable<string> {
  const { step, turns, meet } = all;
  for (const turn of turns)
    for (const [number, request] of turn.requests.entries()) {
      if (request.outcome !== 'too-many-runs') continue;
      const waits = number === 0 && isCaller(turn);
      const bounds = waits ? step.limits.map((limit) => boundsOf(all, limit, turn, request)) : [];
      const secondsAt = (end: 0 | 1): number =>
        Math.max(1, ...bounds.map((both) => Math.ceil(both[end] / 1_000)));
      const { retryAfterSeconds: advised = 0 } = request;
      const [least, most] = [secondsAt(0), secondsAt(1)];
      if (advised < least || advised > most)
        yield `has told ${turn.name} to try again in ${advised} s, and not in ${least} to ${most} s`;
      meet('Retry-After lasts until a rate has room', least > 1);
    }
}
