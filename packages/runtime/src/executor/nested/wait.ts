/**
 * Opens a wait: decides when it times out, and what is shown meanwhile.
 */
import {
  type CallId,
  type EncodedValue,
  FLOW_LIMITS,
  isQuestion,
  msOfIsoTime,
  unanswered,
  type Wait,
} from '@stormglass/core';
import type { CallOutcome } from '../attempt/call-end.ts';
import { pending } from '../attempt/given-calls.ts';
import { controllerMsAt } from '../attempt/local-attempt.ts';
import { failedAt, type Frame, type Step } from './frame.ts';
import { endOfWait } from '../../protocol/values/given.ts';

interface WaitPorts {
  readonly question?: EncodedValue | undefined;
  readonly until?: EncodedValue | undefined;
}

/** In a dry run the wait times out immediately. */
export function openWait(
  { local }: Frame,
  id: CallId,
  { timeoutMs, prompt, answer }: Wait,
  { question, until = 'null' }: WaitPorts,
  wallMs: number,
): CallOutcome {
  const askedMs = until === 'null' ? Infinity : msOfIsoTime(JSON.parse(until));
  if (askedMs === undefined) {
    const wanted = 'a time in ISO 8601, such as "2030-01-31T12:00:00Z"';
    const detail = `until of ${id.path} takes ${wanted}, but got ${until.slice(0, 40)}.`;
    return failedAt(id, { type: 'invalid-request', detail, parameter: 'until' });
  }
  if (local.start.isDryRun === true) return endOfWait({ answer, question }, undefined);
  // The default must not end a wait before the time that was asked for.
  const longestMs = timeoutMs ?? (askedMs === Infinity ? FLOW_LIMITS.waitMsMax : Infinity);
  const untilMs = Math.min(askedMs, Math.ceil(controllerMsAt(local, wallMs)) + longestMs);
  return pending([
    [id.path, { status: 'waiting', untilMs, prompt, question, ...(answer && { answer }) }],
  ]);
}

/**
 * Decides what a wait's timeout means. If the wait has a timeout edge, that edge is taken. Otherwise it is a
 * failure for a question, and an ordinary result for a plain delay. This is decided here, next to the
 * edges, because a retry may use a different version of the wait.
 */
export function judged({ frame, id, hasTimeoutEdge }: Step, outcome: CallOutcome): CallOutcome {
  if (outcome.status !== 'returned' || outcome.isTimedOut !== true || hasTimeoutEdge === true)
    return outcome;
  return isQuestion(frame.local.start, id.path, (name) => frame.callees.subDags?.get(name))
    ? failedAt(id, unanswered(id.path))
    : { status: 'returned', value: outcome.value };
}
