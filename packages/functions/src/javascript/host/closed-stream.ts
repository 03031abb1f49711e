/**
 * The end of a call whose web stream is closed or cancelled. The code that has fed the stream may still be
 * at work, for example to save what it has sent, and nothing awaits that code.
 */
import type { Failure } from '@stormglass/core';
import type { Outcome } from '@stormglass/runtime';

const GRACE_MS = 2_000;
/** The grace ends so long before the call's deadline, since it must not cause a timeout. */
const MARGIN_MS = 100;

export interface ClosedStream {
  /** When the grace ends, in running time. */
  readonly untilMs: number;
  /** The call's outcome, while it waits for the rest of its work. */
  returned: Outcome | undefined;
}

export const closedAt = (nowMs: number, deadlineMs: number): ClosedStream => ({
  untilMs: Math.min(nowMs + GRACE_MS, deadlineMs - MARGIN_MS),
  returned: undefined,
});

export const WORK_DROPPED =
  `The stream has ended, and a timer or a request of the function was still pending after ${GRACE_MS / 1_000} s ` +
  'or at its timeout. That work is dropped. Finish it before closing the stream, or pass it to waitUntil.';

export const lateErrorText = ({ detail }: Failure): string =>
  `${detail} Its stream had ended by then, so the run does not fail.`;
