/**
 * A message to a role as it crosses a link: with its writes packed where that saves something. Its
 * schema unpacks them.
 */
import { isPacked, packWrites, unpack } from '../encoding/packed-writes.ts';
import type { RoleMessage } from './role-message.ts';

/** The message itself where nothing is packed. */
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

/**
 * The message as it was before {@link packedMessage}, unchecked: for what comes from a process that is
 * trusted anyway. Everybody else's goes through the schema.
 */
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
