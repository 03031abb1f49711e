/**
 * Prevents a commit from being refused by one term of a storage node and applied by another. A refusal is not
 * durable, so only the term that received the last try may refuse, and an earlier try must never reach a
 * later term.
 */
import { type Address, parseAddress } from '../protocol/address.ts';
import type { RoleMessage } from '../protocol/role-message.ts';
import { type ClusterState, tenureOf } from './cluster-state.ts';

const termAt = (node: Address, state: ClusterState): number =>
  tenureOf(state, parseAddress(node).id).term;

/**
 * Stamps a commit with the recipient's term. The commit may be buffered on a machine to which the node later
 * returns, in a new term.
 */
export const forTerm = (to: Address, message: RoleMessage, state: ClusterState): RoleMessage =>
  message.type === 'storage.commit' ? { ...message, ownerTerm: termAt(to, state) } : message;

/**
 * Whether the message is a refusal from a term that has ended. The request has already been resent to the
 * next term.
 */
export const isOutdatedRefusal = (message: RoleMessage, state: ClusterState): boolean =>
  message.type === 'storage.write-result' &&
  message.failure !== undefined &&
  (message.term ?? Infinity) < termAt(message.from, state);
