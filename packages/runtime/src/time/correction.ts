/**
 * The three states of a clock correction, in order: *waiting* after a jump, then *slowing* if `wallMs` is
 * ahead of the source, and finally *following*. All times here are by the source clock.
 */
import type { Correction } from '../protocol/values/clock-setting.ts';

/** While a clock is being corrected, its rate differs from its source's by at most this fraction. */
const SLEW = 0.05;

export const FOLLOWING: Correction = { status: 'following' };

/** The part of an error that remains after `elapsedMs` of correction. */
export const remainderOf = (errorMs: number, elapsedMs: number): number =>
  Math.sign(errorMs) * Math.max(0, Math.abs(errorMs) - SLEW * Math.max(0, elapsedMs));

/**
 * The correction that removes a lead. A clock that is ahead slows down, and a clock that is behind steps
 * forward immediately.
 */
export const catchingUp = (leadMs: number, sinceMs: number): Correction =>
  leadMs > 0 ? { status: 'slowing', leadMs, sinceMs } : FOLLOWING;

/** The state that the correction has reached at this time. */
export function correctionAt(correction: Correction, nowMs: number): Correction {
  switch (correction.status) {
    case 'following':
      return correction;
    case 'waiting':
      return nowMs < correction.untilMs
        ? correction
        : correctionAt(catchingUp(correction.leadMs, correction.untilMs), nowMs);
    case 'slowing':
      return catchingUp(remainderOf(correction.leadMs, nowMs - correction.sinceMs), nowMs);
  }
}

export function leadAt(correction: Correction, nowMs: number): number {
  const reached = correctionAt(correction, nowMs);
  return reached.status === 'following' ? 0 : reached.leadMs;
}

/** The correction from `nowMs` on, with a different lead. A wait in progress continues. */
export function withLead(correction: Correction, nowMs: number, leadMs: number): Correction {
  const reached = correctionAt(correction, nowMs);
  return reached.status === 'waiting' ? { ...reached, leadMs } : catchingUp(leadMs, nowMs);
}
