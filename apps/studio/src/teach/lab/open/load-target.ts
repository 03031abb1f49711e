/** The DAGs and functions of the space as this browser has them, drafts included, and their last inputs. */
import { getFunction, getInvocation, previewFunction } from '@stormglass/client';
import type { DagBody, InvocationStatus } from '@stormglass/contract';
import type { Experiment, RunTarget } from '@stormglass/contract/lab';
import { programOf } from '@stormglass/lab/races';
import type { Backend } from '../../../base/backend/backend.ts';
import { findLastRun, listNewestRuns } from '../../../base/backend/last-run.ts';
import { documentOf, documentStore } from '../../../base/document/document-store.ts';
import { toDagBody } from '../../../base/document/document.ts';
import { functionStoreOf } from '../../../base/document/function-store.ts';
import { fetchDag } from '../../../base/document/open-document.ts';
import { hasChanges, readStored } from '../../../base/document/stored-document.ts';
import { currentDocument } from '../../../base/document/undo-history.ts';
import { type Callees, loadCallees } from './load-callees.ts';
import { inputsOfRun } from './run-inputs.ts';
import { unwrapResponse, checkedExperiment } from './sources.ts';
import { type RunnableFunction, withArtifact } from './with-artifact.ts';

async function loadGraph(backend: Backend, name: string): Promise<DagBody> {
  const open = documentStore.getState();
  if (open.name === name && open.phase.status === 'open') return toDagBody(documentOf(open));
  const stored = readStored(name);
  if (stored !== undefined && hasChanges(stored)) return toDagBody(currentDocument(stored.history));
  return unwrapResponse(fetchDag(backend, name, stored));
}

/** The server analyses a draft without saving it, since its parameters may have changed. */
async function loadFunction(backend: Backend, name: string): Promise<RunnableFunction> {
  const draft = functionStoreOf(backend).getState().drafts.get(name);
  const saved = draft?.unpublished ?? {
    ...(await unwrapResponse(getFunction(backend, name))),
    name,
  };
  if (draft === undefined) return withArtifact(backend, saved);
  const code = { source: draft.source, language: draft.language };
  const preview = await previewFunction(backend, name, { ...code, files: saved.files });
  if (!preview.ok) throw new Error(`The draft of ${name} cannot run: ${preview.problem.detail}`);
  if (preview.value.artifactBytes !== undefined)
    throw new Error(
      `Publish ${name} first: it imports something, and the Lab cannot build a draft.`,
    );
  return {
    ...saved,
    ...code,
    parameters: preview.value.parameters,
    optional: preview.value.optional,
  };
}

export interface LoadedTarget extends Callees {
  readonly target: RunTarget;
  /** For a function, one node with the function's name, and the function's level and failure handler. */
  readonly graph: DagBody;
}

export async function loadTarget(backend: Backend, target: RunTarget): Promise<LoadedTarget> {
  const { dag, function: alone = '' } = target;
  const graph =
    dag === undefined ? { nodes: [{ id: alone, function: alone }] } : await loadGraph(backend, dag);
  const callees = await loadCallees(
    { function: (name) => loadFunction(backend, name), dag: (name) => loadGraph(backend, name) },
    graph,
  );
  const { onFailure, consistency } = callees.functions.find(({ name }) => name === alone) ?? {};
  return {
    target,
    graph: { ...graph, ...(onFailure && { onFailure }), ...(consistency && { consistency }) },
    ...callees,
  };
}

/** Adds the graph and code that the experiment lacks. What it has, perhaps edited in the Lab, stays. */
export function withTarget(
  known: Experiment,
  { target, graph, functions, subDags }: LoadedTarget,
): Experiment {
  const lacking = functions.filter(({ name }) => known.functions.every((fn) => fn.name !== name));
  const added = checkedExperiment(
    programOf(target.dag ?? known.dag.name, graph, { functions: lacking, subDags }),
  );
  const names = new Set([known.dag, ...known.dags].map(({ name }) => name));
  return {
    ...known,
    dags: [...known.dags, ...[added.dag, ...added.dags].filter(({ name }) => !names.has(name))],
    functions: [...known.functions, ...added.functions],
  };
}

const RECENT_RUNS = 20;

/** A DAG's dry run may be of one node, and then has that node's arguments. */
const isWhole = ({ dag, isDryRun }: InvocationStatus) => dag === undefined || isDryRun !== true;

/** The arguments of the newest run; empty if the history has none. */
export async function lastInputs(
  backend: Backend,
  target: RunTarget,
): Promise<Experiment['arguments']> {
  const query = { dag: target.dag, function: target.function, limit: RECENT_RUNS };
  const page = await findLastRun(backend, query);
  const listed = page.ok ? page.value.invocations.find(isWhole) : undefined;
  if (listed?.argumentsPreview === undefined)
    return listed === undefined ? {} : inputsOfRun(listed);
  const whole = await getInvocation(backend, listed.invocation);
  return whole.ok ? inputsOfRun(whole.value) : {};
}

/** The arguments of the DAG's latest runs, the newest first, without those that are too long for a list. */
export async function recentInputs(backend: Backend, dag: string) {
  const { invocations } = await unwrapResponse(
    listNewestRuns(backend, { dag, limit: RECENT_RUNS }),
  );
  return invocations
    .filter((run) => run.argumentsPreview === undefined && isWhole(run))
    .map((run) => inputsOfRun(run));
}
