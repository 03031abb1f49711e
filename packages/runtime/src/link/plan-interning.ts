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
  'space' | 'dag' | 'nodes' | 'edges' | 'subDags' | 'withoutCloud' | 'versions' | 'clusterStart'
>;

/** The wire frame of an `executor.start`. Only the server sends it, so it has no schema. */
export interface ShortStart extends Envelope {
  readonly type: 'start';
  readonly number: number;
  /** Present only if the decoder does not have the plan yet. */
  readonly plan: Plan | undefined;
  /**
   * The message with the plan's fields set to `undefined`. Copying it without those fields takes seven times
   * as long.
   */
  readonly message: Omit<Start, keyof Plan | 'schedule' | 'session'> &
    Record<keyof Plan, undefined> & {
      readonly schedule: Schedule | Placement;
      readonly session: Start['session'] | readonly [string, number, ConsistencyLevel];
    };
}

function planOf({
  space,
  dag,
  nodes,
  edges,
  subDags,
  withoutCloud,
  versions,
  clusterStart,
}: Start): Plan {
  return { space, dag, nodes, edges, subDags, withoutCloud, versions, clusterStart };
}

/** Compares by identity, since the scheduler puts the same objects into every start of a plan. */
const hasPlan = (start: Start, plan: Plan): boolean =>
  start.space === plan.space &&
  start.dag === plan.dag &&
  start.nodes === plan.nodes &&
  start.edges === plan.edges &&
  start.subDags === plan.subDags &&
  start.withoutCloud === plan.withoutCloud &&
  start.versions === plan.versions &&
  start.clusterStart === plan.clusterStart;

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
    const { session } = start;
    const known = this.#numberOf(start);
    const number = known ?? this.#intern(planOf(start));
    const message = {
      ...start,
      space: undefined,
      dag: undefined,
      nodes: undefined,
      edges: undefined,
      subDags: undefined,
      withoutCloud: undefined,
      versions: undefined,
      clusterStart: undefined,
      schedule: onlyPlaceIn(start) ?? start.schedule,
      session: isBlankSession(session)
        ? ([session.invocation, session.attempt, session.level] as const)
        : session,
    };
    const plan = known === undefined ? this.#plans[number] : undefined;
    return { type: 'start', to, causes, number, plan, message };
  }

  #numberOf(start: Start): number | undefined {
    const number = this.#numbers.get(start.nodes);
    const known = number === undefined ? undefined : this.#plans[number];
    return known !== undefined && hasPlan(start, known) ? number : undefined;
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
    const { to, causes, number, plan } = start;
    const { schedule, session } = start.message;
    if (plan !== undefined) this.#plans[number] = { plan, schedules: new Map() };
    const known = must(this.#plans[number], 'a plan is sent before its number');
    const { space, dag, nodes, edges, subDags, withoutCloud, versions, clusterStart } = known.plan;
    const message: Start = {
      ...start.message,
      space,
      dag,
      nodes,
      edges,
      subDags,
      withoutCloud,
      versions,
      clusterStart,
      schedule: 'executor' in schedule ? scheduleAt(known, schedule) : schedule,
      session: 'level' in session ? session : emptySession(...session),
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
