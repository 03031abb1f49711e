/** Puts an entry of the library on the canvas, or opens the form or the list that it needs first. */
import type { DagNode, NodeId, NodePlace } from '@stormglass/core';
import { useBackend } from '../../../base/backend/backend.ts';
import type { CalleeName } from '../../../base/document/callees.ts';
import { getDocument } from '../../../base/document/document-store.ts';
import { selectionStore, selectNode } from '../../../base/document/selection-store.ts';
import { openWorkbench } from '../../../base/document/workbench-store.ts';
import type { CodeBlockId } from '../../../base/picture/block-look.ts';
import { whileBusy } from '../../../base/ui/busy.ts';
import { isForNode, isTrigger } from '../../library/blocks.ts';
import type { LibraryEntry } from '../../library/library-store.ts';
import { focusNode } from '../focus-node.ts';
import { addNodeOf, edgeWithKey, insertNode } from '../gestures.ts';
import { interact, type Interaction, showNote, stopInteraction } from '../interaction-store.ts';
import { APPROVAL } from '../new-node.ts';
import { clearPlace, COLUMN, onGrid } from '../placement.ts';
import { isViewFitted, useFit, useReveal } from '../viewport.ts';

/** Where a new node goes, and what it is connected to. */
export type Destination = Omit<Extract<Interaction, { kind: 'adding' }>, 'kind' | 'block'>;

const ROW = 200;

/** A free place in the column before the node. */
function placeBefore(node: NodeId): NodePlace {
  const document = getDocument();
  const { x = 0, y = 0 } = document.places.get(node) ?? {};
  let place = onGrid({ x: x - COLUMN, y });
  while (clearPlace(document, place).x !== place.x) place = { x: place.x, y: place.y - ROW };
  return place;
}

/** The focus is asked for a frame later, or the code that was open before would take it. */
export function openNewCode(): void {
  openWorkbench();
  requestAnimationFrame(() => openWorkbench('focus'));
}

export function useTakeEntry() {
  const backend = useBackend();
  const reveal = useReveal();
  const fit = useFit();

  function add(callee: CalleeName, { place, link, edge: key }: Destination): NodeId {
    const edge = edgeWithKey(key);
    const id =
      edge === undefined
        ? addNodeOf(backend, callee, place, link)
        : insertNode(backend, callee, place, edge);
    stopInteraction();
    // A drawing of blocks stays whole in view, since no workbench opens over it.
    requestAnimationFrame(() => (callee.preset && isViewFitted() ? fit() : reveal(id)));
    return id;
  }

  async function addBlock(
    block: CodeBlockId,
    defaults: DagNode['arguments'],
    to: Destination,
    curl?: string,
  ) {
    stopInteraction();
    const { calleeOfBlock } = await import('../../library/code-blocks.ts');
    const callee = await calleeOfBlock(backend, block, defaults);
    if (typeof callee === 'string') return showNote(callee);
    // Another block may have taken the place while this one's function was checked.
    const id = add(callee, {
      ...to,
      place: to.edge ? to.place : clearPlace(getDocument(), to.place),
    });
    // The form says that a name in braces is only text, and offers the fields.
    const braced = ['key', 'url'].find((port) =>
      /[{}]/u.test(JSON.stringify(defaults?.[port] ?? '')),
    );
    if (curl === undefined && braced === undefined)
      return void requestAnimationFrame(() => focusNode(id));
    return interact({ kind: 'editing-block', node: id, port: braced, curl });
  }
  const takeBlock: typeof addBlock = (...given) => whileBusy(addBlock(...given));

  /** @param node the node that the entry was dropped on, or is meant for */
  function take(entry: LibraryEntry, to: Destination, node?: NodeId): void {
    const { block } = entry;
    // An open inspector follows. A closed one stays closed, or the node would move under its form.
    const { selectedNode = node } = selectionStore.getState();
    if (isForNode(block) && node !== undefined && selectedNode !== node) selectNode(node);
    if (block === undefined) {
      add({ function: entry.function }, to);
      if (entry.isNew === true) openNewCode();
    } else if (isTrigger(block)) interact({ kind: 'adding-trigger', of: block, place: to.place });
    else if (block === 'add') void takeBlock(block, { amount: 1 }, to);
    else if (block === 'wait' && node !== undefined) {
      const link = { kind: 'parameter', node, parameter: undefined } as const;
      add(APPROVAL, { ...to, place: placeBefore(node), link });
    } else if (block === 'wait') add(APPROVAL, to);
    else if (node === undefined || !isForNode(block)) interact({ ...to, kind: 'adding', block });
    else if (block === 'if')
      interact({ kind: 'editing-output', node, output: undefined, field: 'when', hasElse: true });
    else interact({ kind: block === 'each' ? 'choosing-list' : 'handling-error', node });
  }

  return { add, take, takeBlock };
}
