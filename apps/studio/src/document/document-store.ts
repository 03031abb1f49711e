/**
 * The document that the page is editing: its undo history, its last saved revision, and the state of
 * saving.
 */
import type { DagDetail } from '@stormglass/contract';
import type { DagName } from '@stormglass/core';
import { createStore, useStore } from 'zustand';
import type { ApiProblem } from '../api/request.ts';
import type { Command } from './command.ts';
import { EMPTY_DOCUMENT, fromDagBody } from './document.ts';
import type { DagDocument } from './document.ts';
import {
  currentDocument,
  perform,
  redo,
  redoLabel,
  startHistory,
  undo,
  undoLabel,
} from './history.ts';
import type { History } from './history.ts';
import { writeStored, hasChanges } from './stored-document.ts';
import type { SavedRevision } from './stored-document.ts';
import { followNodeRenames } from './node-renames.ts';

export type DocumentPhase =
  | { readonly is: 'closed' }
  | { readonly is: 'loading' }
  | { readonly is: 'open' }
  | { readonly is: 'missing' }
  | { readonly is: 'moved'; readonly from: DagName; readonly to: DagName }
  | { readonly is: 'unreachable'; readonly problem: ApiProblem };

export interface OpenDocument {
  readonly name: DagName;
  readonly phase: DocumentPhase;
  readonly history: History;
  readonly saved: SavedRevision | undefined;
  readonly isSaving: boolean;
  /** Why the last save was refused; cleared by the next edit or save. */
  readonly saveProblem: ApiProblem | undefined;
  /** The server's version, if another client has saved since this browser last did. */
  readonly newer: DagDetail | undefined;
}

export const closedDocument: OpenDocument = {
  name: '',
  phase: { is: 'closed' },
  history: startHistory(EMPTY_DOCUMENT),
  saved: undefined,
  isSaving: false,
  saveProblem: undefined,
  newer: undefined,
};

export const documentStore = createStore<OpenDocument>(() => closedDocument);

/** The editor reloads the DAG when it next opens it. Unsaved changes stay in browser storage. */
export const closeDocument = (): void => documentStore.setState(closedDocument, true);

export const useOpenDocument = <T>(select: (open: OpenDocument) => T): T =>
  useStore(documentStore, select);

export const documentOf = (open: OpenDocument): DagDocument => currentDocument(open.history);

export const useDocument = (): DagDocument => useOpenDocument(documentOf);

export const getDocument = (): DagDocument => documentOf(documentStore.getState());

/** Whether there is something that the server does not have. */
export function hasUnsavedChanges(open: OpenDocument): boolean {
  return open.phase.is === 'open' && hasChanges(open);
}

export const undoLabelOf = (open: OpenDocument): string | undefined => undoLabel(open.history);
export const redoLabelOf = (open: OpenDocument): string | undefined => redoLabel(open.history);

/** Writes the document to browser storage. Must be called after every change. */
export function keepDocument(open: OpenDocument): void {
  if (open.phase.is === 'open') writeStored(open.name, open);
}

function change(step: (history: History) => History): void {
  const open = documentStore.getState();
  if (open.phase.is !== 'open') return;
  const history = step(open.history);
  if (history === open.history) return;
  followNodeRenames(open.name, documentOf(open), currentDocument(history));
  documentStore.setState({ history, saveProblem: undefined });
  keepDocument(documentStore.getState());
}

/** One gesture, one entry of the log. `label` reads like a command: "Move 3 nodes". */
export const performGesture = (label: string, ...commands: readonly Command[]): void =>
  change((history) => perform(history, { label, commands }));

/** Replaces the last gesture with these commands, so that both make one undo step. */
export const amendGesture = (label: string, ...commands: readonly Command[]): void =>
  change((history) => perform(undo(history), { label, commands }));

export const undoGesture = (): void => change(undo);
export const redoGesture = (): void => change(redo);

/** Resolves a conflict by discarding the local changes and undo history for the server's version. */
export function takeNewer(): void {
  const { newer } = documentStore.getState();
  if (newer === undefined) return;
  const document = fromDagBody(newer);
  followNodeRenames(documentStore.getState().name, getDocument(), document);
  const saved = { document, version: newer.version };
  documentStore.setState({ history: startHistory(document), saved, newer: undefined });
  keepDocument(documentStore.getState());
}

/** Resolves a conflict for the local version: the next save overwrites the server's. */
export function keepMine(): void {
  const { newer } = documentStore.getState();
  if (newer === undefined) return;
  const saved = { document: fromDagBody(newer), version: newer.version };
  documentStore.setState({ saved, newer: undefined });
  keepDocument(documentStore.getState());
}
