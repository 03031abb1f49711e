/**
 * Packs the writes of a role message for a link, if that saves space. The message's schema unpacks them.
 */
import { isPacked, packWrites, unpack } from '../encoding/packed-writes.ts';
import type { RoleMessage } from './role-message.ts';

/** Returns the same object if nothing is worth packing. */
export function packedMessage(message: RoleMessage): object {
  let packed: object = message;
  if ('session' in message) {
    const writes = packWrites(message.session.writes);
    if (writes !== undefined) packed = { ...packed, session: { ...message.session, writes } };
  }
  if ('writes' in message) {
    const writes = packWrites(message.writes);
    if (writes !== undefined) packed = { ...packed, writes };
  }
  if ('committed' in message) {
    const committed = packWrites(message.committed);
    if (committed !== undefined) packed = { ...packed, committed };
  }
  return packed;
}

/** Reverses {@link packedMessage} without validation. Only for messages from a trusted process. */
export function unpackedMessage(packed: RoleMessage): RoleMessage {
  let message = packed;
  if ('session' in message && isPacked(message.session.writes)) {
    const writes = new Map(unpack(message.session.writes));
    message = { ...message, session: { ...message.session, writes } };
  }
  if ('writes' in message && isPacked(message.writes)) {
    message = { ...message, writes: unpack(message.writes) };
  }
  if ('committed' in message && isPacked(message.committed)) {
    message = { ...message, committed: unpack(message.committed) };
  }
  return message;
}
