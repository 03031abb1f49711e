/**
 * Scenarios whose functions record the values that they receive. Every result, mail and written value
 * is the label of its operation, so it identifies its origin without a version.
 */
import type { ConsistencyLevel } from '@stormglass/core';
import type { Random } from '@stormglass/runtime';
import {
  FAULT_FREE_SCENARIO,
  type InvokeStep,
  type Scenario,
  type ScenarioArgument,
  type ScenarioDag,
} from '../../schedule/scenario.ts';
import { homeOf, settleHomesOn, stayHome, stayHomeDagOn } from '../../workload/home-keys.ts';
import { drawChance, drawInteger, drawOne } from '../../world/draws.ts';
import { callId, put, send, siblings, work, type ScriptRun } from '../../world/script.ts';
import { seededRandom } from '../../world/seeded-random.ts';

/** The labels received by each read, write and send of a call, in order. */
export type Testimony = (readonly unknown[])[];

export const WITNESSED_KEYS = ['x', 'y', 'z'];
const WORKERS = ['w1', 'w2'];
const NODES = ['a', 'b', 'c', 'd'];

export const labelOf = (call: string, operation: number): string => `${call}#${operation}`;

function drawDag(random: Random, name: string): ScenarioDag {
  const edges = NODES.flatMap((to, at) =>
    NODES.slice(0, at)
      .filter(() => drawChance(random, 0.4))
      .map((from) => ({ from, to, parameter: from })),
  );
  return { name, nodes: NODES.map((id) => ({ id, function: 'witness' })), edges };
}

function drawInvocation(random: Random, dag: ScenarioDag, level: ConsistencyLevel): InvokeStep {
  const argumentsOf = (node: string) =>
    new Map<string, ScenarioArgument>([
      ['home', { ref: homeOf(drawOne(random, WORKERS)) }],
      ...NODES.filter((id) => !dag.edges.some(({ from, to }) => from === id && to === node)).map(
        (id) => [id, { value: null }] as const,
      ),
    ]);
  return {
    do: 'invoke',
    invocation: dag.name,
    dag: dag.name,
    level,
    arguments: new Map(NODES.map((node) => [node, argumentsOf(node)])),
  };
}

/** Two clients with two runs each. `testimonies` fills, by call, while the scenario plays. */
export function witnessScenario(seed: string, level: ConsistencyLevel) {
  const random = seededRandom(`${seed}/witness`);
  const testimonies = new Map<string, Testimony>();
  function* witness(): ScriptRun {
    const call = yield* callId();
    const observed: Testimony = [];
    testimonies.set(call, observed);
    for (let left = drawInteger(random, { min: 1, max: 3 }); left > 0; left -= 1) {
      const key = drawOne(random, WITNESSED_KEYS);
      const action = drawOne(random, ['read', 'read', 'change', 'change', 'read', 'send']);
      yield* work(drawInteger(random, { min: 0, max: 3 }));
      if (action === 'read' || action === 'change') observed.push(yield* siblings(key));
      if (action === 'change') yield* put(key, labelOf(call, observed.push([]) - 1));
      if (action === 'send')
        yield* send(
          drawOne(random, [...testimonies.keys()].slice(-2)),
          labelOf(call, observed.push([]) - 1),
        );
    }
    if (drawChance(random, 0.01)) throw new Error('drawn');
    return call;
  }
  const dags = ['r1', 'r2', 'r3', 'r4'].map((name) => drawDag(random, name));
  const runs = dags.map((dag) => drawInvocation(random, dag, level));
  const wait = { do: 'wait', durationMs: 200 } as const;
  const scenario: Scenario = {
    ...FAULT_FREE_SCENARIO,
    workers: FAULT_FREE_SCENARIO.workers.map((worker) => ({ ...worker, executors: 2 })),
    functions: [stayHome, { name: 'witness', parameters: ['home', ...NODES], script: witness }],
    dags: [stayHomeDagOn(WORKERS), ...dags],
    clients: [settleHomesOn(WORKERS), [wait, ...runs.slice(0, 2)], [wait, ...runs.slice(2)]],
    network: {
      ...FAULT_FREE_SCENARIO.network,
      slowShare: 0.1,
      slowUs: { min: 1_000, max: 10_000 },
    },
  };
  return { scenario, testimonies };
}
