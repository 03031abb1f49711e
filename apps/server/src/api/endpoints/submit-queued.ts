/**
 * Submits the run of an endpoint with `async` (docs/reference/endpoints.md#queueing-requests). Its function
 * can refuse a forged request only after the 202, so that request must not keep the idempotency key from the
 * true one.
 */
import { type BoundRequest, type InvocationService, within } from '@stormglass/control';
import { fail, type Failure, type Result } from '@stormglass/core';
import {
  DELIVERY_PART,
  keyAfterFailure,
  type RequestIdentity,
  type Timers,
} from '@stormglass/runtime';
import type { TriggerAddress } from './endpoint-address.ts';
import { isSuccess } from './respond.ts';

type Submit = InvocationService['submit'];

interface Delivery {
  readonly address: TriggerAddress;
  readonly timers: Pick<Timers, 'after'>;
  /** A digest of the whole request. */
  readonly digestOf: () => string;
}

/** Senders of webhooks give up after about ten seconds. */
const WAIT_MS_MAX = 3_000;

const UNDECIDED: Failure = {
  type: 'unavailable',
  detail: 'Another request with this idempotency key has not run yet. Try again.',
};

export async function submitQueued(
  { address, timers, digestOf }: Delivery,
  request: Result<BoundRequest>,
  first: RequestIdentity | undefined,
  options: Parameters<Submit>[3],
): ReturnType<Submit> {
  const { invocations, cluster } = address.services;
  if (first === undefined) return invocations.submit(request, first, true, options);
  const digest = digestOf();
  const digests = new Map(first.digests).set(DELIVERY_PART, digest);
  const isSame = (other: RequestIdentity | undefined): boolean =>
    other?.digests.get(DELIVERY_PART) === digest;
  for (let { key } = first; ;) {
    const made = await invocations.submit(request, { key, digests }, true, options);
    if (!made.ok) return made;
    const { value } = made;
    if (value.status === 'accepted' && value.isReplayed === undefined) return made;
    const earlier = value.status === 'accepted' ? value.invocation : value.answer.invocation;
    const { identity } = invocations.accepted.table.get(earlier)?.saved.request ?? {};
    // A later segment has an identity of its own, and its checkpoint has used the key up.
    if (identity?.key === key) {
      if (isSame(identity)) return made;
      const ended = invocations.whenSettled(earlier)?.then(() => true);
      if (ended === undefined || (await within(timers, WAIT_MS_MAX, ended)) !== true)
        return fail(UNDECIDED);
    }
    const recorded = await cluster.gateway.recall(key);
    // The run has left no answer, as after its cancellation in the queue. So the key is free.
    if (recorded === undefined) {
      if (identity?.key !== key) return made;
    } else if (
      isSame(recorded.identity) ||
      recorded.answer.isVoid !== true ||
      isSuccess(recorded.answer)
    )
      return made;
    // A record stays for its time, so the key continues under a name that all later repeats come to.
    else key = keyAfterFailure(first.key, recorded.answer.invocation);
  }
}
