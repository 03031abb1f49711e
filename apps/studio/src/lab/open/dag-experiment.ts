/** The experiment, still without data, of a DAG as this browser has it: drafts, inputs and level. */
import { getFunction, previewFunction } from '@stormglass/client';
import type { DagBody, FunctionDetail } from '@stormglass/contract';
import type { Experiment } from '@stormglass/contract/lab';
import type { Backend } from '../../backend/backend.ts';
import { documentOf, documentStore } from '../../document/document-store.ts';
import { toDagBody } from '../../document/document.ts';
import { functionStoreOf } from '../../document/function-store.ts';
import { fetchDag } from '../../document/open-document.ts';
import { formOf, openForm } from '../../document/run-form-store.ts';
import { hasChanges, readStored } from '../../document/stored-document.ts';
import { currentDocument } from '../../document/undo-history.ts';
import { argumentFieldsOf, argumentsOf } from '../../run/form/invocation-form.ts';
import { takeLastExperiment } from '../lab-store.ts';
import { programOf } from './program.ts';
import { answerOf, checkedExperiment } from './sources.ts';

async function loadGraph(backend: Backend, name: string): Promise<DagBody> {
  const open = documentStore.getState();
  if (open.name === name && open.phase.status === 'open') return toDagBody(documentOf(open));
  const stored = readStored(name);
  if (stored !== undefined && hasChanges(stored)) return toDagBody(currentDocument(stored.history));
  return answerOf(fetchDag(backend, name, stored));
}

/** The server analyses a draft without saving it, since its parameters may have changed. */
async function loadFunction(backend: Backend, name: string): Promise<FunctionDetail> {
  const saved = { ...(await answerOf(getFunction(backend, name))), name };
  const draft = functionStoreOf(backend).getState().drafts.get(name);
  if (draft === undefined) return saved;
  const code = { source: draft.source, language: draft.language };
  const preview = await previewFunction(backend, name, code);
  if (!preview.ok) throw new Error(`The draft of ${name} cannot run: ${preview.problem.detail}`);
  return {
    ...saved,
    ...code,
    parameters: preview.value.parameters,
    optional: preview.value.optional,
  };
}

export async function dagExperiment(backend: Backend, name: string): Promise<Experiment> {
  const graph = await loadGraph(backend, name);
  const { nodes, edges = [] } = graph;
  const names = [...new Set(nodes.map((node) => node.function))];
  const functions = await Promise.all(names.map((one) => loadFunction(backend, one)));
  openForm(name);
  const form = formOf(name);
  const fields = argumentFieldsOf(
    { nodes, edges },
    new Map(functions.map((one) => [one.name, one])),
  );
  const inputs = argumentsOf(fields, form.texts);
  if (!inputs.ok) {
    const [first] = inputs.errors.values();
    throw new Error(`${first} The Lab takes its inputs from the form in Edit.`);
  }
  // People find a bug, mend it in Edit, and come back to search again.
  const last = takeLastExperiment(name);
  const hasSameNodes =
    last?.dag.nodes.length === nodes.length &&
    last.dag.nodes.every((old) =>
      nodes.some((node) => node.id === old.id && node.function === old.function),
    );
  return checkedExperiment({
    rule: last?.rule,
    runs: hasSameNodes ? last.runs : [],
    ...programOf(name, graph, functions),
    arguments: inputs.arguments,
    level: form.level ?? graph.consistency ?? 'lww',
  });
}
