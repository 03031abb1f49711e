/**
 * A session holds one receipt for each response to a keyed request that its calls have received. Receipts are
 * kept or dropped together with the writes, so a commit contains the receipts of exactly the calls that it
 * commits (docs/internals/runs.md#accounting).
 */
import { joinEntries, writableMap } from '../collections/grown-map.ts';
import type { Session } from './session.ts';

export function recordReceipts(session: Session, added: readonly string[] | undefined): Session {
  if (added === undefined) return session;
  const receipts = writableMap(session.receipts ?? new Map<string, true>(), false);
  for (const receipt of added) receipts.set(receipt, true);
  return { ...session, receipts };
}

export const joinReceipts = (a: Session['receipts'], b: NonNullable<Session['receipts']>) =>
  a === undefined ? b : joinEntries(a, b, (first) => first);
