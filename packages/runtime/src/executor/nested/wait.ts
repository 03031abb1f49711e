/**
 * Opens a wait: decides when it times out, and what is shown meanwhile.
 */
import {
  type CallId,
  type EncodedValue,
  FLOW_LIMITS,
  msOfIsoTime,
  type Wait,
} from '@stormglass/core';
import type { CallOutcome } from '../attempt/call-end.ts';
import { pending } from '../attempt/given-calls.ts';
import { failedAt, type Frame } from './frame.ts';

interface WaitPorts {
  readonly question?: EncodedValue | undefined;
  readonly until?: EncodedValue | undefined;
}

/** In a dry run the wait times out at once. */
export function openWait(
  { local }: Frame,
  id: CallId,
  { timeoutMs, prompt }: Wait,
  { question, until = 'null' }: WaitPorts,
  wallMs: number,
): CallOutcome {
  const askedMs = until === 'null' ? Infinity : msOfIsoTime(JSON.parse(until));
  if (askedMs === undefined) {
    const wanted = 'a time in ISO 8601, such as "2030-01-31T12:00:00Z"';
    const detail = `until of ${id.path} takes ${wanted}, but got ${until.slice(0, 40)}.`;
    return failedAt(id, { type: 'invalid-request', detail, parameter: 'until' });
  }
  if (local.start.isDryRun === true) return { status: 'returned', value: 'null' };
  // The default must not end a wait before the time that was asked for.
  const longestMs = timeoutMs ?? (askedMs === Infinity ? FLOW_LIMITS.waitMsMax : Infinity);
  const untilMs = Math.min(askedMs, Math.ceil(wallMs) + longestMs);
  return pending([[id.path, { status: 'waiting', untilMs, prompt, question }]]);
}
