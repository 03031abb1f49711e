/** Repeats the nodes of a loop. Several are first saved as a new DAG: a node runs only a saved one. */
import { listDags } from '@stormglass/client';
import type { DagEdge, DagName } from '@stormglass/core';
import type { Backend } from '../../base/backend/backend.ts';
import { showNote } from '../canvas/interaction-store.ts';
import { documentStore, getDocument, performGesture } from '../../base/document/document-store.ts';
import { selectNode } from '../../base/document/selection-store.ts';
import { storedNames } from '../../base/document/stored-document.ts';
import { unusedNodeId } from '../../base/document/unused-node-id.ts';
import { loopOf, repeatCommands } from './loop-plan.ts';
import { draftRefusal, publishPart } from './publish-part.ts';

/** Leaves room for `-round` and a number in a name's 64 characters. */
const STEM_LENGTH_MAX = 54;

function unusedName(outer: DagName, taken: ReadonlySet<DagName>): DagName {
  const wanted = `${outer.slice(0, STEM_LENGTH_MAX)}-round`;
  let name = wanted;
  for (let count = 2; taken.has(name); count++) name = `${wanted}-${count}`;
  return name;
}

/** Resolves to an error message, or to `undefined` on success. */
export async function repeatNodes(
  backend: Backend,
  backEdge: DagEdge,
  condition: string,
): Promise<string | undefined> {
  const document = getDocument();
  if (backEdge.from === backEdge.to) {
    performGesture(
      `Repeat ${backEdge.from}`,
      ...repeatCommands(document, backEdge, condition, undefined),
    );
    return undefined;
  }
  const loop = loopOf(document, backEdge);
  const listed = await listDags(backend);
  if (!listed.ok) return listed.problem.detail;
  const taken = new Set([...listed.value.map(({ name }) => name), ...storedNames()]);
  const dag = unusedName(documentStore.getState().name, taken);
  const refusal = draftRefusal(backend, loop) ?? (await publishPart(backend, dag, loop));
  if (refusal !== undefined) return refusal;
  if (getDocument() !== document)
    return `The nodes are published as ${dag}, but this DAG has changed meanwhile.`;
  const id = unusedNodeId(document, 'round');
  performGesture(
    `Repeat ${loop.nodes.length} nodes`,
    ...repeatCommands(document, backEdge, condition, { id, dag }),
  );
  selectNode(id);
  showNote(`The nodes are now the DAG ${dag}. Enter opens it.`);
  return undefined;
}
