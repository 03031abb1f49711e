/**
 * Migrates the marks that the repeat guard leaves on a run, and the concerns that are made from them.
 */
import { hasFields } from '../fields.ts';

/** How 1.3.0 began the message about an abandoned request. Do not update these when the messages change. */
const ABANDONED_OPENINGS = [
  'An earlier attempt, try or run has sent',
  'An abandoned attempt',
  'A fault has interrupted',
];

/** Before format 19 a mark has no `isAbandoned`, and only its message tells. */
export function migrateMark(mark: unknown): unknown {
  if (!hasFields(mark) || mark['isAbandoned'] !== undefined) return mark;
  const { message } = mark;
  if (typeof message !== 'string') return mark;
  return { ...mark, isAbandoned: ABANDONED_OPENINGS.some((text) => message.startsWith(text)) };
}

export const migrateConcern = (concern: unknown): unknown =>
  hasFields(concern) && concern['type'] === 'repeated-request' ? migrateMark(concern) : concern;
