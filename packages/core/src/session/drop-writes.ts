/**
 * Removes the writes of failed calls from a session (docs/internals/runs.md#flows).
 *
 * The causal context does not record which of its dots were read and which were written. If a dropped write's
 * dot stayed in it, readers would wait forever for that dependency. So a session that may lose writes
 * separately tracks, in `lasting`, what must be kept.
 */
import { joinDependencies, NO_DEPENDENCIES } from '../clock/dependencies.ts';
import { joinLasting, joinWrites } from './merge-sessions.ts';
import type { Lasting, Session } from './session.ts';
import { startsOfEither } from './starts.ts';

const NOTHING: Lasting = { writes: new Map(), causalContext: NO_DEPENDENCIES };

/** Prepares a session for calls whose writes may later be dropped. */
export const droppable = (session: Session): Session =>
  session.lasting === undefined ? { ...session, lasting: NOTHING } : session;

/** Ends {@link droppable}. From now on, the session's writes commit or abort with the attempt. */
export function undroppable(session: Session): Session {
  if (session.lasting === undefined) return session;
  const { lasting: _lasting, ...rest } = session;
  return rest;
}

/** @param flushed the writes of a flush that has taken effect, or may have, with their causal context */
export const recordFlush = (session: Session, flushed: Lasting): Session =>
  session.lasting === undefined
    ? session
    : { ...session, lasting: joinLasting(session.lasting, flushed) };

/**
 * Rolls the session back to `before`, but keeps everything that was read or flushed since.
 * @param after a session derived from `droppable(before)`
 */
export function withoutWritesSince(before: Session, after: Session): Session {
  const { lasting = NOTHING } = after;
  const writes = joinWrites(before.writes, lasting.writes, new Set());
  // A key that was read only as a dropped write counts as unread, so a put replaces what its cache holds.
  const unread = new Set(
    after.writes
      .keys()
      .filter((key) => !writes.has(key) && !before.inheritedContext.has(key))
      .filter((key) => after.inheritedContext.has(key)),
  );
  const {
    starts: _starts,
    watched: _watched,
    writtenBy: _writtenBy,
    receipts: _receipts,
    ...rest
  } = after;
  return {
    ...rest,
    ...startsOfEither(before, lasting),
    ...(before.watched && { watched: before.watched }),
    ...(before.receipts && { receipts: before.receipts }),
    ...(before.writtenBy && { writtenBy: before.writtenBy }),
    writes,
    causalContext: joinDependencies(before.causalContext, lasting.causalContext),
    inheritedContext:
      unread.size === 0
        ? after.inheritedContext
        : new Map(after.inheritedContext.entries().filter(([key]) => !unread.has(key))),
  };
}
