/** Puts an entry of the library on the canvas. Only a sub-DAG and a new function need a name first. */
import type { NodePlace } from '@stormglass/core';
import { useBackend } from '../../../base/backend/backend.ts';
import { openWorkbench } from '../../../base/document/workbench-store.ts';
import { whileBusy } from '../../../base/ui/busy.ts';
import { APPROVAL, isTrigger } from '../../library/blocks.ts';
import type { LibraryEntry } from '../../library/library-store.ts';
import { addAt } from '../adding.ts';
import type { Addition } from '../destination.ts';
import { focusNode } from '../focus-node.ts';
import { type Destination, interact, stopInteraction } from '../interaction-store.ts';
import { useReveal } from '../viewport.ts';
import { getFaults, leadTo } from '../../drawing/use-faults.ts';
import { isTyping } from '../../../base/ui/commands.ts';
import { removeOnUndo } from '../../library/remove-on-undo.ts';

/** An entry that still needs its name is placed as any function is. */
export function additionOf(entry: LibraryEntry): Addition {
  const { block, blank, wait, dag, function: name = '' } = entry;
  if (block === 'wait') return wait === undefined ? APPROVAL : { wait };
  if (block === undefined || block === 'new' || block === 'dag' || isTrigger(block))
    return dag === undefined ? { function: name } : { dag };
  return { block, blank };
}

/** `anchor` is where a list opens, if the entry needs one. */
export function useTakeEntry(): (entry: LibraryEntry, to: Destination, anchor: NodePlace) => void {
  const backend = useBackend();
  const reveal = useReveal();

  async function add(entry: LibraryEntry, to: Destination): Promise<void> {
    const { block, curl, isNew } = entry;
    if (isTrigger(block)) return (await import('../add-trigger.ts')).addTrigger(backend, block);
    if (curl !== undefined) return (await import('./paste.ts')).pasteCommand(backend, curl, to);
    const id = await addAt(backend, additionOf(entry), to);
    if (id === undefined) return;
    if (isNew === true && entry.function !== undefined) removeOnUndo(backend, entry.function);
    const empty = getFaults(backend).find(({ card, kind }) => card === id && kind === 'empty');
    if (empty !== undefined) leadTo(empty);
    if (isNew === true) openWorkbench();
    // The focus is asked for a frame later, or the code that was open before would take it.
    await new Promise(requestAnimationFrame);
    if (isNew === true) return openWorkbench('focus');
    reveal(id);
    if (empty === undefined && !isTyping(document.activeElement)) focusNode(id);
  }

  return (entry, to, anchor) => {
    const { block } = entry;
    if (block === 'dag' || block === 'new') return interact({ kind: 'adding', anchor, to, block });
    stopInteraction();
    void whileBusy(add(entry, to));
  };
}
