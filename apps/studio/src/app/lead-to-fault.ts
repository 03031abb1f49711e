/** *Run* and *Publish…* go ahead only if nothing is amber or grey. Otherwise they lead there. */
import { focusNode } from '../author/canvas/focus-node.ts';
import { showNote } from '../author/canvas/interaction-store.ts';
import { settleNames } from '../author/edits/actions.ts';
import { getFaults } from '../author/drawing/use-faults.ts';
import type { Backend } from '../base/backend/backend.ts';
import { openPanel } from '../base/document/panel-store.ts';
import { selectNode } from '../base/document/selection-store.ts';

export function leadToFault(backend: Backend): boolean {
  // The draft does not have what such a field shows.
  const invalid = document.querySelector<HTMLElement>(
    '[data-testid="panel"] :is(input, textarea)[aria-invalid="true"]:not([data-of-run="true"] *)',
  );
  if (invalid !== null) {
    invalid.focus();
    showNote('Correct this field first.');
    return true;
  }
  settleNames(backend, { all: true });
  const [fault] = getFaults(backend);
  if (fault === undefined) return false;
  const { card, row, kind, headline } = fault;
  // Only the canvas fixes these.
  if (row === undefined || kind === 'outcome') {
    selectNode(card);
    focusNode(card);
  } else openPanel(card, row);
  showNote(headline.join(' ').replaceAll('`', ''));
  return true;
}
