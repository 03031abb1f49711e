/**
 * Detects accepted invocations that cause their own platform faults, and would otherwise be retried for days.
 * An unacknowledged message, or a call that gets no instance, is blamed on the run if it keeps happening and
 * nothing else explains it (ADR 31).
 */
import type { Failure, InvocationId, NodeId } from '@stormglass/core';
import { isUnansweredMail } from '../../protocol/values/failure.ts';
import { placementInProgress, scheduleOf } from '../state/attempt.ts';
import type { Invocation } from '../state/invocation.ts';
import { workersOf } from '../state/placement.ts';
import type { FaultContext } from './late-runs.ts';

const UNEXPLAINED_MAX = 10;
/** Matches the maximum number of accepted runs. Forgetting a count only gives a run more tries. */
const COUNTED_RUNS_MAX = 10_000;
/**
 * A call waits much longer than this for an instance, so an attempt younger than this cannot have caused the
 * wait.
 */
const NEIGHBOUR_US_MIN = 1_000_000;

export class OwnFaults {
  readonly #context: FaultContext;
  readonly #inFlight: () => Iterable<Invocation>;
  /** The number of unexplained faults of each run on this scheduler, ordered by first fault. */
  readonly #counts = new Map<InvocationId, number>();

  constructor(context: FaultContext, inFlight: () => Iterable<Invocation>) {
    this.#context = context;
    this.#inFlight = inFlight;
  }

  /** Returns the failure that a node reported, or a permanent failure if the run is to blame. */
  judge(invocation: Invocation, node: NodeId, failure: Failure): Failure {
    const { id, request } = invocation;
    if (request.isAccepted !== true || !this.#isUnexplained(invocation, node, failure))
      return failure;
    const count = (this.#counts.get(id) ?? 0) + 1;
    if (count >= UNEXPLAINED_MAX) {
      this.#counts.delete(id);
      const blame =
        `The run has failed like this ${count} times without an outage, so the run itself is ` +
        'assumed to be the cause.';
      return { ...failure, type: 'function-failed', detail: `${failure.detail} ${blame}` };
    }
    this.#counts.set(id, count);
    const [oldest = id] = this.#counts.keys();
    if (this.#counts.size > COUNTED_RUNS_MAX) this.#counts.delete(oldest);
    return failure;
  }

  #isUnexplained(invocation: Invocation, node: NodeId, failure: Failure): boolean {
    if (this.#context.hadOutageSince?.(invocation.time.startedUs) === true) return false;
    // A node fails as `overloaded` only when no instance is available.
    if (failure.type === 'overloaded') return !this.#hasNeighbour(invocation, node);
    // A node reports `no-placement` only from `cloud.invoke`, and placement does not consider the callee on
    // later tries either.
    return failure.type === 'no-placement' || isUnansweredMail(failure);
  }

  /**
   * Whether another run may be occupying the instances on the node's worker, which would explain this run's
   * wait.
   */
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
