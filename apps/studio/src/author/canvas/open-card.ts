/** Opens a card: a function's code, a sub-DAG, or else its panel. */
import type { Backend } from '../../base/backend/backend.ts';
import { openPanel } from '../../base/document/panel-store.ts';
import { selectNode } from '../../base/document/selection-store.ts';
import { openWorkbench } from '../../base/document/workbench-store.ts';
import { getSketch } from '../drawing/use-drawing.ts';
import { openSubDag } from './sub-dag-navigation.ts';

export function openCard(backend: Backend, id: string): void {
  const card = getSketch(backend).card(id);
  if (card?.kind === 'dag' && card.node.dag !== undefined) openSubDag(card.node);
  else if (card?.kind === 'function') {
    selectNode(id);
    openWorkbench('focus');
  } else openPanel(id);
}

const HAS_OWN_MEANING = '[data-name], [data-output], button, input, a';

export function openOnDoubleClick(
  backend: Backend,
  { target }: { readonly target: EventTarget },
  id: string,
): void {
  if (target instanceof Element && target.closest(HAS_OWN_MEANING) === null) openCard(backend, id);
}
