/**
 * The functions on the server, and the source that this browser has changed but not published yet.
 */
import { type ApiResult, getFunction, listFunctions } from '@stormglass/client';
import {
  type FunctionDetail,
  functionDetail,
  type FunctionSummary,
  type Problem,
} from '@stormglass/contract';
import type { FunctionName } from '@stormglass/core';
import { createStore, useStore } from 'zustand';
import { type Backend, perBackend, useBackend } from '../backend/backend.ts';
import { draftStorage } from '../storage/draft-storage.ts';
import { whileBusy } from '../ui/busy.ts';
import type { Callee } from './callees.ts';
import { isRecord, isTexts } from './stored-document.ts';

export type Language = FunctionSummary['language'];

export interface FunctionCode {
  readonly source: string;
  readonly language: Language;
}

export interface FunctionDraft extends FunctionCode {
  /** The server's code when editing began, for conflict detection. Absent if unknown. */
  readonly base?: FunctionCode | undefined;
  /** The parameters of the last text that the server has accepted. The canvas shows them as ports. */
  readonly signature?: Callee | undefined;
  /** That text is this one. */
  readonly isChecked?: boolean;
  /** The settings of a function that was never published. It has the version 0, and no `etag`. */
  readonly unpublished?: FunctionDetail | undefined;
}

export const sameCode = (a: FunctionCode | undefined, b: FunctionCode | undefined): boolean =>
  a?.source === b?.source && a?.language === b?.language;

export interface FunctionState {
  /** `undefined` until the list has loaded. */
  readonly functions: ReadonlyMap<FunctionName, FunctionSummary> | undefined;
  /** Why the list could not be loaded. */
  readonly listProblem: Problem | undefined;
  readonly details: ReadonlyMap<FunctionName, FunctionDetail>;
  readonly drafts: ReadonlyMap<FunctionName, FunctionDraft>;
  /** Why the server has refused a function's draft. */
  readonly problems: ReadonlyMap<FunctionName, Problem>;
}

const DRAFT_PREFIX = 'stormglass.draft.';

export const functionStoreOf = perBackend(() =>
  createStore<FunctionState>(() => ({
    functions: undefined,
    listProblem: undefined,
    details: new Map(),
    drafts: readDrafts(),
    problems: new Map(),
  })),
);

export const useFunctions = <T>(select: (state: FunctionState) => T): T =>
  useStore(functionStoreOf(useBackend()), select);

const without = <V>(map: ReadonlyMap<string, V>, key: string): ReadonlyMap<string, V> => {
  const rest = new Map(map);
  rest.delete(key);
  return rest;
};

const withEntry = <V>(map: ReadonlyMap<string, V>, key: string, value: V): ReadonlyMap<string, V> =>
  new Map(map).set(key, value);

function parseCode(value: unknown): FunctionDraft | undefined {
  if (!isRecord(value) || typeof value['source'] !== 'string') return undefined;
  const language = functionDetail.shape.language.safeParse(value['language']).data ?? 'javascript';
  const signature = parseSignature(value['signature']);
  const unpublished = functionDetail.safeParse(value['unpublished']).data;
  return {
    source: value['source'],
    language,
    base: parseCode(value['base']),
    signature,
    unpublished,
  };
}

const printDraft = ({ source, language, base, signature, unpublished }: FunctionDraft): string =>
  JSON.stringify({
    source,
    language,
    base: base && { source: base.source, language: base.language },
    signature,
    unpublished,
  });

function parseSignature(value: unknown): Callee | undefined {
  const { parameters, optional, usesCloud } = isRecord(value) ? value : {};
  return isTexts(parameters) && isTexts(optional)
    ? { parameters, optional, usesCloud: usesCloud === true }
    : undefined;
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
export function setDraft(
  backend: Backend,
  name: FunctionName,
  draft: FunctionDraft | undefined,
): void {
  if (draft === undefined) draftStorage.remove(DRAFT_PREFIX + name);
  else draftStorage.writeUnsaved(DRAFT_PREFIX + name, printDraft(draft));
  functionStoreOf(backend).setState(({ drafts, problems }) => ({
    drafts: draft === undefined ? without(drafts, name) : withEntry(drafts, name, draft),
    problems: problems.has(name) ? without(problems, name) : problems,
  }));
}

/** Reloads the summaries only, so that code on the screen does not change. */
export async function loadFunctionList(backend: Backend): Promise<void> {
  const response = await whileBusy(listFunctions(backend));
  if (!response.ok) {
    functionStoreOf(backend).setState({ listProblem: response.problem });
    return;
  }
  // Unchanged entries keep their identity, so that their nodes are not drawn again.
  const entries = response.value.map((summary) => {
    const known = functionStoreOf(backend).getState().functions?.get(summary.name);
    return [
      summary.name,
      known !== undefined && known.etag === summary.etag ? known : summary,
    ] as const;
  });
  functionStoreOf(backend).setState({ functions: new Map(entries), listProblem: undefined });
}

/** Reloads the summaries, and drops cached sources that are out of date. */
export async function loadFunctions(backend: Backend): Promise<void> {
  await loadFunctionList(backend);
  functionStoreOf(backend).setState(({ functions, details }) => ({
    details: new Map(
      [...details].filter(([name, { etag }]) => functions?.get(name)?.etag === etag),
    ),
  }));
}

/** Caches the server's version of a function, and drops a draft that equals it. */
export function rememberFunction(backend: Backend, detail: FunctionDetail): void {
  const { name } = detail;
  const { functions, details, drafts } = functionStoreOf(backend).getState();
  // Only the list says which functions are an example's.
  const listed = functions?.get(name);
  const example = listed?.etag === detail.etag ? listed?.example : undefined;
  functionStoreOf(backend).setState({
    functions: functions && withEntry(functions, name, example ? { ...detail, example } : detail),
    details: withEntry(details, name, detail),
  });
  if (sameCode(drafts.get(name), detail)) setDraft(backend, name, undefined);
}

export function forgetFunction(backend: Backend, name: FunctionName): void {
  setDraft(backend, name, undefined);
  functionStoreOf(backend).setState(({ functions, details }) => ({
    functions: functions && without(functions, name),
    details: without(details, name),
  }));
}

export async function loadSource(
  backend: Backend,
  name: FunctionName,
): Promise<ApiResult<FunctionDetail>> {
  const response = await whileBusy(getFunction(backend, name));
  if (response.ok) rememberFunction(backend, response.value);
  return response;
}

/** Remembers what was typed; text equal to the saved source is no draft. */
export function editFunction(
  backend: Backend,
  name: FunctionName,
  { source, language }: FunctionCode,
): void {
  const { details, drafts } = functionStoreOf(backend).getState();
  const saved = details.get(name);
  const before = drafts.get(name);
  const draft = {
    source,
    language,
    base: before ? before.base : saved,
    signature: before?.signature,
    unpublished: before?.unpublished,
  };
  setDraft(backend, name, sameCode(saved, draft) ? undefined : draft);
}

/** Gives a draft the ports that its text seems to have, until the server has checked it. */
export const showPorts = (backend: Backend, name: FunctionName, signature: Callee): void =>
  functionStoreOf(backend).setState(({ drafts }) => {
    const draft = drafts.get(name);
    const isSame = JSON.stringify(draft?.signature) === JSON.stringify(signature);
    if (draft === undefined || draft.isChecked === true || isSame) return {};
    return { drafts: withEntry(drafts, name, { ...draft, signature }) };
  });

/** A function with other code. The settings that depend on the language return to their defaults. */
export const withCode = (
  saved: FunctionDetail | undefined,
  { source, language }: FunctionCode,
) => ({
  ...saved,
  ...((saved?.language === 'python') !== (language === 'python') && {
    packages: undefined,
    hashes: undefined,
    locked: undefined,
    annotations: undefined,
    blobs: undefined,
    memoryMb: undefined,
    export: undefined,
    form: undefined,
  }),
  source,
  language,
});

/** The stand-in for the published version of a function that exists only in this browser. */
export const unpublishedOf = ({ functions, drafts }: FunctionState, name: FunctionName) =>
  functions?.has(name) === true ? undefined : drafts.get(name)?.unpublished;

/** The published functions, with the parameters of their drafts. */
export function draftedFunctions({ functions, drafts }: FunctionState) {
  if (functions === undefined || drafts.size === 0) return functions;
  const signatures = [...drafts].flatMap(([name, { signature }]) =>
    signature === undefined ? [] : [[name, signature] as const],
  );
  return new Map<FunctionName, Callee>([...functions, ...signatures]);
}

/** Whether the ports of a function may differ between the two states. Typing alone changes none. */
export const portsDiffer = (now: FunctionState, before: FunctionState): boolean =>
  now.functions !== before.functions ||
  [...now.drafts.keys(), ...before.drafts.keys()].some(
    (name) => now.drafts.get(name)?.signature !== before.drafts.get(name)?.signature,
  );

/** A repeated refusal keeps its identity, so that its mark in the code is not drawn again. */
export const noteRefusal = (backend: Backend, name: FunctionName, problem: Problem): void =>
  functionStoreOf(backend).setState(({ problems }) => ({
    problems:
      problems.get(name)?.detail === problem.detail ? problems : withEntry(problems, name, problem),
  }));
