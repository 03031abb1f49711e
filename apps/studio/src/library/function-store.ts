/**
 * The functions on the server, and the source that this browser has changed but not saved yet.
 */
import type { FunctionDetail, FunctionSummary } from '@stormglass/contract';
import type { FunctionName } from '@stormglass/core';
import { createStore, useStore } from 'zustand';
import { getFunction, listFunctions } from '../api/functions.ts';
import type { Answer, ApiProblem } from '../api/request.ts';
import { draftStorage } from '../storage/draft-storage.ts';
import { isRecord } from '../document/stored-document.ts';

export type Language = FunctionSummary['language'];

export interface FunctionCode {
  readonly source: string;
  readonly language: Language;
}

export interface FunctionDraft extends FunctionCode {
  /** The server's code when editing began, for conflict detection. Absent if unknown. */
  readonly base?: FunctionCode | undefined;
}

export const sameCode = (a: FunctionCode | undefined, b: FunctionCode | undefined): boolean =>
  a?.source === b?.source && a?.language === b?.language;

export interface FunctionState {
  /** `undefined` until the list has loaded. */
  readonly functions: ReadonlyMap<FunctionName, FunctionSummary> | undefined;
  /** Why the list could not be loaded. */
  readonly listProblem: ApiProblem | undefined;
  readonly details: ReadonlyMap<FunctionName, FunctionDetail>;
  readonly drafts: ReadonlyMap<FunctionName, FunctionDraft>;
  /** Why the last save of a function was refused. */
  readonly problems: ReadonlyMap<FunctionName, ApiProblem>;
}

const DRAFT_PREFIX = 'stormglass.draft.';

export const functionStore = createStore<FunctionState>(() => ({
  functions: undefined,
  listProblem: undefined,
  details: new Map(),
  drafts: readDrafts(),
  problems: new Map(),
}));

export const useFunctions = <T>(select: (state: FunctionState) => T): T =>
  useStore(functionStore, select);

const without = <V>(map: ReadonlyMap<string, V>, key: string): ReadonlyMap<string, V> => {
  const rest = new Map(map);
  rest.delete(key);
  return rest;
};

const withEntry = <V>(map: ReadonlyMap<string, V>, key: string, value: V): ReadonlyMap<string, V> =>
  new Map(map).set(key, value);

function parseCode(value: unknown): FunctionDraft | undefined {
  if (!isRecord(value) || typeof value['source'] !== 'string') return undefined;
  const language = value['language'] === 'typescript' ? 'typescript' : 'javascript';
  return { source: value['source'], language, base: parseCode(value['base']) };
}

function parseDraft(text: string | undefined): FunctionDraft | undefined {
  try {
    return parseCode(JSON.parse(text ?? ''));
  } catch {
    return undefined;
  }
}

function readDrafts(): ReadonlyMap<FunctionName, FunctionDraft> {
  const drafts = new Map<FunctionName, FunctionDraft>();
  for (const name of draftStorage.names(DRAFT_PREFIX)) {
    const draft = parseDraft(draftStorage.open(DRAFT_PREFIX + name));
    if (draft !== undefined) drafts.set(name, draft);
  }
  return drafts;
}

/** Stores or removes a draft, and clears the save problem, which referred to the previous text. */
export function setDraft(name: FunctionName, draft: FunctionDraft | undefined): void {
  if (draft === undefined) draftStorage.remove(DRAFT_PREFIX + name);
  else
    draftStorage.writeUnsaved(
      DRAFT_PREFIX + name,
      JSON.stringify(draft, ['source', 'language', 'base']),
    );
  functionStore.setState(({ drafts, problems }) => ({
    drafts: draft === undefined ? without(drafts, name) : withEntry(drafts, name, draft),
    problems: problems.has(name) ? without(problems, name) : problems,
  }));
}

/** Reloads the summaries only, so that code on the screen does not change. */
export async function loadFunctionList(): Promise<void> {
  const answer = await listFunctions();
  if (!answer.ok) {
    functionStore.setState({ listProblem: answer.problem });
    return;
  }
  // Unchanged entries keep their identity, so that their nodes are not drawn again.
  const entries = answer.value.map((summary) => {
    const known = functionStore.getState().functions?.get(summary.name);
    return [
      summary.name,
      known !== undefined && known.etag === summary.etag ? known : summary,
    ] as const;
  });
  functionStore.setState({ functions: new Map(entries), listProblem: undefined });
}

/** Reloads the summaries, and drops cached sources that are out of date. */
export async function loadFunctions(): Promise<void> {
  await loadFunctionList();
  functionStore.setState(({ functions, details }) => ({
    details: new Map(
      [...details].filter(([name, { etag }]) => functions?.get(name)?.etag === etag),
    ),
  }));
}

/** Caches the server's version of a function, and drops a draft that equals it. */
export function rememberFunction(detail: FunctionDetail): void {
  const { name } = detail;
  const { functions, details, drafts } = functionStore.getState();
  functionStore.setState({
    functions: functions && withEntry(functions, name, detail),
    details: withEntry(details, name, detail),
  });
  if (sameCode(drafts.get(name), detail)) setDraft(name, undefined);
}

export function forgetFunction(name: FunctionName): void {
  setDraft(name, undefined);
  functionStore.setState(({ functions, details }) => ({
    functions: functions && without(functions, name),
    details: without(details, name),
  }));
}

export async function loadSource(name: FunctionName): Promise<Answer<FunctionDetail>> {
  const answer = await getFunction(name);
  if (answer.ok) rememberFunction(answer.value);
  return answer;
}

/** Remembers what was typed; text equal to the saved source is no draft. */
export function editFunction(name: FunctionName, { source, language }: FunctionCode): void {
  const { details, drafts } = functionStore.getState();
  const saved = details.get(name);
  const draft = { source, language, base: drafts.has(name) ? drafts.get(name)?.base : saved };
  setDraft(name, sameCode(saved, draft) ? undefined : draft);
}

export const noteRefusal = (name: FunctionName, problem: ApiProblem): void =>
  functionStore.setState(({ problems }) => ({ problems: withEntry(problems, name, problem) }));
