/**
 * A document in browser storage. The whole command log is stored, so that undo survives a reload.
 */
import { dagBody, triggerBody } from '@stormglass/contract';
import { type DagName, settingsOf } from '@stormglass/core';
import { migrateBrowserDraft } from '@stormglass/migrations';
import type { Command, Gesture } from './command.ts';
import {
  type DagDocument,
  fromDagBody,
  sameDocument,
  toDagBody,
  type TriggerChange,
  type UnfilledPort,
} from './document.ts';
import { currentDocument, restoreHistory, type UndoHistory } from './undo-history.ts';
import { draftStorage } from '../storage/draft-storage.ts';

const PREFIX = 'stormglass.document.';

export interface StoredDocument {
  readonly history: UndoHistory;
  readonly saved: SavedRevision | undefined;
}

/** The last state that this browser knows to be on the server. */
export interface SavedRevision {
  readonly document: DagDocument;
  readonly version: number;
}

export function isRecord(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

const isText = (value: unknown): value is string => typeof value === 'string';
export const isTexts = (value: unknown): value is string[] =>
  Array.isArray(value) && value.every(isText);
const isPlace = (value: unknown): boolean =>
  isRecord(value) && typeof value['x'] === 'number' && typeof value['y'] === 'number';
const isTextIfAny = (value: unknown): boolean => value === undefined || isText(value);
const isOutputIfAny = (value: unknown): boolean =>
  value === undefined ||
  (isRecord(value) && isTextIfAny(value['when']) && isTextIfAny(value['value']));
const isNode = (node: unknown): boolean => dagBody.safeParse({ nodes: [node] }).success;

const isTriggerChange = (value: unknown): value is TriggerChange =>
  isRecord(value) &&
  isText(value['name']) &&
  isTextIfAny(value['etag']) &&
  triggerBody.optional().safeParse(value['body']).success;

const isEdge = (edge: unknown): boolean =>
  isRecord(edge) &&
  isText(edge['from']) &&
  isText(edge['to']) &&
  isTextIfAny(edge['parameter']) &&
  isOutputIfAny(edge);

const areUnfilled = (ports: unknown): ports is UnfilledPort[] =>
  Array.isArray(ports) &&
  ports.every(
    (port) =>
      isRecord(port) &&
      isTexts([port['node'], port['port']]) &&
      (port['chip'] === undefined || isEdge(port['chip'])),
  );

const commandChecks: {
  readonly [T in Command['type']]: (value: Readonly<Record<string, unknown>>) => boolean;
} = {
  'add-node': ({ type: _type, place, ...node }) => isNode(node) && isPlace(place),
  configure: ({ consistency, timeoutMs, ...rest }) =>
    dagBody.safeParse({
      nodes: [],
      consistency,
      timeoutMs: timeoutMs ?? undefined,
      ...settingsOf(rest),
    }).success,
  connect: ({ edge }) => isEdge(edge),
  remove: (value) => isTexts(value['nodes']) && isTexts(value['edges']),
  'move-nodes': ({ places }) =>
    Array.isArray(places) &&
    places.every((entry) => Array.isArray(entry) && isText(entry[0]) && isPlace(entry[1])),
  'rename-node': (value) => isText(value['from']) && isText(value['to']),
  'set-intent': ({ kind, node, subject, isIntended }) =>
    isTexts([kind, node, subject]) && typeof isIntended === 'boolean',
  'set-loose': ({ node, isLoose }) => isText(node) && typeof isLoose === 'boolean',
  'set-note': (note) => typeof note['id'] === 'number' && isText(note['text']) && isPlace(note),
  'set-options': ({ id, options, wait, function: name = id }) =>
    isRecord(options) &&
    isNode({ ...options, id, ...(wait === undefined ? { function: name } : { wait }) }),
  'set-output': ({ node, before, after }) => isText(node) && [before, after].every(isOutputIfAny),
  'set-required': ({ edge, required = false }) => isText(edge) && typeof required === 'boolean',
  'set-trigger': isTriggerChange,
  'set-unfilled': ({ ports }) => areUnfilled(ports),
};

const isCommandType = (type: unknown): type is Command['type'] =>
  isText(type) && Object.hasOwn(commandChecks, type);

const isCommand = (value: unknown): value is Command =>
  isRecord(value) && isCommandType(value['type']) && commandChecks[value['type']](value);

const isGesture = (value: unknown): value is Gesture =>
  isRecord(value) &&
  isText(value['label']) &&
  Array.isArray(value['commands']) &&
  value['commands'].every(isCommand);

function parseDocument(value: unknown): DagDocument | undefined {
  const parsed = dagBody.safeParse(value);
  return parsed.success ? fromDagBody(parsed.data) : undefined;
}

/** `undefined` for anything that the studio did not write. */
export function parseStored(text: string): StoredDocument | undefined {
  let value: unknown;
  try {
    value = migrateBrowserDraft(JSON.parse(text));
  } catch {
    return undefined;
  }
  if (!isRecord(value) || value['format'] !== 2) return undefined;
  const { base: baseBody, triggers, loose, unfilled, gestures, done, saved } = value;
  const base = parseDocument(baseBody);
  if (base === undefined || !Array.isArray(gestures) || !gestures.every(isGesture))
    return undefined;
  if (typeof done !== 'number') return undefined;
  const changes = Array.isArray(triggers) && { triggers: triggers.filter(isTriggerChange) };
  const history = restoreHistory(
    {
      ...base,
      ...changes,
      ...(isTexts(loose) && { loose }),
      ...(areUnfilled(unfilled) && { unfilled }),
    },
    gestures,
    done,
  );
  if (!isRecord(saved) || typeof saved['version'] !== 'number')
    return { history, saved: undefined };
  const document = parseDocument(saved['document']);
  if (document === undefined) return { history, saved: undefined };
  return { history, saved: { document, version: saved['version'] } };
}

export function printStored({ history, saved }: StoredDocument): string {
  return JSON.stringify({
    format: 2,
    base: toDagBody(history.base),
    triggers: history.base.triggers,
    loose: history.base.loose,
    unfilled: history.base.unfilled,
    gestures: history.gestures,
    done: history.done,
    ...(saved === undefined
      ? {}
      : { saved: { version: saved.version, document: toDagBody(saved.document) } }),
  });
}

export const hasChanges = ({ history, saved }: StoredDocument): boolean =>
  saved === undefined ||
  (currentDocument(history).triggers?.length ?? 0) > 0 ||
  !sameDocument(currentDocument(history), saved.document);

export const readStored = (name: DagName): StoredDocument | undefined =>
  parseStored(draftStorage.peek(PREFIX + name) ?? '');

/** Reads a document and makes this tab's own copy of it, for editing. */
export const openStored = (name: DagName): StoredDocument | undefined =>
  parseStored(draftStorage.open(PREFIX + name) ?? '');

export function writeStored(name: DagName, stored: StoredDocument): void {
  if (hasChanges(stored)) draftStorage.writeUnsaved(PREFIX + name, printStored(stored));
  else draftStorage.write(PREFIX + name, printStored(stored));
}

export function removeStored(name: DagName): void {
  // Adopt the draft first: it may belong to a closed tab, whose backup must be removed too.
  draftStorage.open(PREFIX + name);
  draftStorage.remove(PREFIX + name);
}

/** The names of the documents in browser storage. */
export const storedNames = (): readonly DagName[] => draftStorage.names(PREFIX);

/** Whether writing under this name would replace unsaved work of this tab. */
export const hasOwnDraft = (name: DagName): boolean => draftStorage.isEdited(PREFIX + name);
