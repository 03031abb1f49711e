/** Picks up other clients' changes. Renames are applied; other changes are only flagged for the user. */
import type { DagName } from '@stormglass/core';
import { navigate } from 'wouter/use-browser-location';
import { getFunction } from '../api/functions.ts';
import { documentStore, getDocument } from '../document/document-store.ts';
import { followFunctionRename } from '../document/follow-function-rename.ts';
import { askFor } from '../document/open-document.ts';
import { moveDocument } from '../document/rename-document.ts';
import { renamedNames } from '../document/renamed-names.ts';
import { compareWithServer } from '../document/save-document.ts';
import { selectionStore } from '../document/selection-store.ts';
import { functionStore, loadFunctionList } from '../library/function-store.ts';
import { dagAddress } from '../run/run-address.ts';
import { followInFields } from './follow-parameters.ts';
import { hasOwnDraft } from '../document/stored-document.ts';

/** The functions on the canvas, and the one that is open beside it. */
export function shownFunctions() {
  const { openFunction } = selectionStore.getState();
  const names = new Set(getDocument().nodes.map((node) => node.function));
  return openFunction === undefined ? names : names.add(openFunction);
}

/** Replaces a DAG's name in the address, and keeps the rest. */
export function followInAddress(from: DagName, to: DagName): void {
  const { pathname, search } = location;
  if (!`${pathname}/`.startsWith(`${dagAddress(from)}/`)) return;
  navigate(pathname.replace(dagAddress(from), dagAddress(to)) + search, { replace: true });
}

async function catchUpWithFunctions(): Promise<void> {
  await loadFunctionList();
  const { functions, drafts, listProblem } = functionStore.getState();
  if (listProblem !== undefined) return;
  for (const name of new Set([...shownFunctions(), ...drafts.keys()])) {
    if (functions?.has(name) === true) continue;
    // The server resolves a former name to the renamed function.
    const found = await getFunction(name);
    if (found.ok && found.value.name !== name) followFunctionRename(name, found.value.name);
  }
}

// Makes typed arguments follow renamed parameters, whichever response brings the signature. Subscribes
// once.
functionStore.subscribe(({ functions }, before) => {
  if (functions === before.functions) return;
  for (const name of shownFunctions()) {
    const names = renamedNames(
      before.functions?.get(name)?.parameters ?? [],
      functions?.get(name)?.parameters ?? [],
    );
    followInFields(documentStore.getState().name, getDocument(), { function: name, names });
  }
});

export async function catchUp(): Promise<void> {
  await catchUpWithFunctions();
  const asked = documentStore.getState();
  // Somebody else's DAG of the same name only matters when this one is first saved.
  if (asked.saved === undefined) return;
  const found = await askFor(asked.name, asked);
  if (!found.ok || documentStore.getState().saved !== asked.saved) return;
  const { name } = found.value;
  if (name !== asked.name && !hasOwnDraft(name)) {
    moveDocument(name);
    followInAddress(asked.name, name);
  }
  compareWithServer(found.value);
}
