/**
 * The input and options of each DAG's next run, stored across reloads. They follow renames.
 */
import type { DagName, FunctionName, NodeId } from '@stormglass/core';
import { createStore } from 'zustand/vanilla';
import { draftStorage, type DraftStorage } from '../storage/draft-storage.ts';

/** Field id → what was typed. */
export type Texts = ReadonlyMap<string, string>;

export interface RunForm {
  readonly texts: Texts;
  /** The inputs that are kept under a name. */
  readonly saved: ReadonlyMap<string, Texts>;
  /** The name of the current one, since two may be equal. */
  readonly chosen?: string | undefined;
  /** The results of the nodes that a run shall not call, by {@link mockId}. */
  readonly mocks: Texts;
  /**
   * The result that the example takes a node to give, by {@link mockId}: pasted, tried, or a wait's answer.
   * No run uses it.
   */
  readonly answers: Texts;
  /** Has an empty text, by {@link mockId}, for each card whose request this browser has tried to send. */
  readonly attempts: Texts;
  readonly continuesSession: boolean;
  readonly traces: boolean;
}

export const EMPTY_FORM: RunForm = {
  texts: new Map(),
  saved: new Map(),
  mocks: new Map(),
  answers: new Map(),
  attempts: new Map(),
  continuesSession: false,
  traces: true,
};

export const fieldId = (node: NodeId, parameter: string): string => `${node}-${parameter}`;

/** A field without a parameter, so that a mock follows its node's rename as an argument does. */
export const mockId = (node: NodeId): string => fieldId(node, '');

/** A node's name may have hyphens, a parameter's has none. */
function splitFieldId(id: string): readonly [node: NodeId, parameter: string] {
  const hyphen = id.lastIndexOf('-');
  return [id.slice(0, hyphen), id.slice(hyphen + 1)];
}

const STORAGE_PREFIX = 'stormglass.run-form.';

/** The name of the form that the workbench has for a function. Its field ids are the parameters. */
export const functionForm = (name: FunctionName): string => `function:${name}`;

/** One form per DAG or function. */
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

/** Notes that the requests of these cards may have left, whatever becomes of them. */
export function noteAttempts(dag: DagName, cards: readonly NodeId[]): void {
  if (cards.length === 0) return;
  openForm(dag);
  const added = cards.map((card) => [mockId(card), ''] as const);
  changeForm(dag, { attempts: new Map([...formOf(dag).attempts, ...added]) });
}

export function storeForm(storage: DraftStorage, dag: DagName, form: RunForm): void {
  const text = JSON.stringify(form, (_, value: unknown) =>
    value instanceof Map ? [...value] : value,
  );
  storage.write(STORAGE_PREFIX + dag, text);
}

export function copyForm(from: DagName, to: DagName): void {
  openForm(from);
  changeForm(to, formOf(from));
}

/** The cards for which work is under way. `card` is absent once another card has taken the name. */
const followed = new Set<{ readonly dag: DagName; card: NodeId | undefined }>();

/** Waits for work on a card, and also returns the name that the card has by then. */
export async function followingCard<T>(
  dag: DagName,
  card: NodeId,
  work: Promise<T>,
): Promise<readonly [result: T, card: NodeId | undefined]> {
  const entry = { dag, card };
  followed.add(entry);
  return [await work.finally(() => followed.delete(entry)), entry.card];
}

/** Moves what was typed to the fields that `rename` names. */
export function renameFields(
  dag: DagName,
  rename: (node: NodeId, parameter: string) => string,
): void {
  openForm(dag);
  for (const entry of followed)
    if (entry.dag === dag && entry.card !== undefined)
      [entry.card] = splitFieldId(rename(entry.card, ''));
  const moved = (before: Texts): Texts => {
    const moves = [...before]
      .map(([from, text]) => ({ from, to: rename(...splitFieldId(from)), text }))
      .filter(({ from, to }) => from !== to);
    const texts = new Map(before);
    for (const { from } of moves) texts.delete(from);
    for (const { to, text } of moves) texts.set(to, text);
    return texts;
  };
  const { texts, saved, mocks, answers, attempts } = formOf(dag);
  if (texts.size + saved.size + mocks.size + answers.size + attempts.size === 0) return;
  changeForm(dag, {
    texts: moved(texts),
    mocks: moved(mocks),
    answers: moved(answers),
    attempts: moved(attempts),
    saved: new Map([...saved].map(([name, kept]) => [name, moved(kept)])),
  });
}

/** Removes the mock, the answer and the attempt that a deleted node of this name has left. */
export function forgetResults(dag: DagName, node: NodeId): void {
  for (const entry of followed)
    if (entry.dag === dag && entry.card === node) entry.card = undefined;
  const { mocks, answers, attempts } = formOf(dag);
  const without = (texts: Texts): Texts =>
    new Map([...texts].filter(([id]) => id !== mockId(node)));
  if ([mocks, answers, attempts].some((texts) => texts.has(mockId(node))))
    changeForm(dag, {
      mocks: without(mocks),
      answers: without(answers),
      attempts: without(attempts),
    });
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

/** Lenient, because the browser may hold a form of any age: invalid fields get their defaults. */
function parseForm(stored: unknown): RunForm {
  if (typeof stored !== 'object' || stored === null) return EMPTY_FORM;
  return {
    texts: textsOf('texts' in stored && stored.texts),
    saved: new Map(
      entriesOf('saved' in stored && stored.saved).map(([name, kept]) => [name, textsOf(kept)]),
    ),
    ...('chosen' in stored && typeof stored.chosen === 'string' && { chosen: stored.chosen }),
    mocks: textsOf('mocks' in stored && stored.mocks),
    answers: textsOf('answers' in stored && stored.answers),
    attempts: textsOf('attempts' in stored && stored.attempts),
    continuesSession: 'continuesSession' in stored && stored.continuesSession === true,
    traces: !('traces' in stored) || stored.traces !== false,
  };
}

const isEntry = (entry: unknown): entry is [string, unknown] =>
  Array.isArray(entry) && typeof entry[0] === 'string';

const entriesOf = (list: unknown) => (Array.isArray(list) ? list.filter(isEntry) : []);

const textsOf = (list: unknown): Texts =>
  new Map(
    entriesOf(list).filter((entry): entry is [string, string] => typeof entry[1] === 'string'),
  );
