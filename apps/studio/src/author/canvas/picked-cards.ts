/** The selected cards after a click or a drag of the selection's box. Pure. */
import { START } from '../../base/blocks/drawing.ts';
import type { Scene } from './scene.ts';

export function pickedCards(
  { byId }: Scene,
  before: ReadonlySet<string>,
  picked: readonly { readonly id: string; readonly selected: boolean }[],
): ReadonlySet<string> {
  // An undo leaves the cards that it has taken away in the selection, for a redo.
  const next = new Set([...before].filter((id) => byId.has(id)));
  for (const { id, selected } of picked) {
    if (selected) next.add(id);
    else next.delete(id);
  }
  // Among others, a box stands for what it holds, and the start for nothing.
  const outer = [...next].filter((id) => id !== START && byId.get(id)?.box === undefined);
  return next.size > 1 && outer.length > 0 ? new Set(outer) : next;
}
