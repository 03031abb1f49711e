/** *Run* and *Publish…* go ahead only if nothing is amber or grey. Otherwise they lead there. */
import { showNote } from '../author/canvas/interaction-store.ts';
import { settleNames } from '../author/drawing/actions.ts';
import { faultsOf } from '../author/drawing/faults.ts';
import { getSketch } from '../author/drawing/use-drawing.ts';
import type { Backend } from '../base/backend/backend.ts';
import { openPanel } from '../base/document/panel-store.ts';

export function leadToFault(backend: Backend): boolean {
  // The draft does not have what such a field shows.
  const invalid = document.querySelector<HTMLElement>(
    '[data-testid="panel"] :is(input, textarea)[aria-invalid="true"]',
  );
  if (invalid !== null) {
    invalid.focus();
    showNote('Correct this field first.');
    return true;
  }
  settleNames(backend, { all: true });
  const [fault] = faultsOf(getSketch(backend));
  if (fault === undefined) return false;
  openPanel(fault.card, fault.row);
  showNote(fault.text);
  return true;
}
