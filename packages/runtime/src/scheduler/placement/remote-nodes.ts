/**
 * Places nodes whose functions need labels that this machine lacks. They run on workers lent by other
 * machines.
 */
import {
  calleeOf,
  type Failure,
  type FunctionDefinition,
  hasAllLabels,
  type Labels,
  must,
  neededLabels,
  type NodeId,
  PYTHON_LABEL,
  type Schedule,
} from '@stormglass/core';
import type { Plan } from '../registry/plan.ts';
import type { Borrowing } from '../workers/borrowing.ts';
import type { ExecutorState, WorkerState } from '../workers/fleet.ts';

/** Nodes with the same needs, in topological order. */
interface Group {
  readonly needs: Labels;
  readonly order: readonly NodeId[];
}

interface Split {
  readonly groups: readonly Group[];
  /** A copy of the plan whose `order` has only the nodes that run on this machine. */
  readonly local: Plan;
}

export interface PlaceParts {
  readonly local: (plan: Plan) => Schedule | undefined;
  readonly remote: (plan: Plan, candidates: readonly ExecutorState[]) => Schedule | undefined;
}

type LentWorkers = Pick<Borrowing, 'freeWorkers' | 'lendersOf' | 'noteUsed'>;

const NO_LOANS: LentWorkers = {
  freeWorkers: () => [],
  lendersOf: () => [],
  noteUsed: () => undefined,
};

const writtenLabels = (needs: Labels): Labels => needs.filter((label) => label !== PYTHON_LABEL);

/** Formats labels for a message, such as `gpu,zone-a and Python`. */
const inWords = (needs: Labels): string =>
  [writtenLabels(needs).join(','), needs.includes(PYTHON_LABEL) ? 'Python' : '']
    .filter((part) => part !== '')
    .join(' and ');

export class RemoteNodes {
  readonly #labels: Labels;
  readonly #borrowing: LentWorkers;
  readonly #splits = new WeakMap<Plan, Split>();

  /** @param labels this machine's labels */
  constructor(labels: Labels, borrowing = NO_LOANS) {
    this.#labels = labels;
    this.#borrowing = borrowing;
  }

  runsHere(definition: FunctionDefinition): boolean {
    return hasAllLabels(this.#labels, neededLabels(definition));
  }

  /** Whether a node of the plan has to run on another machine. */
  has(plan: Plan): boolean {
    return plan.needs !== undefined && this.#splitOf(plan).groups.length > 0;
  }

  /** The label sets that the plan needs and for which no lent worker is free. */
  unmetNeeds(plan: Plan): readonly Labels[] {
    if (plan.needs === undefined) return [];
    const all = this.#splitOf(plan).groups.map(({ needs }) => needs);
    return all.filter((needs) => this.#borrowing.freeWorkers(needs).length === 0);
  }

  /** The free lent workers that fit a node; `undefined` if the node runs on this machine. */
  lentWorkersFor(plan: Plan, node: NodeId): readonly WorkerState[] | undefined {
    const needs = plan.needs?.get(node) ?? [];
    if (hasAllLabels(this.#labels, needs)) return undefined;
    const workers = this.#borrowing.freeWorkers(needs);
    for (const { id } of workers) this.#borrowing.noteUsed(id);
    return workers;
  }

  /** Returns a failure if a call on this worker invokes a plan that needs a label that the worker lacks. */
  refusalOn({ lender }: WorkerState, { definitions }: Plan): Failure | undefined {
    const labels = lender?.labels ?? this.#labels;
    const unfit = definitions
      .values()
      .find((definition) => !hasAllLabels(labels, neededLabels(definition)));
    if (unfit === undefined) return undefined;
    const remedy = hasAllLabels(labels, unfit.needs ?? [])
      ? 'Add a label that only machines with Python have to the caller\'s "needs".'
      : 'Give the caller the same "needs".';
    const needs = inWords(neededLabels(unfit));
    const detail = `${unfit.name} needs ${needs}, which the worker of its caller lacks. ${remedy}`;
    return { type: 'no-placement', detail, function: unfit.name };
  }

  /** Returns a failure if the plan has a function that no machine can run. */
  refusalOf(plan: Plan): Failure | undefined {
    if (plan.needs === undefined) return undefined;
    const { groups } = this.#splitOf(plan);
    const group = groups.find(({ needs }) => this.#borrowing.lendersOf(needs).length === 0);
    if (group === undefined) return undefined;
    const node = must(group.order[0], 'a group has a node');
    const name = calleeOf(
      must(
        plan.dag.nodes.find(({ id }) => id === node),
        'a node',
      ),
    );
    const { needs } = group;
    const them = needs.length === 1 ? 'it' : 'them all';
    const settings = (writtenLabels(needs).length > 0 ? 'LABELS=' : '') + inWords(needs);
    const detail = `${name} needs ${inWords(needs)}, and no machine has ${them}. Start one with ${settings}.`;
    return { type: 'no-placement', detail, function: name, node };
  }

  /** `undefined` if a part of the plan has to wait. */
  place(plan: Plan, parts: PlaceParts): Schedule | undefined {
    const { groups, local } = this.#splitOf(plan);
    const schedules = groups.map(({ needs, order }) => {
      const candidates = this.#borrowing.freeWorkers(needs).flatMap(({ executors }) => executors);
      return parts.remote({ ...plan, order }, candidates);
    });
    if (local.order.length > 0) schedules.push(parts.local(local));
    if (schedules.includes(undefined)) return undefined;
    const places = new Map(schedules.flatMap((schedule) => [...(schedule ?? [])]));
    for (const { worker } of places.values()) this.#borrowing.noteUsed(worker);
    return new Map(plan.order.map((node) => [node, must(places.get(node), 'all are placed')]));
  }

  #splitOf(plan: Plan): Split {
    const known = this.#splits.get(plan);
    if (known !== undefined) return known;
    const needsOf = (node: NodeId): Labels => plan.needs?.get(node) ?? [];
    const isLocal = (node: NodeId): boolean => hasAllLabels(this.#labels, needsOf(node));
    const remote = plan.order.filter((node) => !isLocal(node));
    const groups = Array.from(
      Map.groupBy(remote, (node) => needsOf(node).join(',')),
      ([list, order]) => ({ needs: list.split(','), order }),
    );
    const split = { groups, local: { ...plan, order: plan.order.filter(isLocal) } };
    this.#splits.set(plan, split);
    return split;
  }
}
