/**
 * Giving a DAG another name: here and, when the server has it, there. A name that is taken is refused.
 */
import { NAME_PATTERN } from '@stormglass/core';
import type { DagName } from '@stormglass/core';
import { findDag, renameDag } from '../api/dags.ts';
import { documentStore, keepDocument } from './document-store.ts';
import { readStored, removeStored } from './stored-document.ts';

/** Answers with what is wrong, or `undefined` when the document has its new name. */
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
    const renamed = await renameDag(before, name);
    if (!renamed.ok) return renamed.problem.detail;
  }
  documentStore.setState({ name });
  removeStored(before);
  keepDocument(documentStore.getState());
  return undefined;
}
