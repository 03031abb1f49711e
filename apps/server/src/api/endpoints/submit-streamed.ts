/**
 * Submits the run of an endpoint whose response may leave before the run's end: in chunks, or ahead of the
 * work of `waitUntil`.
 */
import type { ServerResponse } from 'node:http';
import type { BoundRequest, InvocationService } from '@stormglass/control';
import { type Failure, type Result, succeed } from '@stormglass/core';
import type { RequestIdentity, Timers } from '@stormglass/runtime';
import type { TriggerAddress } from './endpoint-address.ts';
import type { Route } from './route-table.ts';
import { StreamedResponse } from './streamed-response.ts';

type Submit = InvocationService['submit'];

interface Caller {
  readonly address: TriggerAddress;
  readonly route: Route;
  readonly response: ServerResponse;
  readonly timers: Pick<Timers, 'after'>;
}

const NO_ANSWER: Failure = { type: 'internal', detail: 'The run produced no response.' };

/** A repeat of a request with an idempotency key needs a stored answer, so that is never sent in chunks. */
function modeOf(
  { route: { http }, response }: Caller,
  { target }: BoundRequest,
  identity: RequestIdentity | undefined,
): BoundRequest['stream'] {
  if (http.stream === true) {
    if (identity !== undefined) return 'whole';
    return response.req.method === 'HEAD' ? 'head' : 'live';
  }
  if (identity === undefined && target.kind === 'function') return 'early';
  return 'committed';
}

/** Ends a response that has begun. Any other is left to the caller, as after `submit`. */
export async function submitStreamed(
  caller: Caller,
  bound: Result<BoundRequest>,
  identity: RequestIdentity | undefined,
  options: Parameters<Submit>[3],
): ReturnType<Submit> {
  const { address, route, response, timers } = caller;
  const { invocations, catalog, cluster } = address.services;
  const stream = bound.ok ? modeOf(caller, bound.value, identity) : undefined;
  if (!bound.ok || stream === undefined || catalog.mayWait(bound.value.target))
    return invocations.submit(bound, identity, false, options);
  const id = invocations.newId(true);
  const streamed = new StreamedResponse(id, route, response, timers);
  const stopListening = cluster.client.outbound.listen(id, streamed);
  const request = succeed({ ...bound.value, stream });
  let failure: Failure | undefined = NO_ANSWER;
  try {
    const made = await invocations.submit(request, identity, false, { ...options, id });
    if (made.ok && made.value.status === 'ended') ({ failure } = made.value.answer);
    return made;
  } finally {
    stopListening();
    streamed.end(failure);
  }
}
