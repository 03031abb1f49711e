/** Picks up other clients' changes. Renames are applied; other changes are only flagged for the user. */
import { getFunction } from '@stormglass/client';
import { type DagName, functionsCalledBy } from '@stormglass/core';
import { navigate } from 'wouter/use-browser-location';
import { inThisSpace, withoutSpace } from '../../base/address/space-address.ts';
import { type Backend, perBackend } from '../../base/backend/backend.ts';
import { documentStore, getDocument } from '../../base/document/document-store.ts';
import { followFunctionRename } from '../../base/document/follow-function-rename.ts';
import { fetchDag } from '../../base/document/open-document.ts';
import { moveDocument } from '../../base/document/rename-document.ts';
import { renamedNames } from '../../base/document/renamed-names.ts';
import { compareWithServer } from '../../base/document/save-document.ts';
import { selectionStore } from '../../base/document/selection-store.ts';
import {
  draftedFunctions,
  functionStoreOf,
  loadFunctionList,
  portsDiffer,
} from '../../base/document/function-store.ts';
import { dagAddress } from '../../base/address/addresses.ts';
import { followInFields, followInOpenDocument } from './follow-parameters.ts';
import { hasOwnDraft } from '../../base/document/stored-document.ts';

/** The functions on the canvas, and the one that is open beside it. */
export function shownFunctions() {
  const { openFunction } = selectionStore.getState();
  const names = new Set(functionsCalledBy(getDocument()));
  return openFunction === undefined ? names : names.add(openFunction);
}

/** Replaces a DAG's name in the address, and keeps the rest. */
export function followInAddress(from: DagName, to: DagName): void {
  const pathname = withoutSpace(location.pathname);
  if (!`${pathname}/`.startsWith(`${dagAddress(from)}/`)) return;
  navigate(inThisSpace(pathname.replace(dagAddress(from), dagAddress(to))) + location.search, {
    replace: true,
  });
}

async function catchUpWithFunctions(backend: Backend): Promise<void> {
  await loadFunctionList(backend);
  const { functions, drafts, listProblem } = functionStoreOf(backend).getState();
  if (listProblem !== undefined) return;
  for (const name of new Set([...shownFunctions(), ...drafts.keys()])) {
    if (functions?.has(name) === true || drafts.get(name)?.unpublished !== undefined) continue;
    // The server resolves a former name to the renamed function.
    const found = await getFunction(backend, name);
    if (found.ok && found.value.name !== name)
      followFunctionRename(backend, name, found.value.name);
  }
}

/**
 * Makes typed arguments follow renamed parameters, whichever response brings the signature. Edges follow only
 * this tab's drafts. Subscribes once.
 */
export const followSignatures = perBackend((backend) =>
  functionStoreOf(backend).subscribe((now, before) => {
    if (!portsDiffer(now, before)) return;
    const [later, earlier] = [draftedFunctions(now), draftedFunctions(before)];
    for (const name of shownFunctions()) {
      const names = renamedNames(
        earlier?.get(name)?.parameters ?? [],
        later?.get(name)?.parameters ?? [],
      );
      const renames = { function: name, names };
      followInFields(documentStore.getState().name, getDocument(), renames);
      if (now.drafts.get(name)?.signature !== before.drafts.get(name)?.signature)
        followInOpenDocument(renames);
    }
  }),
);

export async function catchUp(backend: Backend): Promise<void> {
  await catchUpWithFunctions(backend);
  const open = documentStore.getState();
  // Somebody else's DAG of the same name only matters when this one is first published.
  if (open.saved === undefined) return;
  const found = await fetchDag(backend, open.name, open);
  if (!found.ok || documentStore.getState().saved !== open.saved) return;
  const { name } = found.value;
  if (name !== open.name && !hasOwnDraft(name)) {
    moveDocument(name);
    followInAddress(open.name, name);
  }
  compareWithServer(found.value);
}
