/**
 * The end of a call whose web stream is closed or cancelled. The code that has fed the stream may still be
 * at work, for example to save what it has sent, so for a while the call also waits for all of its timers.
 */
import type { Failure } from '@stormglass/core';

const GRACE_MS = 2_000;
/** The grace ends so long before the call's deadline, since it must not cause a timeout. */
const MARGIN_MS = 100;

/** Both arguments and the result are in running time. */
export const graceEndOf = (nowMs: number, deadlineMs: number): number =>
  Math.min(nowMs + GRACE_MS, deadlineMs - MARGIN_MS);

export const lateErrorText = ({ detail }: Failure): string =>
  `${detail} Its stream had ended by then, so the run does not fail.`;
