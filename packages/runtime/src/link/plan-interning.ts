/**
 * A compact form of `executor.start`. A plan is sent once per link with a number, and afterwards as
 * that number alone. A schedule that uses a single executor is sent as that executor, and an empty
 * session as its invocation, attempt and level. All other fields travel as they are.
 *
 * Reusing a number evicts its plan at both ends.
 */
import {
  type ConsistencyLevel,
  emptySession,
  type ExecutorId,
  must,
  type Placement,
  type Schedule,
} from '@stormglass/core';
import type { LinkFrameOf } from '../protocol/link-frame.ts';
import type { MessageOf } from '../protocol/role-message.ts';
import { isBlankSession } from './short-result.ts';

type Start = MessageOf<'executor.start'>;
type Envelope = Pick<LinkFrameOf<'message'>, 'to' | 'causes'>;

/** The fields that all starts of one registered DAG share. */
type Plan = Pick<
  Start,
  'space' | 'dag' | 'nodes' | 'edges' | 'withoutCloud' | 'versions' | 'clusterStart'
>;

/** The wire frame of an `executor.start`. Only the server sends it, so it has no schema. */
export interface ShortStart extends Envelope {
  readonly type: 'start';
  readonly number: number;
  /** Present only if the decoder does not have the plan yet. */
  readonly plan: Plan | undefined;
  readonly schedule: Schedule | Placement;
  readonly session: Start['session'] | readonly [string, number, ConsistencyLevel];
  readonly others: Omit<Start, keyof Plan | 'schedule' | 'session'>;
}

/** Compares by identity, since the scheduler puts the same objects into every start of a plan. */
function isSamePlan(known: Plan, plan: Plan): boolean {
  for (const field in plan)
    if (Reflect.get(known, field) !== Reflect.get(plan, field)) return false;
  return true;
}

export class PlanEncoder {
  readonly #plansMax: number;
  readonly #numbers = new WeakMap<Plan['nodes'], number>();
  /** The plan that each number currently stands for. */
  readonly #plans: Plan[] = [];
  #next = 0;

  constructor(plansMax: number) {
    this.#plansMax = plansMax;
  }

  encode({ to, causes }: Envelope, start: Start): ShortStart {
    const {
      space,
      dag,
      nodes,
      edges,
      withoutCloud,
      versions,
      clusterStart,
      schedule,
      session,
      ...others
    } = start;
    const plan = { space, dag, nodes, edges, withoutCloud, versions, clusterStart };
    const known = this.#numberOf(plan);
    return {
      type: 'start',
      to,
      causes,
      number: known ?? this.#intern(plan),
      plan: known === undefined ? plan : undefined,
      schedule: onlyPlaceIn(start) ?? schedule,
      session: isBlankSession(session)
        ? [session.invocation, session.attempt, session.level]
        : session,
      others,
    };
  }

  #numberOf(plan: Plan): number | undefined {
    const number = this.#numbers.get(plan.nodes);
    const known = number === undefined ? undefined : this.#plans[number];
    return known !== undefined && isSamePlan(known, plan) ? number : undefined;
  }

  #intern(plan: Plan): number {
    const number = this.#next;
    this.#next = (number + 1) % this.#plansMax;
    this.#numbers.set(plan.nodes, number);
    this.#plans[number] = plan;
    return number;
  }
}

interface DecodedPlan {
  readonly plan: Plan;
  /** Executor → the cached schedule that places every node on it. */
  readonly schedules: Map<ExecutorId, Schedule>;
}

export class PlanDecoder {
  readonly #plans: DecodedPlan[] = [];

  decode(start: ShortStart): LinkFrameOf<'message'> {
    const { to, causes, number, plan, schedule, session, others } = start;
    if (plan !== undefined) this.#plans[number] = { plan, schedules: new Map() };
    const known = must(this.#plans[number], 'a plan is sent before its number');
    const message: Start = {
      schedule: 'executor' in schedule ? scheduleAt(known, schedule) : schedule,
      session: 'level' in session ? session : emptySession(...session),
      ...known.plan,
      ...others,
    };
    return { type: 'message', to, message, causes };
  }
}

function onlyPlaceIn({ schedule, nodes }: Start): Placement | undefined {
  if (schedule.size < nodes.length) return undefined;
  let only: Placement | undefined;
  for (const place of schedule.values()) {
    if (only !== undefined && only.executor !== place.executor) return undefined;
    only = place;
  }
  return only;
}

function scheduleAt({ plan, schedules }: DecodedPlan, place: Placement): Schedule {
  const known = schedules.get(place.executor);
  if (known !== undefined) return known;
  const schedule: Schedule = new Map(plan.nodes.map(({ id }) => [id, place]));
  schedules.set(place.executor, schedule);
  return schedule;
}
