/**
 * Renames the open DAG locally and, if it was ever saved, on the server. A taken name is refused.
 */
import { getDag, ifUnchanged, isConflict, renameDag } from '@stormglass/client';
import { type DagName, NAME_PATTERN } from '@stormglass/core';
import type { Backend } from '../backend/backend.ts';
import { documentStore, persistDocument } from './document-store.ts';
import { lessonOf, setLessonOf } from './lesson-origin.ts';
import { findDag } from './open-document.ts';
import { renameCallee } from './rename-callee.ts';
import { readStored, removeStored } from './stored-document.ts';
import { copyForm } from './run-form-store.ts';

/** Resolves to an error message, or to `undefined` on success. */
export async function renameDocument(backend: Backend, name: DagName): Promise<string | undefined> {
  const { name: before, saved } = documentStore.getState();
  if (name === before) return undefined;
  if (!NAME_PATTERN.test(name)) return 'Letters, digits, - and _; a letter or _ first; 64 at most.';
  const existing = await findDag(backend, name);
  if (!existing.ok) return existing.problem.detail;
  if (existing.value !== undefined || readStored(name) !== undefined) {
    return `There is already a DAG called ${name}.`;
  }
  if (saved !== undefined) {
    const current = await getDag(backend, before);
    const renamed = current.ok
      ? await renameDag(backend, current.value.name, name, ifUnchanged(current.value))
      : current;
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
  setLessonOf(name, lessonOf(before));
  setLessonOf(before, undefined);
  documentStore.setState({ name });
  removeStored(before);
  renameCallee('dag', before, name);
  persistDocument(documentStore.getState());
}
