/** The experiment, still without data, of a DAG or function with this browser's drafts, inputs and level. */
import { type Experiment, secondRun } from '@stormglass/contract/lab';
import { canonicalJson, DEFAULT_LEVEL } from '@stormglass/core';
import { programOf } from '@stormglass/lab/races';
import type { Subject } from '../../../base/address/addresses.ts';
import type { Backend } from '../../../base/backend/backend.ts';
import { calleesOf } from '../../../base/document/callees.ts';
import { formOf, openForm } from '../../../base/document/run-form-store.ts';
import {
  type ArgumentField,
  argumentFieldsOf,
  argumentsOf,
  typedTexts,
} from '../../../base/run/form/invocation-form.ts';
import { takeLastExperiment } from '../lab-store.ts';
import { lastInputs, loadTarget, withTarget } from './load-target.ts';
import { lastResponses } from './recorded-responses.ts';
import { checkedExperiment } from './sources.ts';

/** Neither the form in Edit nor the history has a value for each required parameter. */
export class MissingInputs extends Error {
  readonly fields: readonly ArgumentField[];
  readonly texts: ReadonlyMap<string, string>;

  constructor(message: string, { fields, texts }: Pick<MissingInputs, 'fields' | 'texts'>) {
    super(message);
    this.fields = fields;
    this.texts = texts;
  }
}

/** The name under which typed inputs are kept. A function's cannot be that of a DAG. */
export const formNameOf = ({ kind, name }: Subject): string =>
  kind === 'dag' ? name : `${name}()`;

/** The newest run fills a form that is empty, or else the required fields that are. */
async function inputsOf(backend: Backend, subject: Subject, fields: readonly ArgumentField[]) {
  const typed = formOf(formNameOf(subject)).texts;
  const empty = fields.filter(({ id }) => (typed.get(id) ?? '').trim() === '');
  const wanted = empty.filter(({ isRequired }) => isRequired || typed.size === 0);
  const last = typedTexts(
    wanted.length === 0 ? {} : await lastInputs(backend, { [subject.kind]: subject.name }),
  );
  const texts = new Map([...typed, ...wanted.map(({ id }) => [id, last.get(id) ?? ''] as const)]);
  const inputs = argumentsOf(fields, texts);
  if (!inputs.ok) throw new MissingInputs([...inputs.errors.values()].join(' '), { fields, texts });
  return inputs.arguments;
}

/** The runs that were added before a visit to Edit, with today's code. A copy of the main run stays one. */
async function withRunsOf(backend: Backend, fresh: Experiment, last: Experiment) {
  const isCopy = (run: Experiment['runs'][number]) =>
    run.dag === last.dag.name && canonicalJson(run.arguments) === canonicalJson(last.arguments);
  const targets = await Promise.all(last.runs.map((run) => loadTarget(backend, run)));
  return {
    ...targets.reduce((known, target) => withTarget(known, target), fresh),
    runs: last.runs.map((run) => (isCopy(run) ? { ...run, arguments: fresh.arguments } : run)),
  };
}

export async function dagExperiment(backend: Backend, subject: Subject): Promise<Experiment> {
  const { kind, name } = subject;
  const { graph, functions, subDags } = await loadTarget(backend, { [kind]: name });
  const { nodes, edges = [] } = graph;
  openForm(formNameOf(subject));
  const fields = argumentFieldsOf(
    { nodes, edges },
    calleesOf(
      new Map(functions.map((fn) => [fn.name, fn])),
      new Map(
        [...subDags].map(([dag, body]) => [dag, { nodes: body.nodes, edges: body.edges ?? [] }]),
      ),
    ),
  );
  const inputs = await inputsOf(backend, subject, fields);
  // People find a bug, fix it in Edit, and come back to search again.
  const last = takeLastExperiment(name);
  const mayFetch = functions.some(({ source }) => /\bfetch\b/u.test(source));
  const fresh = checkedExperiment({
    rule: last?.rule,
    responses: last?.responses ?? (mayFetch ? await lastResponses(backend, subject) : undefined),
    ...programOf(name, graph, { functions, subDags }),
    arguments: inputs,
    level: graph.consistency ?? DEFAULT_LEVEL,
  });
  const hasSameNodes =
    last?.dag.nodes.length === nodes.length &&
    last.dag.nodes.every((old) =>
      nodes.some((node) => node.id === old.id && node.function === old.function),
    );
  const doubled = { ...fresh, runs: [secondRun(fresh)] };
  // An added run may be of a DAG or function that has been deleted since.
  return hasSameNodes ? withRunsOf(backend, fresh, last).catch(() => doubled) : doubled;
}
