/** Makes the selected nodes a sub-DAG. */
import { type DagName, NAME_PATTERN } from '@stormglass/core';
import type { Backend } from '../../base/backend/backend.ts';
import { documentStore, getDocument, performGesture } from '../../base/document/document-store.ts';
import { changeForm } from '../../base/document/run-form-store.ts';
import { selectNode } from '../../base/document/selection-store.ts';
import { storedNames } from '../../base/document/stored-document.ts';
import { unusedNodeId } from '../../base/document/unused-node-id.ts';
import { showNote } from '../canvas/interaction-store.ts';
import { groupCommands, type Grouping, groupOf, groupRefusal, textsAfter } from './group-plan.ts';
import { draftRefusal, publishPart } from './publish-part.ts';

export const refusalOf = (backend: Backend, grouping: Grouping): string | undefined =>
  groupRefusal(grouping) ?? draftRefusal(backend, groupOf(grouping));

/** Resolves to an error message, or to `undefined` on success. */
export async function groupNodes(
  backend: Backend,
  grouping: Grouping,
  dag: DagName,
): Promise<string | undefined> {
  const { document, ids, dags } = grouping;
  if (!NAME_PATTERN.test(dag)) return 'Letters, digits, - and _; a letter or _ first; 64 at most.';
  if (dags?.has(dag) === true || storedNames().includes(dag))
    return `There is already a DAG called ${dag}.`;
  const part = { ...groupOf(grouping), consistency: document.consistency };
  const refusal = refusalOf(backend, grouping) ?? (await publishPart(backend, dag, part));
  if (refusal !== undefined) return refusal;
  if (getDocument() !== document)
    return `The nodes are published as ${dag}, but this DAG has changed meanwhile.`;
  const id = unusedNodeId(document, dag);
  performGesture(`Make a sub-DAG of ${ids.size} nodes`, ...groupCommands(grouping, { id, dag }));
  changeForm(documentStore.getState().name, { texts: textsAfter(grouping, id) });
  selectNode(id);
  showNote(`The nodes are now the DAG ${dag}. Enter opens it.`);
  return undefined;
}
