/**
 * Packs the writes of a role message for a link, if that saves space. The message's schema unpacks them.
 */
import { packWrites } from '../encoding/packed-writes.ts';
import type { RoleMessage } from '../protocol/role-message.ts';

/** Returns the same object if nothing is worth packing. */
export function packedMessage(message: RoleMessage, entriesMin?: number): object {
  let packed: object = message;
  if ('session' in message) {
    const writes = packWrites(message.session.writes, entriesMin);
    if (writes !== undefined) packed = { ...packed, session: { ...message.session, writes } };
  }
  if ('writes' in message) {
    const writes = packWrites(message.writes, entriesMin);
    if (writes !== undefined) packed = { ...packed, writes };
  }
  if ('committed' in message) {
    const committed = packWrites(message.committed, entriesMin);
    if (committed !== undefined) packed = { ...packed, committed };
  }
  return packed;
}
