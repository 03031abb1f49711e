/** Hooks that load triggers, their runs and the ports of their targets. */
import { getDag, listDags, listFunctions, listInvocations, listTriggers } from '@stormglass/client';
import type { DagDetail, TriggerDetail } from '@stormglass/contract';
import type { Subject } from '../../base/address/addresses.ts';
import { useAddressQuery } from '../../base/address/use-address-query.ts';
import { nowOf, useBackend } from '../../base/backend/backend.ts';
import { POLL_INTERVAL_MS, useRequest } from '../../base/backend/queries.ts';
import { useNowMs } from '../../base/backend/use-now-ms.ts';
import { type Graph, type OpenPort, openPortsOf } from './open-ports.ts';

/** Counting reads a day's runs, so it is repeated less often than a list. */
const COUNT_INTERVAL_MS = 15_000;

export const useNow = (): Date => new Date(useNowMs(true, 1_000));

/** `shown`: those of the subject, or all without one. `chosen`: the one in the address, else the first. */
export function useTriggers(subject: Subject | undefined) {
  const backend = useBackend();
  const named = useAddressQuery()['trigger'];
  const { value: all, problem } = useRequest(
    ['triggers'],
    () => listTriggers(backend),
    POLL_INTERVAL_MS,
  );
  const shown = all?.filter((one) => subject === undefined || one[subject.kind] === subject.name);
  return { all, shown, problem, chosen: shown?.find(({ name }) => name === named) ?? shown?.[0] };
}

/** The number of the trigger's runs since midnight, and the last of them. */
export function useRunsToday({ name }: TriggerDetail) {
  const backend = useBackend();
  const from = new Date(nowOf(backend).setHours(0, 0, 0, 0)).toISOString();
  const { value } = useRequest(
    ['runs today', name, from],
    () => listInvocations(backend, { trigger: name, from, limit: 1, with: 'total' }),
    COUNT_INTERVAL_MS,
  );
  return { total: value?.total, last: value?.invocations[0] };
}

/** The ports of the target as it is saved; `undefined` until that has loaded. */
export function useOpenPorts(target: Subject | undefined): readonly OpenPort[] | undefined {
  const backend = useBackend();
  const functions = useRequest(
    ['functions'],
    () => listFunctions(backend),
    COUNT_INTERVAL_MS,
  ).value;
  const { kind, name = '' } = target ?? {};
  const alone: Graph = { nodes: name === '' ? [] : [{ id: name, function: name }], edges: [] };
  const graph = useRequest<Graph>(
    ['graph', kind, name],
    () => (kind === 'dag' ? getDag(backend, name) : Promise.resolve({ ok: true, value: alone })),
    COUNT_INTERVAL_MS,
  ).value;
  const hasSubDags = graph?.nodes.some((node) => node.dag !== undefined) === true;
  const dags = useRequest<readonly DagDetail[]>(
    ['sub-dags', hasSubDags],
    () => (hasSubDags ? listDags(backend) : Promise.resolve({ ok: true, value: [] })),
    COUNT_INTERVAL_MS,
  ).value;
  return (
    functions &&
    graph &&
    dags &&
    openPortsOf(
      graph,
      (one) => functions.find((f) => f.name === one),
      (one) => dags.find((dag) => dag.name === one),
    )
  );
}
