/**
 * The three states of a clock's correction, and their order: *waiting* after a jump, then *slowing* if
 * `wallMs` is ahead of the source, and then *following*. All times here are the source's.
 */
import type { Correction } from '../protocol/values/clock-setting.ts';

/** A clock runs at most this much slower or faster than its source while it is corrected. */
const SLEW = 0.05;

export const FOLLOWING: Correction = { status: 'following' };

/** The rest of an error after `elapsedMs` of correction. */
export const remainderOf = (errorMs: number, elapsedMs: number): number =>
  Math.sign(errorMs) * Math.max(0, Math.abs(errorMs) - SLEW * Math.max(0, elapsedMs));

/** A clock that is behind steps ahead immediately. */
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

/** The correction from now on with another lead. A wait continues. */
export function withLead(correction: Correction, nowMs: number, leadMs: number): Correction {
  const reached = correctionAt(correction, nowMs);
  return reached.status === 'waiting' ? { ...reached, leadMs } : catchingUp(leadMs, nowMs);
}
