/** Tells a new card from a deleted or renamed one of the same name, whose results are not its own. Pure. */
import type { NodeId } from '@stormglass/core';
import type { UndoHistory } from '../../base/document/undo-history.ts';

/** The present ids of the nodes that were added after the first `start` gestures. */
export function nodesAddedSince({ gestures, done }: UndoHistory, start: number): Set<NodeId> {
  const added = new Set<NodeId>();
  for (const command of gestures.slice(start, done).flatMap(({ commands }) => commands)) {
    if (command.type === 'add-node') added.add(command.id);
    if (command.type === 'rename-node' && added.delete(command.from)) added.add(command.to);
  }
  return added;
}
