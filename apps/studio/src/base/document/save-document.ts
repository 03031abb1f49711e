/**
 * Compares the open document with the server's, so that publishing overwrites nothing unseen.
 */
import type { DagDetail } from '@stormglass/contract';
import { fromDagBody, sameDocument } from './document.ts';
import { documentStore, getDocument, persistDocument } from './document-store.ts';
import { isRevisionOf } from './open-document.ts';

/** Sets `newer` if the server's DAG differs from both the last saved revision and the current document. */
export function compareWithServer(current: DagDetail): void {
  const { saved } = documentStore.getState();
  const isShown = sameDocument(fromDagBody(current), getDocument());
  const document = isShown
    ? getDocument()
    : saved !== undefined && isRevisionOf(saved, current)
      ? saved.document
      : undefined;
  if (document === undefined) documentStore.setState({ newer: current });
  else documentStore.setState({ newer: undefined, saved: { document, version: current.version } });
  persistDocument(documentStore.getState());
}
