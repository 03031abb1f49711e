// Two branches write one key, the second of them later, and the node after both reads it.
import { expect, test } from 'vitest';
import { checkHistory } from '../checks/check-history.ts';
import { runSimulation } from '../run/run-simulation.ts';
import { FAULT_FREE_SCENARIO } from '../schedule/scenario.ts';
import { perform } from '../workload/drawn-plan.ts';
import { NARROW } from '../workload/workload-shapes.ts';

const put = (value) => ({ put: 'k', value });
const [add, remove] = [{ add: 'k' }, { remove: 'k' }];

const invoke = (invocation, level, plans) => ({
  do: 'invoke',
  invocation,
  dag: 'fan-in',
  level,
  arguments: new Map(
    plans.map((value, index) => [`n${index + 1}`, new Map([['plan', { value }]])]),
  ),
});

test.each([
  ['put and put', 'causal', [], put('first'), put('second'), '"second"'],
  ['put and delete', 'causal', [], put('first'), remove, '"first"'],
  ['put and delete', 'lww', [], put('first'), remove, undefined],
  ['delete and put', 'lww', [], remove, put('second'), '"second"'],
  ['merge and merge', 'causal', [], add, add, '2'],
  ['merge and delete of no value', 'causal', [], add, remove, '1'],
  ['merge and delete of no value', 'lww', [], add, remove, '1'],
  ['delete of the value and merge', 'causal', [add], remove, add, undefined],
  ['delete and delete', 'causal', [put('old')], remove, remove, undefined],
  ['put and merge', 'causal', [], put('first'), add, 'lattice-mismatch'],
])('[FAN1] %s at %s', async (_, level, before, first, second, expected) => {
  const client = [
    invoke('before', level, [before, [], []]),
    { do: 'wait', durationMs: 100 },
    invoke('both', level, [[first], [{ workMs: 5 }, second], [{ get: 'k' }]]),
  ];
  const scenario = {
    ...FAULT_FREE_SCENARIO,
    functions: [perform],
    dags: NARROW.dags,
    clients: [client],
  };
  const { history } = await runSimulation('1', scenario, { isStrict: false, keepsEvents: false });
  expect(checkHistory(history, scenario)).toEqual([]);
  const { failure } = history.findLast(({ kind }) => kind === 'answer');
  const read = history.find(({ kind, operation }) => kind === 'seen' && operation === 'get');
  expect(failure ?? read.values[0]).toBe(expected);
});
