/**
 * The step that starts a run with waits, as plain data, and the DAGs that it stands for. Between the waits
 * stand *stages*: calls that leave a mark of what they were given and what they have read.
 */
import type { ConsistencyLevel, Dag, DagEdge, DagNode, Key, WorkerId } from '@stormglass/core';

type PlannedDag = Pick<Dag, 'name' | 'nodes' | 'edges' | 'onMismatch'>;

/** A request about the run, `afterMs` from its 202. */
export type RunRequest = { readonly afterMs: number } & (
  | { readonly cancels: true }
  | {
      /** An index into the plan's waits. The value is the index of the request. */
      readonly wait: number;
      /** With an idempotency key, a request without an answer is sent again. */
      readonly hasKey?: boolean | undefined;
      /** The request is sent once more after this time. */
      readonly againAfterMs?: number | undefined;
    }
);

export interface WaitingStep {
  readonly do: 'run-with-waits';
  /** Unique in the scenario, and the name of its DAG. */
  readonly name: string;
  readonly level: ConsistencyLevel;
  /** `pauses` are rounds of a stage, with `waitMs` between them. */
  readonly shape: 'row' | 'side by side' | 'items' | 'rounds' | 'pauses';
  /** One for each wait; `null` is the default of a year. Items and rounds all have the first. */
  readonly timeoutsMs: readonly (number | null)[];
  /** The `until` of the first wait node, from the request on. */
  readonly untilInMs?: number | undefined;
  /** The number of items side by side. */
  readonly concurrency?: number | undefined;
  /** The results of two items are too large to stay in a checkpoint. */
  readonly hasLargeResults?: boolean | undefined;
  /** Each stage draws a ticket, and pays for it at the service that counts. */
  readonly pays?: boolean | undefined;
  readonly workMs: number;
  /** The stage behind this wait throws. */
  readonly failsBehind?: number | undefined;
  /** Otherwise the caller waits for the first checkpoint. */
  readonly isAsync: boolean;
  /** With an idempotency key, a request without an answer is sent again. */
  readonly hasKey: boolean;
  /** Needs a key, and no cancellation. An answered request is sent once more after this time. */
  readonly againAfterMs?: number | undefined;
  /** After the 202 its DAGs and their function are deleted. Only one step of a scenario does that. */
  readonly isDeleted?: boolean | undefined;
  readonly requests: readonly RunRequest[];
}

export interface PlannedWait {
  readonly path: string;
  /** The stage that has to be done before it opens. */
  readonly behind: string;
  /** The stage that follows it. */
  readonly before: string;
  readonly timeoutMs: number;
  readonly hasUntil: boolean;
  /** Whether `before` gets its value. */
  readonly isPassedOn: boolean;
  /** The stage whose result is its question. */
  readonly asks?: string;
}

export interface WaitingPlan {
  /** A sub-DAG comes before the DAG that has it. */
  readonly dags: readonly PlannedDag[];
  readonly waits: readonly PlannedWait[];
  /** Path → the stage whose result it gets as `previous`. */
  readonly stages: ReadonlyMap<string, string | undefined>;
  /** The node that takes `until`. */
  readonly untilNode: string | undefined;
}

export const STAGE_FUNCTION = 'stage';
/** The same, for the run whose definitions are deleted. */
export const DOOMED_STAGE_FUNCTION = 'doomedStage';
export const PEEK_FUNCTION = 'peek';
export const [FIRST_STAGE, LAST_STAGE] = ['first', 'last'];

const LARGE_RESULT_LENGTH = 140_000;
const YEAR_MS = 366 * 24 * 3_600_000;
/** Stages take turns on these, so that each finds a copy in its cache that the one before has outdated. */
const HOMES: readonly WorkerId[] = ['w1', 'w2'];

/** A stage adds 1 to the first key, and puts its mark into the second. */
export const stageKeysOf = (name: string, path: string): readonly [count: Key, mark: Key] => [
  `~/times/${name}/${path}`,
  `~/stage/${name}/${path}`,
];

/** Each stage of the run reads this set, and adds its path. */
export const trailKeyOf = (name: string): Key => `~/trail/${name}`;

export interface StageMark {
  readonly atUs: number;
  readonly segment: number;
  /** The paths that it has read in the trail. */
  readonly saw: readonly string[];
  /** `atUs` of the result that it has received as `previous`. */
  readonly previous: number | null;
  /** The value of its wait. */
  readonly value: number | null;
  /** `atUs` of each result in the list that it has received from the items. */
  readonly items?: readonly number[] | undefined;
}

const previous = (from: string, to: string): DagEdge => ({ from, to, parameter: 'previous' });
const homeArgument = (turn: number) => ({ $ref: `home-${HOMES[turn % HOMES.length]}` });
const waitNode = (id: string, timeoutMs: number | null = null): DagNode => ({
  id,
  wait: timeoutMs === null ? {} : { timeoutMs },
});

function waitsOf({ shape, timeoutsMs, untilInMs, concurrency }: WaitingStep): PlannedWait[] {
  const isLoose = shape === 'row' || shape === 'side by side';
  return timeoutsMs.map((own, at) => {
    const timeoutMs = (isLoose ? own : timeoutsMs[0]) ?? YEAR_MS;
    const hasUntil = untilInMs !== undefined && (at === 0 || !isLoose);
    const common = { timeoutMs, hasUntil, isPassedOn: true };
    if (isLoose) {
      const behind = shape === 'row' && at > 0 ? `then${at - 1}` : FIRST_STAGE;
      return { ...common, path: `ok${at}`, behind, before: `then${at}`, asks: behind };
    }
    if (shape === 'pauses') {
      const [behind, before] = [`all[${at}]`, `all[${at + 1}]`];
      return {
        timeoutMs,
        hasUntil: false,
        isPassedOn: false,
        path: `${before}:pause`,
        behind,
        before,
      };
    }
    const isInTurn = at > 0 && (shape === 'rounds' || concurrency === 1);
    const behind = isInTurn ? `all[${at - 1}]/then` : FIRST_STAGE;
    return { ...common, path: `all[${at}]/ok`, behind, before: `all[${at}]/then` };
  });
}

export function planOf(step: WaitingStep): WaitingPlan {
  const { name, shape, timeoutsMs, workMs, concurrency, failsBehind } = step;
  const waits = waitsOf(step);
  const failsAt = waits[failsBehind ?? -1]?.before ?? null;
  const padding = shape === 'items' && step.hasLargeResults === true ? LARGE_RESULT_LENGTH : 0;
  const stage = (id: string, turn: number): DagNode => ({
    id,
    function: step.isDeleted === true ? DOOMED_STAGE_FUNCTION : STAGE_FUNCTION,
    arguments: {
      name,
      workMs,
      failsAt,
      home: homeArgument(turn),
      padding: id === 'then' ? padding : 0,
      ...(step.pays === true && { pays: true }),
    },
  });
  const peek = { id: 'peek', function: PEEK_FUNCTION, arguments: { name, home: homeArgument(1) } };
  const around = (nodes: readonly DagNode[], edges: readonly DagEdge[]): PlannedDag => ({
    name,
    nodes: [peek, stage(FIRST_STAGE, 0), ...nodes, stage(LAST_STAGE, 0)],
    edges: [{ from: 'peek', to: FIRST_STAGE }, previous(FIRST_STAGE, LAST_STAGE), ...edges],
    // After a crash a stage may draw another ticket, and the checks expect its run to continue.
    ...(step.pays === true && { onMismatch: 'send' }),
  });
  const stages = new Map<string, string | undefined>([
    [FIRST_STAGE, undefined],
    ...(shape === 'pauses' ? [['all[0]', FIRST_STAGE] as const] : []),
    ...waits.map(
      ({ before, behind }) => [before, shape === 'items' ? FIRST_STAGE : behind] as const,
    ),
    [LAST_STAGE, FIRST_STAGE],
  ]);
  if (shape === 'row' || shape === 'side by side') {
    const dag = around(
      waits.flatMap(({ path, before }, at) => [
        waitNode(path, timeoutsMs[at]),
        stage(before, at + 1),
      ]),
      waits.flatMap(({ path, behind, before }) => [
        { from: behind, to: path, parameter: 'question' },
        { from: path, to: before, parameter: 'value' },
        previous(behind, before),
        { from: before, to: LAST_STAGE },
      ]),
    );
    return { dags: [dag], waits, stages, untilNode: 'ok0' };
  }
  const inRow = [previous(FIRST_STAGE, 'all'), { from: 'all', to: LAST_STAGE, parameter: 'items' }];
  const repeatOf = (rounds: number) => ({
    while: `result.round < ${rounds - 1}`,
    into: 'previous',
  });
  if (shape === 'pauses') {
    const repeat = { ...repeatOf(waits.length + 1), waitMs: timeoutsMs[0] ?? YEAR_MS };
    const dags = [around([{ ...stage('all', 1), repeat }], inRow)];
    return { dags, waits, stages, untilNode: undefined };
  }
  const gate: PlannedDag = {
    name: `${name}Gate`,
    nodes: [waitNode('ok', timeoutsMs[0]), stage('then', 1)],
    edges: [{ from: 'ok', to: 'then', parameter: 'value' }],
  };
  const manner =
    shape === 'rounds'
      ? { repeat: repeatOf(waits.length) }
      : { each: 'question', concurrency, arguments: { question: waits.map((_, at) => at) } };
  const dags = [gate, around([{ id: 'all', dag: gate.name, ...manner }], inRow)];
  return { dags, waits, stages, untilNode: 'all' };
}
