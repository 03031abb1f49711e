/**
 * Finds the accepted invocations that cause their own faults, and would be sent again for days. A message
 * without a receipt, or a call without an instance, is the run's doing if it keeps happening while nothing
 * else explains it (ADR 31).
 */
import type { Failure, InvocationId, NodeId } from '@stormglass/core';
import { isUnansweredMail } from '../../protocol/values/failure.ts';
import { placementInProgress, scheduleOf } from '../state/attempt.ts';
import type { Invocation } from '../state/invocation.ts';
import { workersOf } from '../state/placement.ts';
import type { FaultContext } from './late-runs.ts';

const UNEXPLAINED_MAX = 10;
/** As many as may be accepted. Forgetting a count only grants a run more tries. */
const COUNTED_RUNS_MAX = 10_000;
/** A call waits much longer than this for an instance, so a younger attempt has not kept it waiting. */
const NEIGHBOUR_US_MIN = 1_000_000;

export class OwnFaults {
  readonly #context: FaultContext;
  readonly #inFlight: () => Iterable<Invocation>;
  /** The unexplained faults of each run on this scheduler, the run with the oldest first. */
  readonly #counts = new Map<InvocationId, number>();

  constructor(context: FaultContext, inFlight: () => Iterable<Invocation>) {
    this.#context = context;
    this.#inFlight = inFlight;
  }

  /** Returns the failure that a node has reported, or a permanent one in its place. */
  judge(invocation: Invocation, node: NodeId, failure: Failure): Failure {
    const { id, request } = invocation;
    if (request.isAccepted !== true || !this.#isUnexplained(invocation, node, failure))
      return failure;
    const count = (this.#counts.get(id) ?? 0) + 1;
    if (count >= UNEXPLAINED_MAX) {
      this.#counts.delete(id);
      const blame = `The run has failed like this ${count} times without an outage, so it is taken for the cause.`;
      return { ...failure, type: 'function-failed', detail: `${failure.detail} ${blame}` };
    }
    this.#counts.set(id, count);
    const [oldest = id] = this.#counts.keys();
    if (this.#counts.size > COUNTED_RUNS_MAX) this.#counts.delete(oldest);
    return failure;
  }

  #isUnexplained(invocation: Invocation, node: NodeId, failure: Failure): boolean {
    if (this.#context.hadOutageSince?.(invocation.time.startedUs) === true) return false;
    // A node is `overloaded` only for want of an instance.
    if (failure.type === 'overloaded') return !this.#hasNeighbour(invocation, node);
    // A node reports `no-placement` only from `cloud.invoke`, and no further try is placed for the callee.
    return failure.type === 'no-placement' || isUnansweredMail(failure);
  }

  /** Whether another run may hold the instances of the node's worker, so that this one waits its turn. */
  #hasNeighbour({ id, attempt }: Invocation, node: NodeId): boolean {
    const worker = scheduleOf(attempt).get(node)?.worker;
    if (worker === undefined) return true;
    const untilUs = this.#context.ports.clock.nowUs() - NEIGHBOUR_US_MIN;
    for (const other of this.#inFlight()) {
      const placement = placementInProgress(other.attempt);
      if (other.id === id || placement === undefined || placement.placedUs > untilUs) continue;
      if (workersOf(placement.schedule).includes(worker)) return true;
    }
    return false;
  }
}
