/**
 * Opens a DAG by reconciling the server's version with the local draft, losing neither.
 */
import type { DagBody, DagDetail } from '@stormglass/contract';
import type { DagName, NodeId, NodePlace } from '@stormglass/core';
import { findDag, getDag } from '../api/dags.ts';
import type { Answer, ApiProblem } from '../api/request.ts';
import { fromDagBody, lacksPlaces, sameDocument } from './document.ts';
import type { DagDocument } from './document.ts';
import { closedDocument, documentStore, keepDocument } from './document-store.ts';
import type { OpenDocument } from './document-store.ts';
import { currentDocument, startHistory } from './history.ts';
import {
  readStored,
  removeStored,
  storedNames,
  writeStored,
  hasChanges,
  openStored,
  hasOwnDraft,
} from './stored-document.ts';
import type { SavedRevision, StoredDocument } from './stored-document.ts';
import { clearSelection } from './selection-store.ts';
import { copyForm } from '../run/run-form-store.ts';
import { followNodeRenames } from './node-renames.ts';

/** Finds places for a document that came without them. */
export type PlaceNodes = (document: DagDocument) => Promise<ReadonlyMap<NodeId, NodePlace>>;

/** Whether this browser has changes to the DAG that are not saved. */
export function hasDraft(name: DagName): boolean {
  const kept = readStored(name);
  return kept !== undefined && hasChanges(kept);
}

/** Moves the local state of a DAG that was renamed elsewhere, unless that would overwrite a draft. */
function followRename(from: DagName, to: DagName): Partial<OpenDocument> {
  const kept = readStored(from);
  if (kept !== undefined && !hasOwnDraft(to)) {
    writeStored(to, kept);
    removeStored(from);
    copyForm(from, to);
  }
  return { phase: { is: 'moved', from, to } };
}

/**
 * Compares by content, because version numbers restart on another cluster and rise when a function is
 * renamed.
 */
export function isOf(saved: SavedRevision, detail: DagDetail): boolean {
  const there = fromDagBody(detail);
  const places = lacksPlaces(detail) ? saved.document.places : there.places;
  return sameDocument({ ...there, places }, saved.document);
}

export async function placedDocument(body: DagBody, placeNodes: PlaceNodes): Promise<DagDocument> {
  const plain = fromDagBody(body);
  return lacksPlaces(body) ? { ...plain, places: await placeNodes(plain) } : plain;
}

async function fromServer(
  detail: DagDetail,
  placeNodes: PlaceNodes,
): Promise<Partial<OpenDocument>> {
  const document = await placedDocument(detail, placeNodes);
  return { history: startHistory(document), saved: { document, version: detail.version } };
}

const nobodyHas = (name: DagName): ApiProblem => ({
  type: 'dag-not-found',
  title: 'There is no such DAG',
  status: 404,
  detail: `There is no DAG called ${name}.`,
});

/** Fetches a DAG. One that was never saved is looked up in the list, to avoid a 404 in the console. */
export async function askFor(
  name: DagName,
  kept: StoredDocument | undefined,
): Promise<Answer<DagDetail>> {
  if (kept === undefined || kept.saved !== undefined) return getDag(name);
  const found = await findDag(name);
  if (!found.ok) return found;
  const { value } = found;
  return value === undefined ? { ok: false, problem: nobodyHas(name) } : { ok: true, value };
}

async function combine(
  answer: Answer<DagDetail>,
  kept: StoredDocument | undefined,
  placeNodes: PlaceNodes,
): Promise<Partial<OpenDocument>> {
  const open = { phase: { is: 'open' } } as const;
  if (answer.ok) {
    const detail = answer.value;
    if (kept?.saved !== undefined && isOf(kept.saved, detail)) {
      return { ...open, ...kept, saved: { ...kept.saved, version: detail.version } };
    }
    if (kept !== undefined && hasChanges(kept)) return { ...open, ...kept, newer: detail };
    if (kept !== undefined) followNodeRenames(detail.name, currentDocument(kept.history), detail);
    return { ...open, ...(await fromServer(detail, placeNodes)) };
  }
  if (kept !== undefined) {
    const isGone = answer.problem.status === 404;
    return { ...open, history: kept.history, saved: isGone ? undefined : kept.saved };
  }
  if (answer.problem.status === 404) return { phase: { is: 'missing' } };
  return { phase: { is: 'unreachable', problem: answer.problem } };
}

export async function openDocument(name: DagName, placeNodes: PlaceNodes): Promise<void> {
  clearSelection();
  documentStore.setState({ ...closedDocument, name, phase: { is: 'loading' } }, true);
  const kept = openStored(name);
  const answer = await askFor(name, kept);
  const next =
    answer.ok && answer.value.name !== name
      ? followRename(name, answer.value.name)
      : await combine(answer, kept, placeNodes);
  // The user may have navigated away during the request.
  const current = documentStore.getState();
  if (current.name !== name || current.phase.is !== 'loading') return;
  documentStore.setState(next);
  keepDocument(documentStore.getState());
}

/** Creates an empty local document under an unused name, and returns that name. */
export function createDocument(taken: ReadonlySet<DagName>, wanted = 'untitled'): DagName {
  const names = new Set([...taken, ...storedNames()]);
  let name = wanted;
  for (let count = 2; names.has(name); count++) name = `${wanted}-${count}`;
  writeStored(name, { history: closedDocument.history, saved: undefined });
  return name;
}
