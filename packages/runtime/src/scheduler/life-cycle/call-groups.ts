/**
 * Gathers a turn's calls of one linear DAG into a call group (ADR 43), which has one placement and one
 * message each way. Each member stays an invocation of its own, and any later attempt of it runs alone.
 */
import type { FunctionDefinition, Schedule } from '@stormglass/core';
import { GROUP_CALL_MS_MAX, GROUP_VALUES_LENGTH_MAX, GROUP_WORK_MS_MAX } from '../../limits.ts';
import type { Timers } from '../../ports/timers.ts';
import { isOneFunction } from '../../protocol/values/sub-dag.ts';
import type { Line } from '../queue/line.ts';
import type { Plan } from '../registry/plan.ts';
import { placementUnderWay } from '../state/attempt.ts';
import type { Invocation } from '../state/invocation.ts';
import { executorsOf, type Placement } from '../state/placement.ts';
import type { Fleet } from '../workers/fleet.ts';
import type { Dispatcher } from './dispatcher.ts';

interface CallGroupsOptions {
  readonly timers: Timers;
  readonly fleet: Fleet;
  readonly dispatcher: Dispatcher;
  /** As in `FunctionHost`. */
  readonly returnsAtOnce: (definition: FunctionDefinition) => boolean;
}

interface Member {
  readonly invocation: Invocation;
  readonly placement: Placement;
}

export class CallGroups {
  readonly #options: CallGroupsOptions;
  readonly #groupable = new WeakMap<Plan, boolean>();
  readonly #open = new Map<Plan, [Member, ...Member[]]>();
  #isTurnEndSet = false;

  constructor(options: CallGroupsOptions) {
    this.#options = options;
  }

  close(): void {
    this.#open.clear();
  }

  /** The schedule of the group that the invocation can join, if one is open. */
  scheduleFor(invocation: Invocation): Schedule | undefined {
    const first = this.#open.get(invocation.plan)?.[0];
    const fits =
      first !== undefined && isAlike(first.invocation, invocation) && isPlain(invocation);
    return fits ? first.placement.schedule : undefined;
  }

  /** Starts the placed attempt by the end of this turn. Returns `false` if the caller has to start it. */
  take(invocation: Invocation, placement: Placement, { workMs }: Line): boolean {
    const { plan } = invocation;
    const { schedule, sliceMs } = placement;
    const group = this.#open.get(plan);
    if (placement.reportsStart) {
      // The worker's report stands for all that was placed before.
      this.#send(plan);
      return false;
    }
    if (group === undefined)
      return workMs <= GROUP_CALL_MS_MAX && this.#openWith(invocation, placement);
    if (this.scheduleFor(invocation) !== schedule || group[0].placement.sliceMs !== sliceMs)
      return false;
    group.push({ invocation, placement });
    if (group.length * workMs >= GROUP_WORK_MS_MAX) this.#send(plan);
    return true;
  }

  #openWith(invocation: Invocation, placement: Placement): boolean {
    if (!this.#mayGroup(invocation.plan) || !isPlain(invocation)) return false;
    if (placement.isAlone || executorsOf(placement.schedule).length > 1) return false;
    this.#open.set(invocation.plan, [{ invocation, placement }]);
    if (!this.#isTurnEndSet) this.#options.timers.atTurnEnd(this.#onTurnEnd);
    this.#isTurnEndSet = true;
    return true;
  }

  readonly #onTurnEnd = (): void => {
    this.#isTurnEndSet = false;
    for (const plan of this.#open.keys()) this.#send(plan);
  };

  /** Leaves out the members that were cancelled or moved meanwhile. */
  #send(plan: Plan): void {
    const [first, ...others] = (this.#open.get(plan) ?? []).filter(
      ({ invocation, placement }) => placementUnderWay(invocation.attempt) === placement,
    );
    this.#open.delete(plan);
    if (first === undefined) return;
    const { fleet, dispatcher } = this.#options;
    // The attempts of a lost worker restart one by one, and the first may get here before the members' turn.
    if (executorsOf(first.placement.schedule).some((id) => fleet.executor(id) === undefined))
      return;
    dispatcher.start(first.invocation, first.placement, {
      others: others.length === 0 ? undefined : others.map(({ invocation }) => invocation),
    });
  }

  #mayGroup(plan: Plan): boolean {
    const { returnsAtOnce } = this.#options;
    const isGroupable =
      this.#groupable.get(plan) ??
      (isLinear(plan) && plan.definitions.values().every(returnsAtOnce));
    this.#groupable.set(plan, isGroupable);
    return isGroupable;
  }
}

/**
 * Whether each node is one call that passes its whole result to the next. Branches are placed apart, a
 * limited space meters each attempt, and a lent worker may be of the last release.
 */
function isLinear({ dag: { nodes, edges }, order, limits, needs, hasTimedNodes }: Plan): boolean {
  if (limits.isLimited || needs !== undefined || hasTimedNodes) return false;
  const senders = new Set(edges.map(({ from }) => from));
  return (
    nodes.every((node) => isOneFunction(node) && node.retry === undefined) &&
    senders.size === nodes.length - 1 &&
    edges.every(
      ({ from, to, parameter, when, value }) =>
        order[order.indexOf(from) + 1] === to &&
        parameter !== undefined &&
        (when ?? value) === undefined,
    )
  );
}

const isAlike = (one: Invocation, other: Invocation): boolean =>
  one.level === other.level && one.request.trace === other.request.trace;

/** Whether the attempt's start differs from another's only in its id, its short arguments and its time. */
function isPlain({ attempt, request, isSequential }: Invocation): boolean {
  const { sessionToken, secrets, store, stream, given, only, depth, firstRun } = request;
  const special = sessionToken ?? secrets ?? store ?? stream ?? given ?? only ?? depth ?? firstRun;
  if (special !== undefined || attempt.number > 1 || isSequential) return false;
  if (request.isDryRun === true || request.keepsResults === true) return false;
  let length = 0;
  for (const parameters of request.arguments.values()) {
    for (const argument of parameters.values())
      length += 'ref' in argument ? Infinity : argument.value.length;
  }
  return length <= GROUP_VALUES_LENGTH_MAX;
}
