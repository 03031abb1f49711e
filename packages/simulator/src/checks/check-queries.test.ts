// Small histories of one writer and one query: each accepted one has a neighbour that is refused.
import type { ConsistencyLevel } from '@stormglass/core';
import { expect, test } from 'vitest';
import type { SimHistory } from '../history/history.ts';
import type { QueriedEntry } from '../history/service-entries.ts';
import { runSimulation } from '../run/run-simulation.ts';
import { FAULT_FREE_SCENARIO, type Scenario } from '../schedule/scenario.ts';
import { perform } from '../workload/drawn-plan.ts';
import { invokeStep } from '../workload/with-features.ts';
import { CROWD_DAG } from '../workload/workload.ts';
import { checkQueries } from './check-queries.ts';

const QUERY = { query: 'query', options: '{"index":"first","limit":100}' };

const scenarioAt = (level: ConsistencyLevel): Scenario => ({
  ...FAULT_FREE_SCENARIO,
  functions: [perform],
  dags: [CROWD_DAG],
  clients: [
    [
      { do: 'put-index', name: 'first' },
      { do: 'wait', durationMs: 50 },
      invokeStep(level, 'rows-put', [{ put: 'row/0', value: 'a' }]),
      invokeStep(level, 'rows-query', [QUERY]),
    ],
  ],
});

const emptied = (history: SimHistory, isChosen: (entry: QueriedEntry) => boolean): SimHistory =>
  history.map((entry) =>
    entry.kind === 'queried' && isChosen(entry) ? { ...entry, rows: [], count: 0 } : entry,
  );

test.each([
  ['[IDX1] a page lacks an answered commit', 'lww', false, ['wrong-query']],
  ['[IDX2] no order explains a page', 'serializable', false, ['wrong-query', 'phantom']],
  ['[IDX3] an index lacks a key at rest', 'lww', true, ['wrong-entries', 'wrong-entries']],
] as const)('%s', async (_, level, isAtRest, kinds) => {
  const scenario = scenarioAt(level);
  const { history } = await runSimulation('1', scenario);
  expect(checkQueries(history, scenario)).toEqual([]);
  const wrong = emptied(history, (entry) => (entry.isAtRest ?? false) === isAtRest);
  expect(checkQueries(wrong, scenario).map(({ kind }) => kind)).toEqual(kinds);
});
