/**
 * Applies a function's rename to this tab's state: its draft, the stored documents and their undo
 * histories.
 */
import type { FunctionName } from '@stormglass/core';
import type { Backend } from '../backend/backend.ts';
import { forgetFunction, functionStoreOf, setDraft } from './function-store.ts';
import { documentStore } from './document-store.ts';
import type { DagDocument } from './document.ts';
import { rewriteHistory } from './undo-history.ts';
import { selectFunction, selectionStore } from './selection-store.ts';
import {
  openStored,
  printStored,
  readStored,
  type StoredDocument,
  storedNames,
  writeStored,
} from './stored-document.ts';

export function followFunctionRename(backend: Backend, from: FunctionName, to: FunctionName): void {
  const renamed = <T extends { readonly function: FunctionName }>(node: T): T =>
    node.function === from ? { ...node, function: to } : node;
  const inDocument = (document: DagDocument) => ({
    ...document,
    nodes: document.nodes.map(renamed),
  });
  const inStored = ({ history, saved }: StoredDocument): StoredDocument => ({
    history: rewriteHistory(history, inDocument(history.base), (command) =>
      command.type === 'add-node' ? renamed(command) : command,
    ),
    saved: saved && { ...saved, document: inDocument(saved.document) },
  });
  for (const name of storedNames()) {
    const stored = readStored(name);
    if (stored === undefined || printStored(inStored(stored)) === printStored(stored)) continue;
    writeStored(name, inStored(openStored(name) ?? stored));
  }
  documentStore.setState(inStored);

  const { drafts } = functionStoreOf(backend).getState();
  if (!drafts.has(to)) {
    setDraft(backend, to, drafts.get(from));
    forgetFunction(backend, from);
  }
  if (selectionStore.getState().openFunction === from) selectFunction(to);
}
