/**
 * Renames the open DAG locally and, if it was ever saved, on the server. A taken name is refused.
 */
import { NAME_PATTERN } from '@stormglass/core';
import type { DagName } from '@stormglass/core';
import { findDag, renameDag, getDag } from '../api/dags.ts';
import { documentStore, keepDocument } from './document-store.ts';
import { readStored, removeStored } from './stored-document.ts';
import { isConflict } from '../api/precondition.ts';
import { copyForm } from '../run/run-form-store.ts';

/** Resolves to an error message, or to `undefined` on success. */
export async function renameDocument(name: DagName): Promise<string | undefined> {
  const { name: before, saved } = documentStore.getState();
  if (name === before) return undefined;
  if (!NAME_PATTERN.test(name)) return 'Letters, digits, - and _; a letter or _ first; 64 at most.';
  const existing = await findDag(name);
  if (!existing.ok) return existing.problem.detail;
  if (existing.value !== undefined || readStored(name) !== undefined) {
    return `There is already a DAG called ${name}.`;
  }
  if (saved !== undefined) {
    const current = await getDag(before);
    const renamed = current.ok ? await renameDag(current.value.name, name, current.value) : current;
    if (isConflict(renamed)) return `Somebody else has just changed ${before}. Try again.`;
    if (!renamed.ok) return renamed.problem.detail;
  }
  if (documentStore.getState().name === before) moveDocument(name);
  return undefined;
}

/** Gives the open document, its draft and its typed arguments another name. */
export function moveDocument(name: DagName): void {
  const before = documentStore.getState().name;
  copyForm(before, name);
  documentStore.setState({ name });
  removeStored(before);
  keepDocument(documentStore.getState());
}
