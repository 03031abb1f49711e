/**
 * Keeps a commit from being refused by one term of a storage node and applied by another. A refusal is not
 * durable, so only the term that got the last try may refuse, and no later term may get an earlier try.
 */
import { type Address, parseAddress } from '../protocol/address.ts';
import type { RoleMessage } from '../protocol/role-message.ts';
import { type ClusterState, tenureOf } from './cluster-state.ts';

const termAt = (node: Address, state: ClusterState): number =>
  tenureOf(state, parseAddress(node).id).term;

/** Names the recipient's term in a commit, which may wait on a machine to which the node returns. */
export const forTerm = (to: Address, message: RoleMessage, state: ClusterState): RoleMessage =>
  message.type === 'storage.commit' ? { ...message, ownerTerm: termAt(to, state) } : message;

/** Whether the message is a refusal by a term that has ended. Its successor has the request already. */
export const isOutdatedRefusal = (message: RoleMessage, state: ClusterState): boolean =>
  message.type === 'storage.write-result' &&
  message.failure !== undefined &&
  (message.term ?? Infinity) < termAt(message.from, state);
