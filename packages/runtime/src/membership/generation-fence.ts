/**
 * Prevents versions from before a compaction from being merged into compacted values. A late duplicate of a
 * write would resurrect deleted data or count an increment twice.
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

/** Stamps an outgoing message that carries versions with the generation of the last compaction. */
export const inGeneration = (message: RoleMessage, { compactedTo }: ClusterState): RoleMessage =>
  compactedTo !== undefined && hasVersions(message)
    ? { ...message, generation: compactedTo }
    : message;

/** Whether a message from another machine was sent before the last compaction. */
export const isFromBefore = (message: RoleMessage, { compactedTo }: ClusterState): boolean =>
  compactedTo !== undefined && hasVersions(message) && (message.generation ?? 0) < compactedTo;

/**
 * Whether the message would begin a write while the nodes are settling. All senders have received their
 * replies by then, so such a message is a duplicate or comes from a machine that has ended.
 */
export const isWriteWhileSettling = (message: RoleMessage, { compaction }: ClusterState): boolean =>
  compaction?.step === 'settling' &&
  hasVersions(message) &&
  (message.type === 'storage.commit' ||
    (message.type === 'storage.merge' && message.term === undefined));
