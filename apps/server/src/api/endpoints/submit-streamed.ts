/**
 * Submits the run of an endpoint whose response may leave before the run's end: in chunks, or ahead of the
 * work of `waitUntil`.
 */
import type { ServerResponse } from 'node:http';
import type { BoundRequest, InvocationService } from '@stormglass/control';
import { type Failure, type Result, succeed } from '@stormglass/core';
import type { RequestIdentity } from '@stormglass/runtime';
import type { Address } from './endpoint-address.ts';
import type { Route } from './route-table.ts';
import { StreamedResponse } from './streamed-response.ts';

type Submit = InvocationService['submit'];

interface Caller {
  readonly address: Address;
  readonly route: Route;
  readonly response: ServerResponse;
}

const NO_ANSWER: Failure = { type: 'internal', detail: 'The run has left no answer.' };

/** Ends a response that has begun. Any other is left to the caller, as after `submit`. */
export async function submitStreamed(
  { address, route, response }: Caller,
  bound: Result<BoundRequest>,
  identity: RequestIdentity | undefined,
  options: Parameters<Submit>[3],
): ReturnType<Submit> {
  const { invocations, catalog, cluster } = address.services;
  const isStream = route.http.stream === true;
  if (!bound.ok || catalog.mayWait(bound.value.target))
    return invocations.submit(bound, identity, false, options);
  // A repeat of the request needs a stored answer, which only the run's end makes.
  if (identity !== undefined) {
    const whole = isStream ? succeed({ ...bound.value, stream: 'whole' } as const) : bound;
    return invocations.submit(whole, identity, false, options);
  }
  const id = invocations.newId(true);
  const streamed = new StreamedResponse(id, route, response);
  const stopListening = cluster.client.outbound.listen(id, streamed);
  const request = succeed({ ...bound.value, stream: isStream ? 'live' : 'early' } as const);
  let failure: Failure | undefined = NO_ANSWER;
  try {
    const made = await invocations.submit(request, undefined, false, { ...options, id });
    if (made.ok && made.value.status === 'ended') ({ failure } = made.value.answer);
    return made;
  } finally {
    stopListening();
    streamed.end(failure);
  }
}
