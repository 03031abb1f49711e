// Sessions that are left out of triggers, in drawn scenarios.
import { allLevels } from '@stormglass/core';
import { describe, expect, test } from 'vitest';
import { runSchedule } from '../run/run-schedule.ts';
import type { SimulationHandle } from '../run/run-simulation.ts';
import type {
  InvokeStep,
  Scenario,
  ScenarioArgument,
  ScenarioDag,
  ScenarioFunction,
} from '../schedule/scenario.ts';
import { NARROW, WIDE } from '../workload/workload-shapes.ts';
import { drawScenario } from '../workload/workload.ts';
import { work } from '../world/script.ts';

/** A function without `cloud`, which reads only through its arguments. */
const looks: ScenarioFunction = {
  name: 'looks',
  parameters: ['home', 'left', 'right', 'given', 'second'],
  usesCloud: false,
  *script(_home, ...seen) {
    yield* work(2);
    return seen;
  },
};

/** The nodes whose function is replaced by `looks`. */
type Tail = 'sinks' | 'all but the first';

const looksAt = ({ nodes, edges }: ScenarioDag, tail: Tail): readonly string[] =>
  nodes
    .map(({ id }) => id)
    .filter((id) => (tail === 'sinks' ? edges.every(({ from }) => from !== id) : id !== 'n1'));

/** Replaces functions of a drawn scenario by `looks`, reading the first two keys of their plans. */
function withLooks(scenario: Scenario, tail: Tail): Scenario {
  const looking = new Map(scenario.dags.map((dag) => [dag.name, looksAt(dag, tail)]));
  return {
    ...scenario,
    functions: [...scenario.functions, looks],
    dags: scenario.dags.map((dag) => ({
      ...dag,
      nodes: dag.nodes.map((node) =>
        dag.name !== 'stayHome' && looking.get(dag.name)?.includes(node.id) === true
          ? { ...node, function: 'looks' }
          : node,
      ),
    })),
    clients: scenario.clients.map((steps) =>
      steps.map((step) =>
        step.do === 'invoke' && step.dag !== 'stayHome'
          ? { ...step, arguments: lookingArguments(step, looking.get(step.dag) ?? []) }
          : step,
      ),
    ),
  };
}

const lookingArguments = (
  step: InvokeStep,
  looking: readonly string[],
): NonNullable<InvokeStep['arguments']> =>
  new Map(
    [...(step.arguments ?? [])].map(([node, args]) => {
      if (!looking.includes(node)) return [node, args] as const;
      const [first, second] = keysIn(args.get('plan'));
      const kept = [...args].filter(([name]) => name === 'home');
      const refs = [
        ...(first === undefined ? [] : [['given', { ref: first }] as const]),
        ...(second === undefined ? [] : [['second', { ref: second }] as const]),
      ];
      return [node, new Map<string, ScenarioArgument>([...kept, ...refs])] as const;
    }),
  );

const keysIn = (plan: ScenarioArgument | undefined): readonly string[] => [
  ...new Set(
    (JSON.stringify(plan ?? {}).match(/"(?:get|put)":"\w+"/gu) ?? []).map(
      (text) => text.split('"')[3] ?? '',
    ),
  ),
];

const SCHEDULES = 21;

describe('drawn scenarios with functions that only read arguments', () => {
  test.each(allLevels)(
    `%s: seeds 1 to ${SCHEDULES} break no rule`,
    { timeout: 120_000 },
    async (level) => {
      const broken: string[] = [];
      let leftOut = 0;
      const steer = ({ cluster }: SimulationHandle): Promise<void> => {
        cluster.network.setGate(({ message }) => {
          if (message.type === 'executor.trigger' && message.session.reportedBy !== undefined) {
            leftOut += 1;
          }
          return false;
        });
        return Promise.resolve();
      };
      for (let seed = 1; seed <= SCHEDULES; seed += 1) {
        for (const shape of [NARROW, WIDE]) {
          const tail = seed % 2 === 0 ? 'sinks' : 'all but the first';
          const scenario = withLooks(drawScenario(`${seed}`, level, shape), tail);
          const { violations } = await runSchedule({ seed: `${seed}`, scenario }, { steer });
          broken.push(...violations.map(({ sentence }) => `seed ${seed}: ${sentence}`));
        }
      }
      expect(broken).toEqual([]);
      // A validated session travels whole, since the gate needs its reads.
      expect(leftOut > SCHEDULES).toBe(level !== 'serializable');
    },
  );
});
