/**
 * Gives a drawn scenario random DAGs with conditions, joins, error edges, retries and nested calls, whose
 * functions fail between their reads and writes of the keys that all other clients use.
 */
import type { ConsistencyLevel, DagEdge, DagNode, Key } from '@stormglass/core';
import type { Random } from '@stormglass/runtime';
import type {
  ClientStep,
  InvokeStep,
  Scenario,
  ScenarioArgument,
  ScenarioDag,
} from '../schedule/scenario.ts';
import { FLOW } from '../schedule/tries.ts';
import { drawChance, drawInteger, drawOne } from '../world/draws.ts';
import { seededRandom } from '../world/seeded-random.ts';
import { drawPlan, invokeIn, perform, performWithLeft, type PlanStyle } from './drawn-plan.ts';
import { homeOf } from './home-keys.ts';
import { mergedKindsOf } from './workload.ts';

/** Only flows add to this counter, since their plans do not tell how many additions are kept. */
const FLOW_COUNTER: Key = 'added by flows';

/** Leaves a field out. */
const NONE = '';
/** A list and a sub-DAG may have no `n`, and comparing a missing value with a number fails the run. */
const IS_ABOVE_ONE = 'result.n != null && result.n > 1';
const WHEN = [NONE, NONE, NONE, IS_ABOVE_ONE, 'result.n === 1', 'else'];
const WHEN_FAILED = ['error', 'error', "error.name == 'Busy'", "error.type == 'timeout'"];
const PARAMETERS = ['left', 'left', 'right', NONE];
const CALL_TIMEOUT_MS = 150;

const times = <Item>(length: number, make: (index: number) => Item): Item[] =>
  Array.from({ length }, (_, index) => make(index));

function drawNode(random: Random, id: string): DagNode {
  const when = drawOne(random, [NONE, NONE, "error.name == 'Busy'"]);
  const retry = {
    maxRetries: drawInteger(random, { min: 1, max: 3 }),
    delayMs: drawOne(random, [0, 2, 20]),
    ...(when && { when }),
  };
  return {
    id,
    function: drawOne(random, [perform, performWithLeft]).name,
    ...(drawChance(random, 0.5) && { retry }),
    ...(drawChance(random, 0.2) && { timeoutMs: CALL_TIMEOUT_MS }),
    ...(drawChance(random, 0.25) && { arguments: { [drawOne(random, ['left', 'right'])]: id } }),
  };
}

function drawEdge(random: Random, from: string, to: string): DagEdge {
  const isError = drawChance(random, 0.4);
  const when = drawOne(random, isError ? WHEN_FAILED : WHEN);
  const parameter = drawOne(random, PARAMETERS);
  const value = isError ? 'error.name' : drawOne(random, ['result.n', 'result.missing']);
  return {
    from,
    to,
    ...(parameter && { parameter }),
    ...(when && { when }),
    ...(parameter !== NONE && drawChance(random, 0.3) && { value }),
  };
}

function drawFlow(random: Random, name: string, nodesMax = 6): ScenarioDag {
  const count = drawInteger(random, { min: 2, max: nodesMax });
  const nodes = times(count, (index) => drawNode(random, `n${index + 1}`));
  const edges = times(count - 1, (index) =>
    times(drawOne(random, [0, 1, 1, 1, 2, 2, 3]), () => {
      const from = drawInteger(random, { min: 1, max: index + 1 });
      return drawEdge(random, `n${from}`, `n${index + 2}`);
    }),
  ).flat();
  // Only a DAG with a condition may lead two edges into one parameter.
  if (edges.every(({ when }) => when === undefined))
    edges.push({ from: 'n1', to: 'n2', when: 'error', parameter: 'right' });
  return { name, nodes, edges: withRequired(random.fork('required'), edges) };
}

/** Lets some of the edges that meet at a node say `required`. */
export const withRequired = (random: Random, edges: readonly DagEdge[]): DagEdge[] =>
  edges.map((edge) =>
    edges.some((other) => other !== edge && other.to === edge.to) && drawChance(random, 0.25)
      ? { ...edge, required: drawChance(random, 0.6) }
      : edge,
  );

/** The sub-DAGs of a scenario. Each may contain those before it. */
const PARTS = [`${FLOW}part0`, `${FLOW}part1`];
/** A list has one chain, or one for each item, so that the checkers know whose session an item continues. */
const ITEMS_MAX = 4;

/** Lets some nodes go through a list of plans, repeat, or run one of `parts`. */
function withNesting(
  random: Random,
  dag: ScenarioDag,
  parts: readonly string[],
  isPart: boolean,
): ScenarioDag {
  const nodes = dag.nodes.map(
    ({ function: drawn = '', dag: _dag, timeoutMs, ...node }): DagNode => {
      const isFed = dag.edges.some(({ to, parameter }) => to === node.id && parameter === 'left');
      const callee =
        parts.length > 0 && drawChance(random, 0.3)
          ? { dag: drawOne(random, parts) }
          : { function: isPart && !isFed ? perform.name : drawn, timeoutMs };
      const each = {
        each: 'plan',
        concurrency: drawOne(random, [1, ITEMS_MAX, ITEMS_MAX]),
        continueOnError: drawChance(random, 0.4),
      };
      const repeat = {
        while: drawOne(random, [IS_ABOVE_ONE, "error.name == 'Busy'"]),
        max: 2,
        into: 'right',
      };
      const more = drawOne(random, [{}, { repeat }, ...(isPart ? [{}, {}] : [each, each])]);
      return { ...node, wait: undefined, ...callee, ...more };
    },
  );
  return { ...dag, nodes };
}

/** The value of a node's `plan` in a flow with nested calls. */
function drawNestedPlan(
  random: Random,
  dag: ScenarioDag,
  node: DagNode,
  { style, label }: { readonly style: PlanStyle; readonly label: string },
): unknown {
  // A callee's failure is always caught, and so is an item's with `continueOnError`.
  const caught = { ...dag, edges: [{ from: node.id, to: '', when: 'error' }] };
  const planOf = (
    within: ScenarioDag,
    isInPart: boolean,
    name: string,
    index: number,
  ): unknown[] => [
    // An item that ended immediately would let its chain take the next.
    { workMs: 1 },
    ...drawFlowPlan(random, within, node, { style, label: name }).map((action) =>
      typeof action === 'object' && action !== null && 'calls' in action
        ? {
            ...action,
            calls: Number(action.calls) + index,
            ...(isInPart && { at: drawOne(random, ['n1', 'n2']) }),
          }
        : action,
    ),
  ];
  const callOf = (index: number): unknown[] => {
    const within = node.continueOnError === true ? caught : dag;
    const plan = planOf(within, node.dag !== undefined, `${label}.${index}`, index);
    if (!drawChance(random, 0.25)) return plan;
    const callee = drawOne(random, [perform.name, perform.name, ...PARTS.slice(0, 1)]);
    const invoke = {
      invoke: callee,
      plan: planOf(caught, callee !== perform.name, `${label}.${index}i`, index),
    };
    return plan.toSpliced(drawInteger(random, { min: 1, max: plan.length - 1 }), 0, invoke);
  };
  if (node.each === undefined) return callOf(0);
  return drawChance(random, 0.04)
    ? label
    : times(drawInteger(random, { min: 0, max: ITEMS_MAX }), callOf);
}

/** Nodes that can recover fail more often, so that most runs commit. */
function drawFlowPlan(
  random: Random,
  { edges }: ScenarioDag,
  { id, retry, timeoutMs }: DagNode,
  { style, label }: { readonly style: PlanStyle; readonly label: string },
): readonly unknown[] {
  // A read of several keys cannot be taken apart when one of them returns a dropped write.
  const plan: unknown[] = drawPlan(random, style, label).map((action) => {
    if ('getAll' in action) return { get: action.getAll[0] };
    return 'add' in action ? { add: FLOW_COUNTER } : action;
  });
  if (drawChance(random, 0.5)) plan.unshift({ add: FLOW_COUNTER });
  const isCaught = edges.some(({ from, when }) => from === id && when?.startsWith('error'));
  if (drawChance(random, isCaught || retry !== undefined ? 0.6 : 0.04)) {
    const calls = drawInteger(random, {
      min: 1,
      max: (retry?.maxRetries ?? 0) + Number(isCaught) || 1,
    });
    const error = drawOne(random, ['Busy', 'Busy', 'Busy', 'Broken']);
    const hangs = timeoutMs !== undefined && drawChance(random, 0.5);
    const at = drawChance(random, 0.6)
      ? plan.length
      : drawInteger(random, { min: 0, max: plan.length });
    plan.splice(at, 0, { fail: error, calls, ...(hangs && { afterMs: 2 * timeoutMs }) });
  }
  return [...plan, { result: { n: drawInteger(random, { min: 0, max: 3 }) } }];
}

/** Draws from a stream of its own. */
export function withFlows(
  seed: string,
  level: ConsistencyLevel,
  scenario: Scenario,
  { isNested = false } = {},
): Scenario {
  const random = seededRandom(`${seed}/flows`);
  const isSingle = scenario.machines === undefined;
  const parts = (isNested ? PARTS : []).map((name, index) =>
    withNesting(
      random.fork(`in ${name}`),
      drawFlow(random.fork(name), name, 3),
      PARTS.slice(0, index),
      true,
    ),
  );
  const dags = times(3, (index) => {
    const dag = drawFlow(random.fork(`dag ${index}`), `${FLOW}${index}`, isNested ? 4 : undefined);
    return isNested ? withNesting(random.fork(`in dag ${index}`), dag, PARTS, false) : dag;
  });
  const style = {
    keys: ['a', 'b'],
    reuseShare: isNested ? 0.02 : 0.1,
    mergedKinds: mergedKindsOf(seed),
  };
  const invoke = (invocation: string): InvokeStep => {
    const dag = drawOne(random, dags);
    const args = dag.nodes.map((node) => {
      const label = `${invocation}.${node.id}`;
      const plan = (isNested ? drawNestedPlan : drawFlowPlan)(random, dag, node, { style, label });
      const given = new Map<string, ScenarioArgument>([['plan', { value: plan }]]);
      // The checkers give a read to the latest call at its path, and an argument is read before its call.
      const isOneCall = (node.dag ?? node.each ?? node.repeat ?? invokeIn(plan)) === undefined;
      if (isSingle && isOneCall)
        given.set('home', { ref: homeOf(drawOne(random, scenario.workers).id) });
      if (drawChance(random, 0.1)) given.set('left', { value: label });
      return [node.id, given] as const;
    });
    return {
      do: 'invoke',
      invocation,
      dag: dag.name,
      arguments: new Map(args),
      level,
      continuesSession: drawChance(random, 0.5),
      idempotencyKey: !isSingle || drawChance(random, 0.6) ? invocation : undefined,
    };
  };
  const clients = times(2, (client) =>
    times(4, (round): readonly ClientStep[] => {
      const pauseMs = drawInteger(random, { min: 1, max: isSingle ? 20 : 2_000 });
      const durationMs = round === 0 ? 110 : pauseMs;
      return [{ do: 'wait', durationMs }, invoke(`${FLOW}${client}-${round}`)];
    }).flat(),
  );
  return {
    ...scenario,
    functions: [...scenario.functions, performWithLeft],
    dags: [...scenario.dags, ...parts, ...dags],
    clients: [...scenario.clients, ...clients],
  };
}
