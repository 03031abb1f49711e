/**
 * Keeps versions from before a compaction away from compacted values. A late copy of a write would bring back
 * what was deleted, or count an increment twice.
 */
import type { MessageOf, RoleMessage } from '../protocol/role-message.ts';
import type { ClusterState } from './cluster-state.ts';

type Versioned = MessageOf<
  'storage.merge' | 'storage.commit' | 'storage.prepare' | 'cache.update' | 'cache.updates'
>;

/** Whether the message writes or pushes user keys. */
export function hasVersions(message: RoleMessage): message is Versioned {
  if (message.type === 'storage.merge') return message.keyspace === 'user';
  if (message.type === 'storage.commit') return message.writes.length > 0;
  return (
    message.type === 'storage.prepare' ||
    message.type === 'cache.update' ||
    message.type === 'cache.updates'
  );
}

/** The message as it leaves the machine. */
export const inGeneration = (message: RoleMessage, { compactedTo }: ClusterState): RoleMessage =>
  compactedTo !== undefined && hasVersions(message)
    ? { ...message, generation: compactedTo }
    : message;

/** Whether a message from another machine was sent before the last compaction. */
export const isFromBefore = (message: RoleMessage, { compactedTo }: ClusterState): boolean =>
  compactedTo !== undefined && hasVersions(message) && (message.generation ?? 0) < compactedTo;

/**
 * Whether the message would begin a write while the nodes settle. All senders have had their answers by
 * then, so it is a copy or comes from a machine that has ended.
 */
export const isWriteWhileSettling = (message: RoleMessage, { compaction }: ClusterState): boolean =>
  compaction?.step === 'settling' &&
  hasVersions(message) &&
  (message.type === 'storage.commit' ||
    (message.type === 'storage.merge' && message.term === undefined));
