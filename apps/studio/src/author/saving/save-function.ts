/** Saves a function's draft. Asks first if that would overwrite unseen code or break a DAG. */
import {
  getFunction,
  ifUnchanged,
  isConflict,
  orAbsent,
  previewFunction,
  putFunction,
} from '@stormglass/client';
import type { FunctionDetail, Problem } from '@stormglass/contract';
import { type DagName, type FunctionName, portsNamedBy } from '@stormglass/core';
import type { Backend } from '../../base/backend/backend.ts';
import { documentStore, getDocument } from '../../base/document/document-store.ts';
import { renamedNames } from '../../base/document/renamed-names.ts';
import {
  type FunctionCode,
  type FunctionDraft,
  functionStoreOf,
  loadSource,
  noteRefusal,
  rememberFunction,
  sameCode,
  setDraft,
} from '../../base/document/function-store.ts';
import { followParameters, type ParameterRenames } from './follow-parameters.ts';
import { promptUser } from './question-store.ts';

const draftOf = (backend: Backend, name: FunctionName) =>
  functionStoreOf(backend).getState().drafts.get(name);

function refuse(backend: Backend, name: FunctionName, problem: Problem): false {
  noteRefusal(backend, name, problem);
  return false;
}

async function mayReplace(
  backend: Backend,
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
  const choice = await promptUser({ kind: 'conflict', name, mine: textOf(draft), theirs });
  if (choice === 'take-theirs') setDraft(backend, name, undefined);
  return choice === 'save';
}

/**
 * The broken DAGs to warn about. The open DAG follows renames, so it counts only if it loses a used port.
 */
function dagsToWarnAbout(
  breaks: readonly DagName[],
  renames: ParameterRenames,
  parameters: readonly string[],
): readonly DagName[] {
  const document = getDocument();
  const named = document.nodes
    .filter((node) => node.function === renames.function)
    .flatMap((node) => [
      ...document.edges.flatMap(({ to, parameter }) => (to === node.id ? (parameter ?? []) : [])),
      ...portsNamedBy(node).map(([, port]) => port),
    ]);
  const losesPort = named.some((port) => !renames.names.has(port) && !parameters.includes(port));
  return breaks.filter((dag) => losesPort || dag !== documentStore.getState().name);
}

/** Resolves to whether the draft is saved. A refusal is recorded in the function store. */
export async function saveDraft(backend: Backend, name: FunctionName): Promise<boolean> {
  const found = orAbsent(await getFunction(backend, name));
  if (!found.ok) return refuse(backend, name, found.problem);
  const current = found.value;
  if (current !== undefined) rememberFunction(backend, current);
  const draft = draftOf(backend, name);
  if (draft === undefined) return true;
  if (!(await mayReplace(backend, name, draft, current))) return false;

  const target = current?.name ?? name;
  const { source, language } = draft;
  const { timeoutMs, memoryMb, objective, packages, files, env, needs } = current ?? {};
  const body = {
    source,
    language,
    timeoutMs,
    memoryMb,
    objective,
    packages,
    files,
    env,
    needs,
    export: current?.export,
    form: current?.form,
  };
  const preview = await previewFunction(backend, target, body);
  if (!preview.ok) return refuse(backend, name, preview.problem);
  const [before, after] = [current?.parameters ?? [], preview.value.parameters];
  const renames = { function: name, names: renamedNames(before, after) };
  const dags = dagsToWarnAbout(preview.value.breaks ?? [], renames, after);
  const choice =
    dags.length === 0 ? 'save' : await promptUser({ kind: 'breaks', name, before, after, dags });
  if (choice === 'cancel') return false;

  const response = await putFunction(backend, target, body, ifUnchanged(current));
  if (!response.ok)
    return isConflict(response)
      ? saveDraft(backend, name)
      : refuse(backend, name, response.problem);
  // Text typed during the request becomes a draft on top of the version just saved.
  const typed = draftOf(backend, name) ?? current ?? draft;
  rememberFunction(backend, { ...response.value, source, files, env });
  // Only the server knows which files the new source still imports.
  if (files !== undefined) void loadSource(backend, name);
  setDraft(
    backend,
    name,
    sameCode(typed, draft) ? undefined : { ...typed, base: { source, language } },
  );
  if (renames.names.size === 0) return true;
  const followed = await followParameters(
    backend,
    renames,
    choice === 'save-and-update' ? dags : [],
  );
  if (!followed.ok) documentStore.setState({ saveProblem: followed.problem });
  return followed.ok;
}
