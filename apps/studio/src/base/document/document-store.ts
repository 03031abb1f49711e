/**
 * The document that the page is editing: its undo history, its last saved revision, and the state of
 * saving.
 */
import type { DagDetail, Problem } from '@stormglass/contract';
import type { ConsistencyLevel, DagName } from '@stormglass/core';
import { createStore, useStore } from 'zustand';
import type { Command } from './command.ts';
import { type DagDocument, EMPTY_DOCUMENT, fromDagBody, levelOf } from './document.ts';
import {
  currentDocument,
  type LayoutFollower,
  perform,
  redo,
  redoLabel,
  startHistory,
  undo,
  type UndoHistory,
  undoLabel,
} from './undo-history.ts';
import { hasChanges, type SavedRevision, writeStored } from './stored-document.ts';
import { followNodeRenames } from './node-renames.ts';

export type DocumentPhase =
  | { readonly status: 'closed' }
  | { readonly status: 'loading' }
  | { readonly status: 'open' }
  | { readonly status: 'missing' }
  | { readonly status: 'moved'; readonly from: DagName; readonly to: DagName }
  | { readonly status: 'unreachable'; readonly problem: Problem };

export interface OpenDocument {
  readonly name: DagName;
  readonly phase: DocumentPhase;
  readonly history: UndoHistory;
  readonly saved: SavedRevision | undefined;
  readonly isSaving: boolean;
  /** Why the draft was refused; cleared by the next edit, run or publishing. */
  readonly saveProblem: Problem | undefined;
  /** The server's version, if another client has saved since this browser last did. */
  readonly newer: DagDetail | undefined;
}

export const closedDocument: OpenDocument = {
  name: '',
  phase: { status: 'closed' },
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
  return open.phase.status === 'open' && hasChanges(open);
}

export const undoLabelOf = (open: OpenDocument): string | undefined => undoLabel(open.history);
export const redoLabelOf = (open: OpenDocument): string | undefined => redoLabel(open.history);

/** Writes the document to browser storage. Must be called after every change. */
export function persistDocument(open: OpenDocument): void {
  if (open.phase.status === 'open') writeStored(open.name, open);
}

function change(step: (history: UndoHistory) => UndoHistory): void {
  const open = documentStore.getState();
  if (open.phase.status !== 'open') return;
  const history = step(open.history);
  if (history === open.history) return;
  followNodeRenames(open.name, documentOf(open), currentDocument(history));
  documentStore.setState({ history, saveProblem: undefined });
  persistDocument(documentStore.getState());
}

let layOut: LayoutFollower | undefined;

/** Sets what lays the cards out after each edit. The canvas does so while it is open. */
export function setLayoutFollower(follower: LayoutFollower | undefined): void {
  layOut = follower;
}

/** One gesture, one entry of the log. `label` reads like a command: "Move 3 nodes". */
export const performGesture = (label: string, ...commands: readonly Command[]): void =>
  change((history) => perform(history, { label, commands }, layOut));

/** Replaces the last gesture with these commands, so that both make one undo step. */
export const amendGesture = (label: string, ...commands: readonly Command[]): void =>
  change((history) => perform(undo(history), { label, commands }, layOut));

export function setLevel(consistency: ConsistencyLevel): void {
  if (consistency !== levelOf(getDocument()))
    performGesture('Change the level', { type: 'configure', consistency });
}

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
  persistDocument(documentStore.getState());
}

/** Goes back to the published DAG, and forgets the undo history. */
export function discardChanges(): void {
  takeNewer();
  const { name, saved } = documentStore.getState();
  if (saved === undefined) return;
  followNodeRenames(name, getDocument(), saved.document);
  documentStore.setState({ history: startHistory(saved.document), saveProblem: undefined });
  persistDocument(documentStore.getState());
}

/** Resolves a conflict for the local version: the next save overwrites the server's. */
export function keepMine(): void {
  const { newer } = documentStore.getState();
  if (newer === undefined) return;
  const saved = { document: fromDagBody(newer), version: newer.version };
  documentStore.setState({ saved, newer: undefined });
  persistDocument(documentStore.getState());
}
