/** The responses that a recorded run got, for its experiment. Play asks for those that are missing. */
import { type Client, getRecordedResponse, getTrace } from '@stormglass/client';
import type { InvocationTrace, RecordOf } from '@stormglass/contract';
import { experiment, type LabResponse } from '@stormglass/contract/lab';
import { replacePlaceholders, unsignedPlaceholderOf } from '@stormglass/core';
import type { Backend } from '../../../base/backend/backend.ts';
import type { Subject } from '../../../base/address/addresses.ts';
import { findLastRun } from '../../../base/backend/last-run.ts';

/** Each takes a request to the server. */
const RESPONSES_MAX = 200;

/** In the Lab, `cloud.secret` gives placeholders without the server's tag. */
const withLabPlaceholders = (text: string): string =>
  replacePlaceholders(text, (_, name) => unsignedPlaceholderOf(undefined, name));

export async function loadResponses(
  client: Client,
  { invocation, events }: InvocationTrace,
): Promise<LabResponse[] | undefined> {
  const requests = new Map<number, RecordOf<'fetch.finished'>>();
  for (const event of events)
    if (event.kind === 'fetch.finished' && event.request !== undefined)
      requests.set(event.request, event);
  const inOrder = [...requests].toSorted(([a], [b]) => a - b).slice(0, RESPONSES_MAX);
  const loaded = await Promise.all(
    inOrder.map(async ([request, { node, method, url }]) => {
      const answer = await getRecordedResponse(client, invocation, request);
      return answer.ok ? [{ node, method, url, ...answer.value }] : [];
    }),
  );
  const responses = loaded.flat();
  if (responses.length === 0) return undefined;
  return experiment.shape.responses.parse(
    JSON.parse(withLabPlaceholders(JSON.stringify(responses))),
  );
}

/**
 * The responses of the DAG's newest run. Without them, the Lab would find no key that is read after a
 * request.
 */
export async function lastResponses(
  backend: Backend,
  { kind, name }: Subject,
): Promise<LabResponse[] | undefined> {
  const page = await findLastRun(backend, { [kind]: name });
  const last = page.ok ? page.value.invocations[0] : undefined;
  const trace = last && (await getTrace(backend, last.invocation));
  return trace?.ok === true ? loadResponses(backend, trace.value) : undefined;
}
