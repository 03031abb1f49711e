/** Saves a function's draft. Asks first if that would overwrite unseen code or break a DAG. */
import type { FunctionDetail } from '@stormglass/contract';
import type { DagName, FunctionName } from '@stormglass/core';
import { getFunction, previewFunction, putFunction } from '../api/functions.ts';
import { isConflict, orAbsent } from '../api/precondition.ts';
import type { ApiProblem } from '../api/request.ts';
import { documentStore, getDocument } from '../document/document-store.ts';
import { renamedNames } from '../document/renamed-names.ts';
import {
  functionStore,
  noteRefusal,
  rememberFunction,
  sameCode,
  setDraft,
  type FunctionCode,
  type FunctionDraft,
} from '../library/function-store.ts';
import { calls, followParameters, type ParameterRenames } from './follow-parameters.ts';
import { ask } from './question-store.ts';

const draftOf = (name: FunctionName) => functionStore.getState().drafts.get(name);

function refuse(name: FunctionName, problem: ApiProblem): false {
  noteRefusal(name, problem);
  return false;
}

async function mayReplace(
  name: FunctionName,
  draft: FunctionDraft,
  current: FunctionDetail | undefined,
): Promise<boolean> {
  if (sameCode(draft.base, current)) return true;
  const textOf = ({ source, language }: FunctionCode) =>
    current === undefined || current.language === draft.language
      ? source
      : `// ${language}\n${source}`;
  const theirs = current && { version: current.version, text: textOf(current) };
  const choice = await ask({ is: 'conflict', name, mine: textOf(draft), theirs });
  if (choice === 'take-theirs') setDraft(name, undefined);
  return choice === 'save';
}

/**
 * The broken DAGs to warn about. The open DAG follows renames, so it counts only if an edge loses its port.
 */
function worthAsking(
  breaks: readonly DagName[],
  renames: ParameterRenames,
  parameters: readonly string[],
): readonly DagName[] {
  const document = getDocument();
  const losesPort = document.edges.some(
    ({ to, parameter }) =>
      calls(document, to, renames.function) &&
      !renames.names.has(parameter) &&
      !parameters.includes(parameter),
  );
  return breaks.filter((dag) => losesPort || dag !== documentStore.getState().name);
}

/** Resolves to whether the draft is saved. A refusal is recorded in the function store. */
export async function saveDraft(name: FunctionName): Promise<boolean> {
  const found = orAbsent(await getFunction(name));
  if (!found.ok) return refuse(name, found.problem);
  const current = found.value;
  if (current !== undefined) rememberFunction(current);
  const draft = draftOf(name);
  if (draft === undefined) return true;
  if (!(await mayReplace(name, draft, current))) return false;

  const target = current?.name ?? name;
  const { source, language } = draft;
  const body = { source, language, timeoutMs: current?.timeoutMs, memoryMb: current?.memoryMb };
  const preview = await previewFunction(target, body);
  if (!preview.ok) return refuse(name, preview.problem);
  const [before, after] = [current?.parameters ?? [], preview.value.parameters];
  const renames = { function: name, names: renamedNames(before, after) };
  const dags = worthAsking(preview.value.breaks ?? [], renames, after);
  const choice =
    dags.length === 0 ? 'save' : await ask({ is: 'breaks', name, before, after, dags });
  if (choice === 'cancel') return false;

  const answer = await putFunction(target, body, current);
  if (!answer.ok) return isConflict(answer) ? saveDraft(name) : refuse(name, answer.problem);
  // Text typed during the request becomes a draft on top of the version just saved.
  const typed = draftOf(name) ?? current ?? draft;
  rememberFunction({ ...answer.value, source });
  setDraft(name, sameCode(typed, draft) ? undefined : { ...typed, base: { source, language } });
  if (renames.names.size === 0) return true;
  const followed = await followParameters(renames, choice === 'save-and-update' ? dags : []);
  if (!followed.ok) documentStore.setState({ saveProblem: followed.problem });
  return followed.ok;
}
