/**
 * Gives a drawn scenario the features that only some programs use: hot keys, lent workers, a limited space,
 * `fetch` and `cloud.list`. Each draws from a stream of its own.
 */
import type { ConsistencyLevel } from '@stormglass/core';
import type { Random } from '@stormglass/runtime';
import { hostsOf } from '../schedule/machines-plan.ts';
import type { ClientStep, InvokeStep, Scenario, ScenarioArgument } from '../schedule/scenario.ts';
import { SPACE_RUN } from '../schedule/tries.ts';
import { drawChance, drawInteger, drawOne } from '../world/draws.ts';
import { COUNTER, performOnLabelled } from './drawn-plan.ts';
import { CROWD_DAG } from './workload.ts';

export type Feature = (random: Random, level: ConsistencyLevel, scenario: Scenario) => Scenario;

const LISTED = 'item/';

/** The faults of a single server come within half a second, and those of machines within ten. */
const pauseIn = (random: Random, { machines }: Scenario): ClientStep => ({
  do: 'wait',
  durationMs: drawInteger(random, { min: 1, max: machines === undefined ? 120 : 2_500 }),
});

export const invokeStep = (
  level: ConsistencyLevel,
  invocation: string,
  plan: readonly unknown[],
): InvokeStep => ({
  do: 'invoke',
  invocation,
  dag: CROWD_DAG.name,
  arguments: new Map([['n1', new Map([['plan', { value: plan }]])]]),
  level,
  idempotencyKey: invocation,
});

export const times = <Item>(length: number, make: (index: number) => Item): Item[] =>
  Array.from({ length }, (_, index) => make(index));

/**
 * The policy promotes keys after a second of writes, so the writers continue for longer, and meet later
 * crashes.
 */
export const withHotKeys: Feature = (random, level, scenario) => {
  const isSingle = scenario.machines === undefined;
  const writers = times(3, (client) =>
    times(10, (round): readonly ClientStep[] => {
      const name = `hot${client}-${round}`;
      const [add, put] = [{ add: COUNTER }, { put: 'a', value: name }];
      const plan = drawOne(random, [[add], [add], [add, put], [{ get: 'a' }, put]]);
      const durationMs = drawInteger(random, { min: 50, max: isSingle || round < 4 ? 350 : 1_500 });
      return [invokeStep(level, name, plan), { do: 'wait', durationMs }];
    }).flat(),
  );
  const crashes = times(isSingle ? drawInteger(random, { min: 0, max: 2 }) : 0, (index) => ({
    id: `late crash ${index + 1}`,
    kind: 'crash' as const,
    machine: drawOne(random, scenario.storages),
    when: { atMs: drawInteger(random, { min: 990, max: 1_800 }) },
    restartAfterMs: drawOne(random, [0, 20, 500]),
  }));
  return {
    ...scenario,
    hotKeyWrites: drawOne(random, [2, 4]),
    clients: [...scenario.clients, ...writers],
    faults: [...scenario.faults, ...crashes],
  };
};

/** One or two hosts have a label, which one node of each larger DAG needs. */
export const withLentWorkers: Feature = (random, _level, scenario) => {
  const { machines } = scenario;
  if (machines === undefined) return scenario;
  const hosts = hostsOf(machines.count);
  const labelled = [...new Set([drawOne(random, hosts), drawOne(random, hosts)])];
  const dags = scenario.dags.map((dag) => {
    if (dag.edges.length === 0) return dag;
    const chosen = drawOne(random, dag.nodes);
    const nodes = dag.nodes.map((node) =>
      node === chosen
        ? { ...node, dag: undefined, wait: undefined, function: performOnLabelled.name }
        : node,
    );
    return { ...dag, nodes };
  });
  const functions = [...scenario.functions, performOnLabelled];
  return { ...scenario, functions, dags, machines: { ...machines, labelled } };
};

/** Some spaces have room for only half of their runs. Filling them takes 16 MB, so they are few. */
export const withSpace: Feature = (random, level, scenario) => {
  const clients = times(3, (client) =>
    times(4, (round): readonly ClientStep[] => {
      const invocation = `${SPACE_RUN}${client}-${round}`;
      const workMs = drawInteger(random, { min: 1, max: 40 });
      const run = { do: 'invoke-in-space', invocation, level, workMs } as const;
      return round === 0 ? [run] : [pauseIn(random, scenario), run];
    }).flat(),
  );
  const space = drawChance(random, 0.15) ? { roomBytes: 130 } : {};
  return { ...scenario, space, clients: [...scenario.clients, ...clients] };
};

/** Half of the drawn plans send a request, at any place among their reads and writes. */
export const withFetches: Feature = (random, _level, scenario) => {
  const withFetch = (argument: ScenarioArgument, name: string): ScenarioArgument => {
    const plan: unknown = 'value' in argument ? argument.value : undefined;
    if (!Array.isArray(plan) || !drawChance(random, 0.5)) return argument;
    const at = drawInteger(random, { min: 0, max: plan.length });
    const method = drawOne(random, ['GET', 'POST']);
    return { value: plan.toSpliced(at, 0, { fetch: `https://example.com/${name}`, method }) };
  };
  const nesting = new Set(
    scenario.dags
      .filter(({ nodes }) =>
        nodes.some(({ each, repeat, dag }) => (each ?? repeat ?? dag) !== undefined),
      )
      .map(({ name }) => name),
  );
  const vary = (step: ClientStep): ClientStep => {
    // Rounds and items would request one URL several times.
    if (step.do !== 'invoke' || nesting.has(step.dag)) return step;
    const args = Array.from(step.arguments ?? [], ([node, parameters]) => {
      const plan = parameters.get('plan');
      const varied = plan && new Map(parameters).set('plan', withFetch(plan, node));
      return [node, varied ?? parameters] as const;
    });
    return { ...step, arguments: new Map(args) };
  };
  return { ...scenario, clients: scenario.clients.map((steps) => steps.map(vary)) };
};

/**
 * Each of three clients puts a key of its own and may delete it, and lists the keys of all between these
 * steps.
 */
export const withLists: Feature = (random, level, scenario) => {
  const list = (): unknown => ({
    list: LISTED,
    limit: drawOne(random, [1, 2, 100, 100]),
    ...(drawChance(random, 0.2) && { after: `${LISTED}0` }),
  });
  const clients = times(3, (client): readonly ClientStep[] => {
    const [key, name] = [`${LISTED}${client}`, `lister${client}`];
    const deletion = drawOne<readonly ClientStep[]>(random, [
      [],
      [{ do: 'delete', key }],
      [invokeStep(level, `${name}-delete`, [{ remove: key }, list()])],
    ]);
    return [
      pauseIn(random, scenario),
      invokeStep(level, `${name}-put`, [{ put: key, value: name }, list()]),
      invokeStep(level, `${name}-first`, [list()]),
      pauseIn(random, scenario),
      ...deletion,
      invokeStep(level, `${name}-second`, [list()]),
    ];
  });
  return { ...scenario, clients: [...scenario.clients, ...clients] };
};
