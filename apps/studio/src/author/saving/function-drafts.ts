/** Prepares the drafts of functions for a run or for publishing. Refusals go to the function store. */
import { getFunction, orAbsent, previewFunction } from '@stormglass/client';
import type { FunctionBody, FunctionDetail } from '@stormglass/contract';
import type { FunctionName } from '@stormglass/core';
import type { Backend } from '../../base/backend/backend.ts';
import { documentStore, getDocument } from '../../base/document/document-store.ts';
import {
  type FunctionCode,
  functionStoreOf,
  noteRefusal,
  rememberFunction,
  sameCode,
  setDraft,
  unpublishedOf,
  withCode,
} from '../../base/document/function-store.ts';
import { renamedNames } from '../../base/document/renamed-names.ts';
import { shownFunctions } from './catch-up.ts';
import {
  followInFields,
  followInOpenDocument,
  type ParameterRenames,
} from './follow-parameters.ts';
import { promptUser } from './question-store.ts';
import { serialize } from './serialize.ts';

export interface CheckedDraft {
  /** The draft's code with the settings of the published version. */
  readonly body: FunctionBody & FunctionCode & { readonly name: FunctionName };
  /** `undefined` if the function is new, or has been deleted. */
  readonly published: FunctionDetail | undefined;
  readonly parameters: readonly string[];
  /** From the published parameters to the draft's. */
  readonly renames: ParameterRenames;
}

export const draftOf = (backend: Backend, name: FunctionName) =>
  functionStoreOf(backend).getState().drafts.get(name);

export const shownDrafts = (backend: Backend): FunctionName[] =>
  [...shownFunctions()].filter((name) => draftOf(backend, name) !== undefined);

/** Resolves to `undefined` if the draft has turned out to equal the published code. */
async function check(
  backend: Backend,
  name: FunctionName,
): Promise<CheckedDraft | 'refused' | undefined> {
  // The name of a new function may be a former one of another, which the server would answer with.
  const isNew = unpublishedOf(functionStoreOf(backend).getState(), name) !== undefined;
  const found = isNew
    ? ({ ok: true, value: undefined } as const)
    : orAbsent(await getFunction(backend, name));
  if (!found.ok) {
    noteRefusal(backend, name, found.problem);
    return 'refused';
  }
  const published = found.value;
  if (published !== undefined) rememberFunction(backend, published);
  const draft = draftOf(backend, name);
  if (draft === undefined) return undefined;
  const body = {
    ...withCode(draft.unpublished ?? published, draft),
    name: published?.name ?? name,
  };
  let signature = draft.isChecked === true ? draft.signature : undefined;
  if (signature === undefined) {
    const preview = await previewFunction(backend, body.name, body);
    // The user may have typed on meanwhile.
    const typed = draftOf(backend, name);
    const isChecked = sameCode(typed, draft);
    if (!preview.ok) {
      if (isChecked) noteRefusal(backend, name, preview.problem);
      return 'refused';
    }
    const { parameters, optional, usesCloud } = preview.value;
    signature = { parameters, optional, usesCloud };
    // A new function shows the settings of the language that it has now.
    const { language, memoryMb, packages, export: exported, form } = preview.value;
    const settings = { language, memoryMb, packages, export: exported, form };
    const unpublished = typed?.unpublished && {
      ...typed.unpublished,
      ...(typed.unpublished.language !== language && settings),
    };
    if (typed !== undefined)
      setDraft(backend, name, { ...typed, signature, isChecked, unpublished });
  }
  const { parameters } = signature;
  const renames = { function: name, names: renamedNames(published?.parameters ?? [], parameters) };
  return { body, published, parameters, renames };
}

/** Lets the canvas show the ports of what was typed. */
export const checkTyped = (backend: Backend, name: FunctionName): Promise<void> =>
  serialize(async () => {
    const isDue =
      draftOf(backend, name) !== undefined && draftOf(backend, name)?.isChecked !== true;
    if (isDue && !functionStoreOf(backend).getState().problems.has(name))
      await check(backend, name);
  });

/** Checks the drafts that the editor shows, or only one. Resolves to `undefined` if one is refused. */
export async function checkDrafts(
  backend: Backend,
  only?: FunctionName,
): Promise<CheckedDraft[] | undefined> {
  const drafts: CheckedDraft[] = [];
  for (const name of only === undefined ? shownDrafts(backend) : [only]) {
    const checked = await check(backend, name);
    if (checked === 'refused') {
      const problem = functionStoreOf(backend).getState().problems.get(name);
      // Its code may not be on the screen.
      if (only === undefined)
        documentStore.setState({ saveProblem: problem && { ...problem, function: name } });
      return undefined;
    }
    if (checked === undefined) continue;
    drafts.push(checked);
    // The draft may have been written beside another DAG.
    followInFields(documentStore.getState().name, getDocument(), checked.renames);
    followInOpenDocument(checked.renames);
  }
  return drafts;
}

/** Asks which code stays, if the published one is not the one that the draft began with. */
export async function mayReplace(
  backend: Backend,
  name: FunctionName,
  published: FunctionDetail | undefined,
): Promise<boolean> {
  const draft = draftOf(backend, name);
  if (draft === undefined || sameCode(draft.base, published)) return true;
  const textOf = ({ source, language }: FunctionCode) =>
    published === undefined || published.language === draft.language
      ? source
      : `// ${language}\n${source}`;
  const theirs = published && { version: published.version, text: textOf(published) };
  const choice = await promptUser({ kind: 'conflict', name, mine: textOf(draft), theirs });
  if (choice === 'take-theirs') setDraft(backend, name, undefined);
  if (choice === 'confirm') setDraft(backend, name, { ...draft, base: published });
  return choice === 'confirm';
}
