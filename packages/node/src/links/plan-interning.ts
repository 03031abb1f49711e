/**
 * A compact form of `executor.start`. A plan is sent once per link with a number, and afterwards as
 * that number alone. A schedule that uses a single executor is sent as that executor, and an empty
 * session as its invocation, attempt and level.
 *
 * Encoder and decoder live as long as the link. Reusing a number evicts its plan at both ends.
 */
import {
  type ConsistencyLevel,
  emptySession,
  type ExecutorId,
  isEmptySession,
  must,
  type Placement,
  type Schedule,
} from '@stormglass/core';
import type { MessageOf, RoleMessage } from '@stormglass/runtime';

/** Size of the table of interned plans. */
const PLANS_MAX = 1_024;

type Start = MessageOf<'executor.start'>;
type Plan = Pick<
  Start,
  'space' | 'dag' | 'nodes' | 'edges' | 'withoutCloud' | 'versions' | 'clusterStart'
>;

/** The wire form of `executor.start`. */
export interface ShortStart extends Pick<
  Start,
  'type' | 'arguments' | 'sessionToken' | 'timeoutMs' | 'sliceMs' | 'isUntried' | 'store' | 'trace'
> {
  readonly number: number;
  /** Present only if the decoder does not have the plan yet. */
  readonly plan: Plan | undefined;
  readonly schedule: Schedule | Placement;
  /** `undefined` stands for an empty list. */
  readonly definitions: Start['definitions'] | undefined;
  readonly session: Start['session'] | readonly [string, number, ConsistencyLevel];
}

export const isShortStart = (message: RoleMessage | ShortStart): message is ShortStart =>
  message.type === 'executor.start';

/** Identifies a plan by its `nodes` array, which is the same object in every start of the plan. */
export class PlanEncoder {
  readonly #numbers = new WeakMap<Plan['nodes'], number>();
  /** The plan that each number currently stands for. */
  readonly #interned: (Plan['nodes'] | undefined)[] = [];
  #next = 0;

  encode(start: Start): ShortStart {
    const { nodes, session, definitions } = start;
    let number = this.#numbers.get(nodes);
    let plan: Plan | undefined;
    if (number === undefined || this.#interned[number] !== nodes) {
      number = this.#next;
      this.#next = (this.#next + 1) % PLANS_MAX;
      this.#numbers.set(nodes, number);
      this.#interned[number] = nodes;
      const { space, dag, edges, withoutCloud, versions, clusterStart } = start;
      plan = { space, dag, nodes, edges, withoutCloud, versions, clusterStart };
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

  /** Call this when an encoded start was not sent, so that its plan is sent again. */
  forget({ nodes }: Start): void {
    this.#numbers.delete(nodes);
  }
}

interface DecodedPlan extends Plan {
  /** Executor → the cached schedule that places every node on it. */
  readonly schedules: Map<ExecutorId, Schedule>;
}

export class PlanDecoder {
  readonly #plans: DecodedPlan[] = [];

  decode(start: ShortStart): Start {
    const { number, plan: encoded, schedule, session, definitions } = start;
    if (encoded !== undefined) this.#plans[number] = { ...encoded, schedules: new Map() };
    const plan = must(this.#plans[number], 'a plan is sent before its number');
    return {
      type: start.type,
      space: plan.space,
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

function scheduleAt({ nodes, schedules }: DecodedPlan, place: Placement): Schedule {
  const known = schedules.get(place.executor);
  if (known !== undefined) return known;
  const schedule: Schedule = new Map(nodes.map(({ id }) => [id, place]));
  schedules.set(place.executor, schedule);
  return schedule;
}
