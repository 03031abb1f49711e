/**
 * Publishes drafts as one bundle, all or nothing, after the user has seen what it changes. Problems are
 * recorded in the document and function stores.
 */
import {
  getDag,
  importBundle,
  isConflict,
  listDags,
  listTriggers,
  orAbsent,
  previewBundle,
} from '@stormglass/client';
import {
  type BundleBody,
  type DagDetail,
  isDefinitionPath,
  type Problem,
} from '@stormglass/contract';
import { type DagName, type FunctionName, NAME_PATTERN } from '@stormglass/core';
import type { Backend } from '../../base/backend/backend.ts';
import { dagText } from '../../base/diff/dag-changes.ts';
import {
  documentStore,
  getDocument,
  hasUnsavedChanges,
  keepMine,
  performGesture,
  persistDocument,
  takeNewer,
} from '../../base/document/document-store.ts';
import { type DagDocument, toDagBody, toDagDetail } from '../../base/document/document.ts';
import {
  functionStoreOf,
  loadSource,
  noteRefusal,
  setDraft,
} from '../../base/document/function-store.ts';
import { freshName, isUntitled } from '../../base/document/new-dag.ts';
import { fetchDag } from '../../base/document/open-document.ts';
import { moveDocument } from '../../base/document/rename-document.ts';
import { compareWithServer } from '../../base/document/save-document.ts';
import { catchUp, followInAddress } from './catch-up.ts';
import { updateLinesOf } from '../drawing/block-updates.ts';
import { resumersOf, resumesAmong } from '../problems/unfit-resumes.ts';
import { changeLinesOf } from './change-lines.ts';
import { hasEditorDraft } from './editor-draft.ts';
import { fixedKeysOf } from '../../base/document/fixed-key.ts';
import { followInFields, inGraph, isAffected } from './follow-parameters.ts';
import { type CheckedDraft, checkDrafts, draftOf, mayReplace } from './function-drafts.ts';
import { reachOf } from './publication.ts';
import { promptUser } from './question-store.ts';
import { unlessAsking } from './serialize.ts';
import { reloadQueries } from '../../base/backend/queries.ts';
import { withoutTriggerChanges } from '../../base/document/undo-history.ts';
import { loadForgottenItems } from './forgotten-items.ts';
import { ownNameCommands, triggerFieldsOf, unseenChangeOf } from './trigger-changes.ts';
import { blockSourcesOf } from '../../base/blocks/use-block-functions.ts';
import { blockChangesOf } from '../../base/diff/block-changes.ts';

interface Parts {
  readonly functions: readonly CheckedDraft[];
  /** The open DAG, if its changes are published. */
  readonly dag:
    | { readonly name: DagName; readonly document: DagDocument; readonly etag: string | undefined }
    | undefined;
  /** Published DAGs, with their edges moved to the renamed parameters. */
  readonly followers: readonly DagDetail[];
}

type Outcome = 'ended' | 'changed-meanwhile' | Problem;

/** Resolves to whether the user keeps the draft. `newer` is `undefined` if the DAG has been deleted. */
async function keepsDag(newer: DagDetail | undefined): Promise<boolean> {
  const { name } = documentStore.getState();
  const choice = await promptUser({
    kind: 'conflict',
    name,
    mine: dagText(toDagDetail(getDocument(), name, 0)),
    theirs: newer && { version: newer.version, text: dagText(newer) },
  });
  if (documentStore.getState().name !== name) return false;
  if (choice === 'take-theirs') takeNewer();
  if (choice !== 'confirm') return false;
  if (newer === undefined) documentStore.setState({ saved: undefined });
  else keepMine();
  return true;
}

async function dagToPublish(backend: Backend): Promise<Pick<Parts, 'dag'> | Outcome> {
  const open = documentStore.getState();
  if (!hasUnsavedChanges(open)) return { dag: undefined };
  const found = orAbsent(await fetchDag(backend, open.name, open));
  if (documentStore.getState().name !== open.name) return 'ended';
  if (!found.ok) return found.problem;
  const current = found.value;
  if (current !== undefined && open.saved === undefined && isUntitled(open.name)) {
    // Somebody else has published under a name that neither has chosen.
    const name = await freshName(backend);
    if (documentStore.getState().name !== open.name) return 'ended';
    moveDocument(name);
    followInAddress(open.name, name);
    return { dag: { name, document: getDocument(), etag: undefined } };
  }
  if (current !== undefined) compareWithServer(current);
  const { newer, saved } = documentStore.getState();
  const isContested = current === undefined ? saved !== undefined : newer !== undefined;
  if (isContested && !(await keepsDag(current))) return 'ended';
  return {
    dag: { name: current?.name ?? open.name, document: getDocument(), etag: current?.etag },
  };
}

const withRenames = <T extends Parameters<typeof inGraph>[0]>(
  graph: T,
  drafts: Parts['functions'],
) => drafts.reduce((sofar, { renames }) => inGraph(sofar, renames), graph);

const bundleOf = ({ functions, dag, followers }: Parts): BundleBody => ({
  ...triggerFieldsOf(dag?.name, dag?.document.triggers ?? []),
  stormglass: 2,
  onConflict: 'replace',
  functions: functions.map(({ body }) => body),
  dags: [...(dag ? [{ ...toDagBody(dag.document), name: dag.name }] : []), ...followers],
  ifMatch: Object.fromEntries([
    ...functions.map(({ body, published }) => [`functions/${body.name}`, published?.etag ?? null]),
    ...[...(dag ? [dag] : []), ...followers].map(({ name, etag }) => [
      `dags/${name}`,
      etag ?? null,
    ]),
    ...(dag?.document.triggers ?? []).map(({ name, etag }) => [`triggers/${name}`, etag ?? null]),
  ]),
});

async function notePublished(backend: Backend, { functions, dag, followers }: Parts) {
  for (const { body, renames } of functions) {
    // This drops the draft, unless the user has typed on.
    await loadSource(backend, body.name);
    const typed = draftOf(backend, body.name);
    if (typed !== undefined)
      setDraft(backend, body.name, { ...typed, base: body, unpublished: undefined });
    for (const follower of followers) followInFields(follower.name, follower, renames);
  }
  const { name, saved } = documentStore.getState();
  const isFollower = saved !== undefined && followers.some((follower) => follower.name === name);
  const followed = isFollower ? withRenames(saved.document, functions) : undefined;
  const document = dag?.name === name ? dag.document : followed;
  if (document === undefined) return;
  const current = await getDag(backend, name);
  if (documentStore.getState().name !== name) return;
  documentStore.setState({ saved: { document, version: saved?.version ?? 0 }, newer: undefined });
  if (current.ok) compareWithServer(current.value);
}

async function noteTriggersPublished(backend: Backend, dag: DagName | undefined): Promise<void> {
  await reloadQueries(backend);
  const { name, history } = documentStore.getState();
  if (name !== dag) return;
  documentStore.setState({ history: withoutTriggerChanges(history) });
  persistDocument(documentStore.getState());
}

/** The last fixed part of an endpoint's path, if no DAG has that name. */
function nameFromPath(
  triggers: NonNullable<DagDocument['triggers']>,
  dags: readonly DagDetail[],
): DagName | undefined {
  const path = triggers.find(({ body }) => body?.http)?.body?.http?.path;
  const name = path?.split('/').findLast((part) => NAME_PATTERN.test(part));
  return dags.some((dag) => dag.name === name) ? undefined : name;
}

/** A block keeps the name by which it was drawn, and the server still resolves a DAG's former name. */
async function namesInResumes(
  backend: Backend,
  name: DagName,
  dags: readonly DagDetail[],
): Promise<DagName[]> {
  const used = new Set(dags.flatMap(({ nodes }) => resumesAmong(nodes)).map(({ dag }) => dag));
  const unlisted = [...used].filter((former) => dags.every((dag) => dag.name !== former));
  const found = await Promise.all(unlisted.map((former) => getDag(backend, former)));
  return [name, ...unlisted.filter((_, at) => found[at]?.ok && found[at].value.name === name)];
}

/** @param updated such as `functions/addTax` */
function replayOf({ functions, dag, dags = [] }: BundleBody, updated: readonly string[]) {
  const names = updated.filter(isDefinitionPath);
  return names.length === 0
    ? undefined
    : { draft: { functions, dags: dag ? [dag, ...dags] : dags }, names };
}

async function confirmAndSend(
  backend: Backend,
  parts: Parts,
  dags: readonly DagDetail[],
): Promise<Outcome> {
  const [preview, triggers] = await Promise.all([
    previewBundle(backend, bundleOf(parts)),
    listTriggers(backend),
  ]);
  if (!triggers.ok) return triggers.problem;
  const changed = parts.dag?.document.triggers ?? [];
  const publishedName = parts.dag?.etag === undefined ? undefined : parts.dag.name;
  const renames = ownNameCommands(publishedName, changed, triggers.value);
  if (renames.length > 0) {
    if (getDocument() !== parts.dag?.document) return 'ended';
    performGesture('Give the trigger a free name', ...renames);
    return 'changed-meanwhile';
  }
  const unseen = unseenChangeOf(changed, triggers.value);
  if (unseen !== undefined) {
    await reloadQueries(backend);
    return unseen;
  }
  if (!preview.ok) {
    if (isConflict(preview)) return 'changed-meanwhile';
    // A DAG that the renames do not fix stays as it is, and the dialog names it as broken.
    const followers = parts.followers.filter(({ name }) => name !== preview.problem['dag']);
    return followers.length < parts.followers.length
      ? confirmAndSend(backend, { ...parts, followers }, dags)
      : preview.problem;
  }
  const signatures = parts.functions.flatMap(({ body: { name }, published, parameters: after }) => {
    const before = published?.parameters ?? [];
    return before.every((one) => after.includes(one)) ? [] : { name, before, after };
  });
  const reach = reachOf(preview.value, dags, triggers.value, changed);
  const followers = parts.followers.map(({ name }) => name);
  const { dag } = parts;
  const before = dags.find(({ name }) => name === dag?.name);
  const after = dag && toDagDetail(dag.document, dag.name, 0);
  const functions = blockSourcesOf(functionStoreOf(backend).getState());
  const open = after && {
    name: after.name,
    proposed: isUntitled(after.name) ? nameFromPath(changed, dags) : undefined,
    lines: [
      ...changeLinesOf(before, after),
      ...(before
        ? updateLinesOf({ ...before, functions }, (node) =>
            after.nodes.some(({ id, function: name }) => id === node.id && name !== node.function),
          )
        : []),
    ],
    blocks: before ? blockChangesOf({ ...before, functions }, { ...after, functions }) : [],
  };
  const fixedKeys = dag && fixedKeysOf(dag.document);
  const resumers =
    before && after
      ? resumersOf(dags, await namesInResumes(backend, after.name, dags), before, after)
      : [];
  const forgotten = before && after && (await loadForgottenItems(backend, before, after));
  if (forgotten?.ok === false) return forgotten.problem;
  const question = {
    kind: 'publish',
    ...reach,
    signatures,
    followers,
    open,
    resumers,
    fixedKeys,
    forgotten: forgotten?.value,
    replay: replayOf(bundleOf(parts), preview.value.updated),
  } as const;
  const choice = reach.changes.length > 0 ? await promptUser(question) : 'confirm';
  if (choice !== 'confirm') return choice === 'edited' ? 'changed-meanwhile' : 'ended';
  // The dialog gives a new DAG its name.
  const isNew = dag !== undefined && dag.etag === undefined;
  const named = isNew ? { ...parts, dag: { ...dag, name: documentStore.getState().name } } : parts;
  const response = await importBundle(backend, bundleOf(named));
  if (!response.ok) return isConflict(response) ? 'changed-meanwhile' : response.problem;
  if (changed.length > 0) await noteTriggersPublished(backend, named.dag?.name);
  await notePublished(backend, named);
  return 'ended';
}

/** Changes the draft before each attempt. Resolves to the problem if it cannot be published. */
type Prepare = () => Promise<Problem | undefined>;

async function attempt(backend: Backend, only?: FunctionName, prepare?: Prepare): Promise<Outcome> {
  await catchUp(backend);
  const refusal = await prepare?.();
  if (refusal !== undefined) return refusal;
  const functions = await checkDrafts(backend, only);
  if (functions === undefined) return 'ended';
  for (const { renames, published } of functions)
    if (!(await mayReplace(backend, renames.function, published))) return 'ended';
  // Another DAG may have been opened meanwhile, whose draft the user has not asked to publish.
  if (only === undefined && !documentStore.getState().isSaving) return 'ended';
  const open = only === undefined ? await dagToPublish(backend) : { dag: undefined };
  if (typeof open === 'string' || 'detail' in open) return open;
  const dags = await listDags(backend);
  if (!dags.ok) return dags.problem;
  const followers = dags.value
    .filter(({ name }) => name !== open.dag?.name)
    .filter((dag) => functions.some(({ renames }) => isAffected(dag, renames)))
    .map((dag) => withRenames(dag, functions));
  return confirmAndSend(backend, { functions, dag: open.dag, followers }, dags.value);
}

/** After a 412 the next attempt shows what the other person has published, and asks again. */
async function untilEnded(
  backend: Backend,
  only?: FunctionName,
  prepare?: Prepare,
): Promise<Problem | undefined> {
  const outcome = await attempt(backend, only, prepare);
  if (outcome === 'changed-meanwhile') return untilEnded(backend, only, prepare);
  return outcome === 'ended' ? undefined : outcome;
}

/** Publishes the open DAG and the functions that are shown. */
export const publishPrepared = (backend: Backend, prepare: Prepare): Promise<void> =>
  unlessAsking(async () => {
    if (!hasEditorDraft(backend)) return;
    documentStore.setState({ isSaving: true, saveProblem: undefined });
    const saveProblem = await untilEnded(backend, undefined, prepare).finally(() =>
      documentStore.setState({ isSaving: false }),
    );
    if (saveProblem !== undefined) documentStore.setState({ saveProblem });
  });

export const publishFunction = (backend: Backend, name: FunctionName): Promise<void> =>
  unlessAsking(async () => {
    if (draftOf(backend, name) === undefined) return;
    const problem = await untilEnded(backend, name);
    if (problem !== undefined) noteRefusal(backend, name, problem);
  });

export const compareFunction = (backend: Backend, name: FunctionName): Promise<unknown> =>
  unlessAsking(() =>
    mayReplace(backend, name, functionStoreOf(backend).getState().details.get(name)),
  );

export const compareWithNewer = (): Promise<unknown> =>
  unlessAsking(async () => {
    const { newer } = documentStore.getState();
    return newer !== undefined && keepsDag(newer);
  });
