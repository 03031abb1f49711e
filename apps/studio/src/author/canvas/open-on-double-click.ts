/** A double click on a node opens its workbench or sub-DAG, unless it hits the title, a port or a control. */
import { getDocument } from '../../base/document/document-store.ts';
import { openWorkbench } from '../../base/document/workbench-store.ts';
import { openSubDag } from './sub-dag-navigation.ts';

const HAS_OWN_MEANING = '[data-title], .react-flow__handle, button, input, a';

export function openOnDoubleClick(
  { target }: { readonly target: EventTarget },
  { id }: { readonly id: string },
): void {
  if (!(target instanceof Element) || target.closest(HAS_OWN_MEANING) !== null) return;
  const dag = getDocument().nodes.find((node) => node.id === id)?.dag;
  if (dag === undefined) openWorkbench('focus');
  else openSubDag({ dag });
}
