/** Builds the plan of Send traffic for a published DAG, or for its draft. */
import { type ApiResult, getDag, listDags, listExamples, listFunctions } from '@stormglass/client';
import type { DagName } from '@stormglass/core';
import type { Backend } from '../backend/backend.ts';
import { calleesOf } from '../document/callees.ts';
import { getDocument } from '../document/document-store.ts';
import { toDagDetail } from '../document/document.ts';
import { draftedFunctions, functionStoreOf } from '../document/function-store.ts';
import { exampleOf } from '../run/form/example-of.ts';
import { argumentFieldsOf } from '../run/form/invocation-form.ts';
import type { TrafficPlan } from './traffic-plan.ts';
import { planOf } from './traffic-settings.ts';

/** @param isOfDraft the inputs are those of the open document, which must be this DAG */
export async function loadPlan(
  backend: Backend,
  name: DagName,
  isOfDraft: boolean,
): Promise<ApiResult<TrafficPlan>> {
  const [published, listedFunctions, examples] = await Promise.all([
    getDag(backend, name),
    listFunctions(backend),
    listExamples(backend),
  ]);
  if (!published.ok) return published;
  if (!listedFunctions.ok) return listedFunctions;
  const dag = isOfDraft ? toDagDetail(getDocument(), name, 0) : published.value;
  const functions = new Map(listedFunctions.value.map((summary) => [summary.name, summary]));
  const drafted = draftedFunctions({ ...functionStoreOf(backend).getState(), functions });
  const hasSubDag = dag.nodes.some((node) => node.dag !== undefined);
  const listed = hasSubDag ? await listDags(backend) : undefined;
  if (listed?.ok === false) return listed;
  const dags = listed && new Map(listed.value.map((one) => [one.name, one]));
  const callees = calleesOf((isOfDraft && drafted) || functions, dags);
  const example = examples.ok ? exampleOf(name, examples.value) : undefined;
  return { ok: true, value: planOf(published.value.name, argumentFieldsOf(dag, callees), example) };
}
