/** Runs one function with its unpublished code, as a dry run that holds, and loads what it did. */
import { type ApiResult, invokeDag, invokeFunction } from '@stormglass/client';
import type { FunctionDetail, HoldOptions, InvocationResult } from '@stormglass/contract';
import { checkBlockForm, type DagNode, type InvocationId } from '@stormglass/core';
import type { Backend } from '../../base/backend/backend.ts';
import { type FunctionCode, withCode } from '../../base/document/function-store.ts';
import { loadNodeOfRun } from './load-run.ts';
import type { Place } from './place.ts';
import type { Trial } from './ResultPane.tsx';
import { noteAllowedToSend } from '../../base/run/held/held-requests.ts';
import { mocksOf } from '../../base/run/held/mock-store.ts';

const DRY = { dryRun: 'hold' } as const;

/** Such a node does more than call its function once, so it runs as a DAG of one node. */
const hasOptions = ({ each, repeat, retry, timeoutMs }: DagNode): boolean =>
  (each ?? repeat ?? retry ?? timeoutMs) !== undefined;

/** The id of the run that an answer is about, also of one that has failed. A refusal has none. */
function invocationOf(response: ApiResult<InvocationResult>): ApiResult<InvocationId> {
  if (response.ok) return { ok: true, value: response.value.invocation };
  const { invocation } = response.problem;
  return typeof invocation === 'string' ? { ok: true, value: invocation } : response;
}

export async function runAlone(
  backend: Backend,
  saved: FunctionDetail,
  code: FunctionCode | undefined,
  place: Place | undefined,
  values: ReadonlyMap<string, unknown>,
  hold: Omit<HoldOptions, 'mockResponses'> = {},
): Promise<Trial> {
  const { name } = saved;
  const functions = code && [{ ...withCode(saved, code), name: saved.name }];
  const args = Object.fromEntries(values);
  const options = {
    consistency: place?.level,
    keepResults: true,
    hold: { ...hold, mockResponses: mocksOf(backend) },
  };
  const parameters = saved.parameters.map((port) => ({ name: port, required: false }));
  // The server takes a block's form only with a draft.
  const hasForm = checkBlockForm(name, values, () => parameters) !== undefined;
  const response =
    place !== undefined && (hasOptions(place.node) || hasForm)
      ? await invokeDag(
          backend,
          place.dag,
          {
            ...options,
            arguments: { [place.node.id]: args },
            draft: { dag: { nodes: [place.node] }, functions },
          },
          DRY,
        )
      : await invokeFunction(
          backend,
          name,
          { ...options, arguments: args, draft: functions && { functions } },
          DRY,
        );
  const started = invocationOf(response);
  if (!started.ok) return { problem: started.problem };
  if (hold.send !== undefined) noteAllowedToSend(started.value);
  const run = await loadNodeOfRun(backend, started.value, name, place?.node.id);
  if (run.ok) return { run: run.value };
  return { problem: response.ok ? run.problem : response.problem };
}
