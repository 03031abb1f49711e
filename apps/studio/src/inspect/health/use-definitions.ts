/** The space's DAGs, functions and triggers, kept up to date, and who uses which function. */
import { listDags, listFunctions, listTriggers } from '@stormglass/client';
import type { DagDetail, TriggerDetail } from '@stormglass/contract';
import { useBackend } from '../../base/backend/backend.ts';
import { useRequest } from '../../base/backend/queries.ts';
import { HEALTH_INTERVAL_MS } from '../../base/backend/use-health.ts';
import { useOwnFunctions } from '../../base/blocks/use-block-functions.ts';

export function useDefinitions() {
  const backend = useBackend();
  const dags = useRequest(['dags'], () => listDags(backend), HEALTH_INTERVAL_MS);
  const functions = useRequest(['functions'], () => listFunctions(backend), HEALTH_INTERVAL_MS);
  const triggers = useRequest(['triggers'], () => listTriggers(backend), HEALTH_INTERVAL_MS);
  return {
    dags: dags.value,
    functions: useOwnFunctions(functions.value),
    triggers: triggers.value,
    problem: dags.problem ?? functions.problem ?? triggers.problem,
  };
}

export type Definitions = ReturnType<typeof useDefinitions>;

export interface Users {
  readonly dags: readonly DagDetail[];
  readonly triggers: readonly TriggerDetail[];
}

export const usersOf = (name: string, { dags = [], triggers = [] }: Definitions): Users => ({
  dags: dags.filter(({ nodes }) => nodes.some((node) => node.function === name)),
  triggers: triggers.filter((trigger) => trigger.function === name),
});
