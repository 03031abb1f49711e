/**
 * The run form of each DAG, stored across reloads. It follows renames, but is not saved with the DAG.
 */
import type { ConsistencyLevel, DagName, NodeId } from '@stormglass/core';
import { createStore } from 'zustand/vanilla';
import { isConsistencyLevel } from '../text/levels.ts';
import { draftStorage, type DraftStorage } from '../storage/draft-storage.ts';

export interface RunForm {
  /** Field id → what was typed. */
  readonly texts: ReadonlyMap<string, string>;
  /** `undefined` selects the DAG's default level. */
  readonly level: ConsistencyLevel | undefined;
  readonly continuesSession: boolean;
  readonly traces: boolean;
}

const EMPTY_FORM: RunForm = {
  texts: new Map(),
  level: undefined,
  continuesSession: false,
  traces: true,
};

export const fieldId = (node: NodeId, parameter: string): string => `${node}-${parameter}`;

/** A node's name may have hyphens, a parameter's has none. */
function splitFieldId(id: string): readonly [node: NodeId, parameter: string] {
  const hyphen = id.lastIndexOf('-');
  return [id.slice(0, hyphen), id.slice(hyphen + 1)];
}

const STORAGE_PREFIX = 'stormglass.run-form.';

/** One form per DAG. */
export const runFormStore = createStore<ReadonlyMap<DagName, RunForm>>(() => new Map());

export function formOf(dag: DagName): RunForm {
  return runFormStore.getState().get(dag) ?? EMPTY_FORM;
}

/** Loads a DAG's form from browser storage, unless it is already loaded. */
export function openForm(dag: DagName): void {
  if (runFormStore.getState().has(dag)) return;
  put(dag, readStoredForm(dag));
}

export function changeForm(dag: DagName, change: Partial<RunForm>): void {
  const form = { ...formOf(dag), ...change };
  put(dag, form);
  storeForm(draftStorage, dag, form);
}

export function storeForm(storage: DraftStorage, dag: DagName, form: RunForm): void {
  storage.write(STORAGE_PREFIX + dag, JSON.stringify({ ...form, texts: [...form.texts] }));
}

export function copyForm(from: DagName, to: DagName): void {
  openForm(from);
  changeForm(to, formOf(from));
}

/** Moves what was typed to the fields that `rename` names. */
export function renameFields(
  dag: DagName,
  rename: (node: NodeId, parameter: string) => string,
): void {
  openForm(dag);
  const before = formOf(dag).texts;
  const moves = [...before]
    .map(([from, text]) => ({ from, to: rename(...splitFieldId(from)), text }))
    .filter(({ from, to }) => from !== to);
  if (moves.length === 0) return;
  const texts = new Map(before);
  for (const { from } of moves) texts.delete(from);
  for (const { to, text } of moves) texts.set(to, text);
  changeForm(dag, { texts });
}

function put(dag: DagName, form: RunForm): void {
  runFormStore.setState(new Map(runFormStore.getState()).set(dag, form), true);
}

function readStoredForm(dag: DagName): RunForm {
  try {
    return parseForm(JSON.parse(draftStorage.open(STORAGE_PREFIX + dag) ?? ''));
  } catch {
    return EMPTY_FORM;
  }
}

/** Lenient, because an older release may have stored the form: invalid fields get their defaults. */
function parseForm(stored: unknown): RunForm {
  if (typeof stored !== 'object' || stored === null) return EMPTY_FORM;
  const texts = 'texts' in stored && Array.isArray(stored.texts) ? stored.texts : [];
  const level = 'level' in stored ? stored.level : undefined;
  return {
    texts: new Map(texts.filter(isTextEntry)),
    level: isConsistencyLevel(level) ? level : undefined,
    continuesSession: 'continuesSession' in stored && stored.continuesSession === true,
    traces: !('traces' in stored) || stored.traces !== false,
  };
}

const isTextEntry = (entry: unknown): entry is [string, string] =>
  Array.isArray(entry) && typeof entry[0] === 'string' && typeof entry[1] === 'string';
