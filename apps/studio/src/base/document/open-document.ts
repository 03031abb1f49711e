/**
 * Opens a DAG by reconciling the server's version with the local draft, losing neither.
 */
import { type ApiResult, getDag, listDags } from '@stormglass/client';
import type { DagBody, DagDetail, Problem } from '@stormglass/contract';
import { type DagName, type NodeId, type NodePlace } from '@stormglass/core';
import type { Backend } from '../backend/backend.ts';
import {
  type DagDocument,
  EMPTY_DOCUMENT,
  fromDagBody,
  lacksPlaces,
  sameDocument,
} from './document.ts';
import {
  closedDocument,
  documentStore,
  type OpenDocument,
  persistDocument,
} from './document-store.ts';
import { currentDocument, startHistory } from './undo-history.ts';
import {
  hasChanges,
  hasOwnDraft,
  openStored,
  readStored,
  removeStored,
  type SavedRevision,
  type StoredDocument,
  writeStored,
} from './stored-document.ts';
import { clearSelection } from './selection-store.ts';
import { changeForm, copyForm, EMPTY_FORM } from './run-form-store.ts';
import { followNodeRenames } from './node-renames.ts';

/** Finds places for a document that came without them. */
export type PlaceNodes = (
  backend: Backend,
  document: DagDocument,
) => Promise<ReadonlyMap<NodeId, NodePlace>>;

/** Whether this browser has changes to the DAG that are not saved. */
export function hasDraft(name: DagName): boolean {
  const stored = readStored(name);
  return stored !== undefined && hasChanges(stored);
}

/** Moves the local state of a DAG that was renamed elsewhere, unless that would overwrite a draft. */
function followRename(from: DagName, to: DagName): Partial<OpenDocument> {
  const stored = readStored(from);
  if (stored !== undefined && !hasOwnDraft(to)) {
    writeStored(to, stored);
    removeStored(from);
    copyForm(from, to);
  }
  return { phase: { status: 'moved', from, to } };
}

/**
 * Compares by content, because version numbers restart on another cluster and rise when a function is
 * renamed.
 */
export function isRevisionOf(saved: SavedRevision, detail: DagDetail): boolean {
  const there = fromDagBody(detail);
  const places = lacksPlaces(detail) ? saved.document.places : there.places;
  return sameDocument({ ...there, places }, saved.document);
}

export async function placedDocument(
  backend: Backend,
  body: DagBody,
  placeNodes: PlaceNodes,
): Promise<DagDocument> {
  const plain = fromDagBody(body);
  return lacksPlaces(body) ? { ...plain, places: await placeNodes(backend, plain) } : plain;
}

async function fromServer(
  backend: Backend,
  detail: DagDetail,
  placeNodes: PlaceNodes,
): Promise<Partial<OpenDocument>> {
  const document = await placedDocument(backend, detail, placeNodes);
  return { history: startHistory(document), saved: { document, version: detail.version } };
}

/** Looks a DAG up in the list, so that a name that is expected to be free logs no 404 in the console. */
export async function findDag(
  backend: Backend,
  name: DagName,
): Promise<ApiResult<DagDetail | undefined>> {
  const response = await listDags(backend);
  return response.ok
    ? { ok: true, value: response.value.find((dag) => dag.name === name) }
    : response;
}

const dagNotFound = (name: DagName): Problem => ({
  type: 'dag-not-found',
  title: 'There is no such DAG',
  status: 404,
  detail: `There is no DAG called ${name}.`,
});

/** Fetches a DAG. One that was never saved is looked up in the list, to avoid a 404 in the console. */
export async function fetchDag(
  backend: Backend,
  name: DagName,
  stored: StoredDocument | undefined,
): Promise<ApiResult<DagDetail>> {
  if (stored === undefined || stored.saved !== undefined) return getDag(backend, name);
  const found = await findDag(backend, name);
  if (!found.ok) return found;
  const { value } = found;
  return value === undefined ? { ok: false, problem: dagNotFound(name) } : { ok: true, value };
}

async function combine(
  backend: Backend,
  response: ApiResult<DagDetail>,
  stored: StoredDocument | undefined,
  placeNodes: PlaceNodes,
): Promise<Partial<OpenDocument>> {
  const open = { phase: { status: 'open' } } as const;
  if (response.ok) {
    const detail = response.value;
    if (stored?.saved !== undefined && isRevisionOf(stored.saved, detail)) {
      return { ...open, ...stored, saved: { ...stored.saved, version: detail.version } };
    }
    if (stored !== undefined && hasChanges(stored)) return { ...open, ...stored, newer: detail };
    if (stored !== undefined)
      followNodeRenames(detail.name, currentDocument(stored.history), detail);
    return { ...open, ...(await fromServer(backend, detail, placeNodes)) };
  }
  if (stored !== undefined) {
    const isGone = response.problem.status === 404;
    return { ...open, history: stored.history, saved: isGone ? undefined : stored.saved };
  }
  if (response.problem.status === 404) return { phase: { status: 'missing' } };
  return { phase: { status: 'unreachable', problem: response.problem } };
}

export async function openDocument(
  backend: Backend,
  name: DagName,
  placeNodes: PlaceNodes,
): Promise<void> {
  clearSelection();
  documentStore.setState({ ...closedDocument, name, phase: { status: 'loading' } }, true);
  const stored = openStored(name);
  const response = await fetchDag(backend, name, stored);
  const next =
    response.ok && response.value.name !== name
      ? followRename(name, response.value.name)
      : await combine(backend, response, stored, placeNodes);
  // The user may have navigated away during the request.
  const current = documentStore.getState();
  if (current.name !== name || current.phase.status !== 'loading') return;
  documentStore.setState(next);
  persistDocument(documentStore.getState());
}

/** Creates a local document, in place of all that this browser has under its name. */
export function createDocument(name: DagName, document = EMPTY_DOCUMENT): DagName {
  writeStored(name, { history: startHistory(document), saved: undefined });
  changeForm(name, EMPTY_FORM);
  return name;
}
