/** A double click on a node opens its workbench, unless it hits the title, a port or a control. */
import { openWorkbench } from '../../base/document/workbench-store.ts';

const HAS_OWN_MEANING = '[data-title], .react-flow__handle, button, input, a';

export function openOnDoubleClick({ target }: { readonly target: EventTarget }): void {
  if (target instanceof Element && target.closest(HAS_OWN_MEANING) === null) openWorkbench('focus');
}
