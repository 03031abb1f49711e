/**
 * Finds the writes of a client that a wrong clock has harmed (docs/operating/operations.md#the-clock).
 */
import { ANSWER_TTL_MS } from '@stormglass/runtime';
import type { SimHistory } from '../history/history.ts';
import type { OutlastedEntry } from '../history/service-entries.ts';
import { LONG_TTL_MS } from '../schedule/clock-step.ts';
import type { Violation } from './violation.ts';

/** A machine reads the engine's clock with each beat, and an outage may put that off. */
const NOTICED_US = 3_000_000;
const LAST = JSON.stringify('last');

/** The one jump of a schedule. */
interface Jump {
  readonly atUs: number;
  readonly byMs: number;
  /** When it was reverted; `Infinity` if it has lasted. */
  readonly untilUs: number;
}

function faultOf(entry: OutlastedEntry, jump: Jump): string | undefined {
  const { key, sinceUs, writtenUs, ttlMs, value, ranAgain } = entry;
  const lastingMs = jump.untilUs === Infinity ? jump.byMs : 0;
  if (ranAgain !== undefined)
    return ranAgain && lastingMs < ANSWER_TTL_MS ? 'A repeated request has run again' : undefined;
  if (ttlMs === undefined) return value === LAST ? undefined : `The last write of ${key} is lost`;
  const isBefore = writtenUs < jump.atUs;
  const isNear = !isBefore && sinceUs < jump.atUs + NOTICED_US;
  if (ttlMs === LONG_TTL_MS && value === undefined)
    return lastingMs > ttlMs / 2 && (isBefore || isNear) ? undefined : `${key} has expired early`;
  // A life that has begun during a jump ahead counts from the time that the clock showed.
  const beganAhead = jump.byMs > lastingMs && !isBefore && sinceUs < jump.untilUs + NOTICED_US;
  const isOver = ttlMs === LONG_TTL_MS ? isBefore && lastingMs > ttlMs : !beganAhead;
  return isOver && value !== undefined ? `${key} has not expired` : undefined;
}

export function checkClocks(history: SimHistory): readonly Violation[] {
  const [set, back] = history.filter((entry) => entry.kind === 'clock-set');
  const jump = {
    atUs: set?.atUs ?? Infinity,
    byMs: set?.byMs ?? 0,
    untilUs: back?.atUs ?? Infinity,
  };
  const seen = history.filter((entry) => entry.kind === 'outlasted');
  const faults = seen.flatMap((entry) => faultOf(entry, jump) ?? []);
  return [...new Set(faults)].map((sentence) => ({ kind: 'clock', sentence }));
}
