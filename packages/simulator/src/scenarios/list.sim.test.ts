// `cloud.list` over a network that loses and repeats messages.
import { allLevels } from '@stormglass/core';
import { expect, test } from 'vitest';
import { runSimulation } from '../run/run-simulation.ts';
import { FAULT_FREE_SCENARIO, type Scenario } from '../schedule/scenario.ts';
import { list, merge, put, remove } from '../world/script.ts';

const NOTHING = { kind: 'set', elements: [] } as const;

const scenario: Scenario = {
  ...FAULT_FREE_SCENARIO,
  network: { ...FAULT_FREE_SCENARIO.network, lossShare: 0.03, duplicateShare: 0.1 },
  functions: [
    {
      name: 'fill',
      parameters: [],
      *script() {
        for (const key of ['j', 'k1', 'k2', 'k3', 'k4', 'k6', 'k8', 'l']) yield* put(key, 1);
        for (const key of ['k5', 'k7']) yield* merge(key, { kind: 'set', elements: ['1'] });
      },
    },
    {
      name: 'change',
      parameters: [],
      *script() {
        for (const key of ['k1', 'k2', 'k3', 'k5']) yield* remove(key);
        yield* put('k0', 1);
        yield* merge('k7', NOTHING);
      },
    },
    {
      name: 'page',
      parameters: ['changed'],
      *script() {
        yield* merge('k9', { kind: 'counter', add: 1 });
        yield* put('k6', 2);
        const pages = [yield* list('k', 2)];
        while (pages.at(-1)!.length === 2)
          pages.push(yield* list('k', 2, String(pages.at(-1)![1])));
        return pages;
      },
    },
  ],
  dags: [
    { name: 'fill', nodes: [{ id: 'fill', function: 'fill' }], edges: [] },
    {
      name: 'page',
      nodes: ['change', 'page'].map((id) => ({ id, function: id })),
      edges: [{ from: 'change', to: 'page', parameter: 'changed' }],
    },
  ],
};

test.each(allLevels)('[EXEC14] %s: full pages, with the writes of the run', async (level) => {
  const clients = [
    ['fill', 'page'].map((dag) => ({ do: 'invoke', invocation: dag, dag, level }) as const),
  ];
  const { history } = await runSimulation(level, { ...scenario, clients }, { recordsRest: false });
  const pages = [['k0', 'k4'], ['k6', 'k7'], ['k8', 'k9'], []];
  expect(history.findLast(({ kind }) => kind === 'answer')).toMatchObject({
    results: [['page', JSON.stringify(pages)]],
  });
});
