/** Builds the plan of Send traffic for a published DAG. */
import { type ApiResult, getDag, listDags, listExamples, listFunctions } from '@stormglass/client';
import type { DagName } from '@stormglass/core';
import type { Backend } from '../backend/backend.ts';
import { calleesOf } from '../document/callees.ts';
import { exampleOf } from '../run/form/example-of.ts';
import { argumentFieldsOf } from '../run/form/invocation-form.ts';
import type { TrafficPlan } from './traffic-plan.ts';
import { planOf } from './traffic-settings.ts';

export async function loadPlan(backend: Backend, name: DagName): Promise<ApiResult<TrafficPlan>> {
  const [dag, functions, examples] = await Promise.all([
    getDag(backend, name),
    listFunctions(backend),
    listExamples(backend),
  ]);
  if (!dag.ok) return dag;
  if (!functions.ok) return functions;
  const byName = new Map(functions.value.map((summary) => [summary.name, summary]));
  const hasSubDag = dag.value.nodes.some((node) => node.dag !== undefined);
  const listed = hasSubDag ? await listDags(backend) : undefined;
  if (listed?.ok === false) return listed;
  const callees = calleesOf(byName, listed && new Map(listed.value.map((one) => [one.name, one])));
  const example = examples.ok ? exampleOf(name, examples.value) : undefined;
  return { ok: true, value: planOf(dag.value, argumentFieldsOf(dag.value, callees), example) };
}
