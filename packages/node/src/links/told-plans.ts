/**
 * `executor.start` in few bytes. What is the same in every start of a plan crosses a link once: the first
 * message brings it with a number, later ones bring the number. A schedule that puts everything on one
 * executor is told as that executor, and a session that has seen nothing as its level.
 *
 * Both ends live as long as the link, and both forget the plan whose number is given to another.
 */
import {
  type ConsistencyLevel,
  type ExecutorId,
  emptySession,
  isEmptySession,
  must,
  type Placement,
  type Schedule,
} from '@stormglass/core';
import type { MessageOf, RoleMessage } from '@stormglass/runtime';

/** Plans that are known by a number. */
const PLANS_MAX = 1_024;

type Start = MessageOf<'executor.start'>;
type Plan = Pick<Start, 'dag' | 'nodes' | 'edges' | 'withoutCloud' | 'versions' | 'clusterStart'>;

/** What crosses the link instead. */
export interface ShortStart extends Pick<
  Start,
  'type' | 'arguments' | 'sessionToken' | 'timeoutMs' | 'sliceMs' | 'isUntried' | 'store' | 'trace'
> {
  readonly number: number;
  /** Where the other end does not know it. */
  readonly plan: Plan | undefined;
  readonly schedule: Schedule | Placement;
  /** `undefined` when there is none. */
  readonly definitions: Start['definitions'] | undefined;
  readonly session: Start['session'] | readonly [string, number, ConsistencyLevel];
}

export const isShortStart = (message: RoleMessage | ShortStart): message is ShortStart =>
  message.type === 'executor.start';

/** At the sender. A plan is known by its nodes, which are the same object at every start. */
export class PlanTeller {
  readonly #numbers = new WeakMap<Plan['nodes'], number>();
  /** By number, for whom it is now. */
  readonly #told: (Plan['nodes'] | undefined)[] = [];
  #next = 0;

  shorten(start: Start): ShortStart {
    const { nodes, session, definitions } = start;
    let number = this.#numbers.get(nodes);
    let plan: Plan | undefined;
    if (number === undefined || this.#told[number] !== nodes) {
      number = this.#next;
      this.#next = (this.#next + 1) % PLANS_MAX;
      this.#numbers.set(nodes, number);
      this.#told[number] = nodes;
      const { dag, edges, withoutCloud, versions, clusterStart } = start;
      plan = { dag, nodes, edges, withoutCloud, versions, clusterStart };
    }
    return {
      type: start.type,
      number,
      plan,
      schedule: onlyPlaceIn(start) ?? start.schedule,
      arguments: start.arguments,
      definitions: definitions.length === 0 ? undefined : definitions,
      session: isEmptySession(session)
        ? [session.invocation, session.attempt, session.level]
        : session,
      sessionToken: start.sessionToken,
      timeoutMs: start.timeoutMs,
      sliceMs: start.sliceMs,
      isUntried: start.isUntried,
      store: start.store,
      trace: start.trace,
    };
  }

  /** It was not sent after all. */
  forget({ nodes }: Start): void {
    this.#numbers.delete(nodes);
  }
}

interface HeardPlan extends Plan {
  /** Executor → the schedule with everything there. */
  readonly schedules: Map<ExecutorId, Schedule>;
}

/** At the receiver. */
export class PlanHearer {
  readonly #plans: HeardPlan[] = [];

  restore(start: ShortStart): Start {
    const { number, plan: told, schedule, session, definitions } = start;
    if (told !== undefined) this.#plans[number] = { ...told, schedules: new Map() };
    const plan = must(this.#plans[number], 'a plan is told before its number');
    return {
      type: start.type,
      dag: plan.dag,
      nodes: plan.nodes,
      edges: plan.edges,
      schedule: 'executor' in schedule ? scheduleAt(plan, schedule) : schedule,
      arguments: start.arguments,
      withoutCloud: plan.withoutCloud,
      definitions: definitions ?? [],
      versions: plan.versions,
      clusterStart: plan.clusterStart,
      session: 'level' in session ? session : emptySession(...session),
      sessionToken: start.sessionToken,
      timeoutMs: start.timeoutMs,
      sliceMs: start.sliceMs,
      isUntried: start.isUntried,
      store: start.store,
      trace: start.trace,
    };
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

function scheduleAt({ nodes, schedules }: HeardPlan, place: Placement): Schedule {
  const known = schedules.get(place.executor);
  if (known !== undefined) return known;
  const schedule: Schedule = new Map(nodes.map(({ id }) => [id, place]));
  schedules.set(place.executor, schedule);
  return schedule;
}
