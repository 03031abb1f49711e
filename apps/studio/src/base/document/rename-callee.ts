/**
 * Makes the nodes of this browser's documents and undo histories follow a renamed function or DAG.
 */
import { calleeKindOf, calleeOf, type DagNode, withCallee } from '@stormglass/core';
import { documentStore } from './document-store.ts';
import type { DagDocument } from './document.ts';
import {
  openStored,
  printStored,
  readStored,
  type StoredDocument,
  storedNames,
  writeStored,
} from './stored-document.ts';
import { rewriteHistory } from './undo-history.ts';

export function renameCallee(kind: 'function' | 'dag', from: string, to: string): void {
  const renamed = (node: DagNode): DagNode =>
    calleeKindOf(node) === kind && calleeOf(node) === from ? withCallee(node, to) : node;
  const inDocument = (document: DagDocument) => ({
    ...document,
    nodes: document.nodes.map(renamed),
  });
  const inStored = ({ history, saved }: StoredDocument): StoredDocument => ({
    history: rewriteHistory(history, inDocument(history.base), (command) =>
      command.type === 'add-node'
        ? { ...renamed(command), type: command.type, place: command.place }
        : command,
    ),
    saved: saved && { ...saved, document: inDocument(saved.document) },
  });
  for (const name of storedNames()) {
    const stored = readStored(name);
    if (stored === undefined || printStored(inStored(stored)) === printStored(stored)) continue;
    writeStored(name, inStored(openStored(name) ?? stored));
  }
  documentStore.setState(inStored);
}
