/** Keeps the changed texts of a block, with the function and the name that they need. */
import { type DagNode, FLOW_LIMITS } from '@stormglass/core';
import type { Backend } from '../../base/backend/backend.ts';
import { getCallees } from '../../base/document/callee-store.ts';
import { calleeKey } from '../../base/document/callees.ts';
import { documentStore, getDocument, performGesture } from '../../base/document/document-store.ts';
import type { LinkSource, LinkTarget } from '../../base/document/lines.ts';
import { nodeIn } from '../../base/document/outputs.ts';
import { selectionStore, selectNode } from '../../base/document/selection-store.ts';
import { isNewerTemplate, templatesOf } from '../../base/document/templates.ts';
import { unusedNodeId } from '../../base/document/unused-node-id.ts';
import { blockNameOf, blockOf, hasBlockName } from '../../base/picture/block-look.ts';
import {
  argumentsWith,
  type BlockTexts,
  textCommands,
  TOO_MANY_SOURCES,
} from '../library/block-texts.ts';
import { functionAfterEdit } from '../library/code-blocks.ts';
import { fieldUseOf, textsWithField } from './field-drop.ts';
import { announce, interact, showNote } from './interaction-store.ts';

/** The name follows the key or the URL until it is published, since callers and retries then know it. */
function nameWith(node: DagNode, fixed: DagNode['arguments']): string {
  const block = blockOf(node);
  const isPublished = documentStore.getState().saved?.document.places.has(node.id) === true;
  if (block === undefined || isPublished || !hasBlockName(node, block)) return node.id;
  return hasBlockName({ ...node, arguments: fixed }, block)
    ? node.id
    : unusedNodeId(getDocument(), blockNameOf(block, fixed));
}

/** Resolves to the reason for a refusal, if any. */
export async function keepTexts(
  backend: Backend,
  node: DagNode,
  texts: BlockTexts,
): Promise<string | undefined> {
  const fixed = argumentsWith(node, texts.templates);
  if (JSON.stringify(fixed).length > FLOW_LIMITS.argumentsLengthMax)
    return `A node’s fixed values have at most ${FLOW_LIMITS.argumentsLengthMax} characters.`;
  const declared = getCallees(backend)?.get(calleeKey(node))?.parameters ?? [];
  const isNewer = (one: Pick<DagNode, 'arguments'>) =>
    templatesOf(one).values().some(isNewerTemplate);
  const callee = await functionAfterEdit(backend, node.function ?? '', {
    morePorts: Object.keys(fixed).some((port) => !declared.includes(port)),
    newerCode: isNewer({ arguments: fixed }) && !isNewer(node),
  });
  if (typeof callee === 'string') return callee;
  const [from, to] = [node.id, nameWith(node, fixed)];
  const wasSelected = selectionStore.getState().selectedNode === from;
  performGesture(`Change ${from}`, ...textCommands(getDocument(), node, texts, callee.function), {
    type: 'rename-node',
    from,
    to,
  });
  if (wasSelected) selectNode(to);
  announce(`Changed ${to}.`);
  return undefined;
}

export async function putField(backend: Backend, source: LinkSource, target: LinkTarget) {
  const [node, port] = [nodeIn(getDocument(), target.node), target.parameter];
  if (node === undefined || port === undefined) return;
  const texts = textsWithField(getDocument(), node, port, source);
  if (texts === undefined) showNote(TOO_MANY_SOURCES);
  else if (fieldUseOf(node, port) === 'header')
    interact({ kind: 'editing-block', node: node.id, port, texts });
  else {
    const refusal = await keepTexts(backend, node, texts);
    if (refusal !== undefined) showNote(refusal);
  }
}
