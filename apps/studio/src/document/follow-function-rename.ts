/** A renamed function in the documents that this browser keeps, in unsaved changes and undo too. */
import type { FunctionName } from '@stormglass/core';
import type { DagDocument } from './document.ts';
import { restoreHistory } from './history.ts';
import { readStored, storedNames, writeStored } from './stored-document.ts';

export function followFunctionRename(from: FunctionName, to: FunctionName): void {
  const renamed = <T extends { readonly function: FunctionName }>(node: T): T =>
    node.function === from ? { ...node, function: to } : node;
  const inDocument = (document: DagDocument) => ({
    ...document,
    nodes: document.nodes.map(renamed),
  });
  for (const name of storedNames()) {
    const stored = readStored(name);
    if (stored === undefined) continue;
    const { history, saved } = stored;
    const gestures = history.gestures.map(({ label, commands }) => ({
      label,
      commands: commands.map((command) =>
        command.type === 'add-node' ? renamed(command) : command,
      ),
    }));
    writeStored(name, {
      history: restoreHistory(inDocument(history.base), gestures, history.done),
      saved: saved && { ...saved, document: inDocument(saved.document) },
    });
  }
}
