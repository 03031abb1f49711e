/**
 * Gathers a turn's calls of one linear DAG into a call group (ADR 43), which has one placement and one
 * message each way. Each member stays an invocation of its own, and any later attempt of it runs alone.
 *
 * Any call may turn out to be long. So each worker gets a group, and calls spread as they would alone.
 */
import type { ExecutorId, FunctionDefinition, Schedule } from '@stormglass/core';
import { GROUP_CALL_MS_MAX, GROUP_VALUES_LENGTH_MAX, GROUP_WORK_MS_MAX } from '../../limits.ts';
import type { Timers } from '../../ports/timers.ts';
import { isOneFunction } from '../../protocol/values/sub-dag.ts';
import type { Line } from '../queue/line.ts';
import type { Plan } from '../registry/plan.ts';
import { placementUnderWay } from '../state/attempt.ts';
import type { Invocation } from '../state/invocation.ts';
import { executorsOf, type Placement } from '../state/placement.ts';
import { type Fleet, hasRoom, type WorkerState } from '../workers/fleet.ts';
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

interface Group {
  readonly executor: ExecutorId;
  readonly worker: WorkerState;
  readonly members: [Member, ...Member[]];
}

export class CallGroups {
  readonly #options: CallGroupsOptions;
  readonly #groupable = new WeakMap<Plan, boolean>();
  readonly #open = new Map<Plan, Set<Group>>();
  #isTurnEndSet = false;

  constructor(options: CallGroupsOptions) {
    this.#options = options;
  }

  close(): void {
    this.#open.clear();
  }

  /** The schedule of an open group that the invocation can join, if no worker with room has less load. */
  scheduleFor(invocation: Invocation): Schedule | undefined {
    const groups = this.#open.get(invocation.plan);
    if (groups === undefined || !isPlain(invocation)) return undefined;
    const { fleet } = this.#options;
    let leastLoad = Infinity;
    for (const worker of fleet.freeWorkers())
      if (hasRoom(worker)) leastLoad = Math.min(leastLoad, fleet.loadOf(worker));
    for (const { worker, members } of groups) {
      if (fleet.loadOf(worker) <= leastLoad && isAlike(members[0].invocation, invocation))
        return members[0].placement.schedule;
    }
    return undefined;
  }

  /** Starts the placed attempt by the end of this turn. Returns `false` if the caller has to start it. */
  take(invocation: Invocation, placement: Placement, { workMs }: Line): boolean {
    const { plan } = invocation;
    if (placement.reportsStart) {
      // The worker's report stands for all that was placed before.
      this.#sendAll(plan);
      return false;
    }
    if (workMs > GROUP_CALL_MS_MAX || !this.#mayGroup(plan) || !isPlain(invocation)) return false;
    const [executor, other] = executorsOf(placement.schedule);
    if (placement.isAlone || executor === undefined || other !== undefined) return false;
    const member = { invocation, placement };
    for (const group of this.#open.get(plan) ?? []) {
      if (group.executor !== executor || !fits(group, member)) continue;
      group.members.push(member);
      if (group.members.length * workMs >= GROUP_WORK_MS_MAX) this.#send(plan, group);
      return true;
    }
    return this.#openWith(member, executor);
  }

  #openWith(member: Member, executor: ExecutorId): boolean {
    const { fleet, timers } = this.#options;
    const { plan } = member.invocation;
    const state = fleet.executor(executor);
    const worker = state && fleet.worker(state.worker);
    if (worker === undefined) return false;
    const groups = this.#open.get(plan) ?? new Set<Group>();
    this.#open.set(plan, groups.add({ executor, worker, members: [member] }));
    if (!this.#isTurnEndSet) timers.atTurnEnd(this.#onTurnEnd);
    this.#isTurnEndSet = true;
    return true;
  }

  readonly #onTurnEnd = (): void => {
    this.#isTurnEndSet = false;
    for (const plan of this.#open.keys()) this.#sendAll(plan);
  };

  #sendAll(plan: Plan): void {
    for (const group of this.#open.get(plan) ?? []) this.#send(plan, group);
  }

  /** Leaves out the members that were cancelled or moved meanwhile. */
  #send(plan: Plan, group: Group): void {
    const { fleet, dispatcher } = this.#options;
    const groups = this.#open.get(plan);
    groups?.delete(group);
    if (groups?.size === 0) this.#open.delete(plan);
    const [first, ...others] = group.members.filter(
      ({ invocation, placement }) => placementUnderWay(invocation.attempt) === placement,
    );
    // The attempts of a lost worker restart one by one, and the first may get here before the members' turn.
    if (first === undefined || fleet.executor(group.executor) === undefined) return;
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

const fits = ({ members: [first] }: Group, { invocation, placement }: Member): boolean =>
  first.placement.sliceMs === placement.sliceMs && isAlike(first.invocation, invocation);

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
