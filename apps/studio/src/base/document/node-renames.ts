/** Tracks node renames, so that typed arguments and the shown run stay attached to their node. */
import type { DagName, NodeId } from '@stormglass/core';
import { calleeKey } from './callees.ts';
import { fieldId, renameFields } from './run-form-store.ts';
import type { DagDocument } from './document.ts';
import type { UndoHistory } from './undo-history.ts';
import { renamedNames } from './renamed-names.ts';

type Nodes = Pick<DagDocument, 'nodes'>;

const idsOf = ({ nodes }: Nodes) => nodes.map(({ id }) => id);
const calleeAt = ({ nodes }: Nodes, node: NodeId) =>
  nodes.filter(({ id }) => id === node).map(calleeKey)[0];

/** Exchanges old and new ids, so that a rename and its undo lose nothing typed under either. */
const swapName = (renames: ReadonlyMap<NodeId, NodeId>, node: NodeId): NodeId =>
  renames.get(node) ?? [...renames].find(([, to]) => to === node)?.[0] ?? node;

/**
 * Moves typed arguments to renamed nodes. It compares documents, so it also covers undo and remote changes.
 */
export function followNodeRenames(dag: DagName, before: Nodes, after: Nodes): void {
  const renames = new Map(
    [...renamedNames(idsOf(before), idsOf(after))].filter(
      ([from, to]) => calleeAt(before, from) === calleeAt(after, to),
    ),
  );
  if (renames.size > 0)
    renameFields(dag, (node, parameter) => fieldId(swapName(renames, node), parameter));
}

/** A node's id, then those it had before, then those that redo would give it. */
export function idsOverTime({ gestures, done }: UndoHistory, node: NodeId): readonly NodeId[] {
  const [earlier, later] = [[node], [node]];
  for (const command of gestures
    .slice(0, done)
    .flatMap(({ commands }) => commands)
    .toReversed()) {
    if (command.type === 'add-node' && command.id === earlier.at(-1)) break;
    if (command.type === 'rename-node' && command.to === earlier.at(-1)) earlier.push(command.from);
  }
  for (const command of gestures.slice(done).flatMap(({ commands }) => commands)) {
    if (command.type === 'rename-node' && command.from === later.at(-1)) later.push(command.to);
  }
  return [...earlier, ...later.slice(1)];
}
