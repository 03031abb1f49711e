/**
 * The compact form of the commonest message from a worker: the result of an attempt that has neither read
 * nor written. The schema of the `result` frame restores the message.
 */
import { emptySession, isEmptySession, type Session } from '@stormglass/core';
import { SCHEDULER } from '../protocol/address.ts';
import type { LinkFrameOf, LinkResult } from '../protocol/link-frame.ts';

const RESULT_FIELDS = new Set([
  'type',
  'invocation',
  'attempt',
  'node',
  'value',
  'session',
  'time',
]);
const SESSION_FIELDS = new Set(Object.keys(emptySession('', 0, 'lww')));

/**
 * Whether the record has only these fields. A compact form would silently drop any other field, including
 * fields that are added later.
 */
function hasOnly(fields: ReadonlySet<string>, record: object): boolean {
  for (const field in record) {
    if (!fields.has(field) && Reflect.get(record, field) !== undefined) return false;
  }
  return true;
}

/** Whether the session can be rebuilt from just its invocation, attempt and level. */
export const isBlankSession = (session: Session): boolean =>
  isEmptySession(session) && hasOnly(SESSION_FIELDS, session);

/** Returns the compact form, or `undefined` if it cannot represent the whole frame. */
export function shortResult({
  to,
  message,
  causes,
}: LinkFrameOf<'message'>): LinkResult | undefined {
  if (message.type !== 'scheduler.sink' || to !== SCHEDULER) return undefined;
  const { invocation, attempt, node, value, session, time } = message;
  const isOwnSession = session.invocation === invocation && session.attempt === attempt;
  if (!isOwnSession || !isBlankSession(session) || !hasOnly(RESULT_FIELDS, message))
    return undefined;
  return { type: 'result', invocation, attempt, level: session.level, node, value, time, causes };
}
