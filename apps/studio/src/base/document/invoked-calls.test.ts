import { expect, test } from 'vitest';
import { cardNameOf, cardOfPath, withInvokedCalls } from './invoked-calls.ts';

const started = (node: string, name: string, more = {}) => ({
  kind: 'function.started',
  node,
  function: name,
  ...more,
});

test('an invoked DAG is drawn node by node behind its caller, and a loop of calls by its first three', () => {
  const records = [
    started('hold', 'hold'),
    started('hold/price[0]', 'price', { dag: 'price' }),
    started('hold/price[0]/base', 'basePrice'),
    { kind: 'function.triggered', from: 'hold/price[0]/base', to: 'hold/price[0]/tax' },
    started('hold/price[0]/tax', 'addTax'),
    ...[0, 1, 2, 3].map((count) => started(`hold/log[${count}]`, 'log')),
  ];
  const dag = withInvokedCalls(
    { nodes: [{ id: 'hold', function: 'hold' }], edges: [], functions: [] },
    records,
  );
  expect(dag.edges.map(({ from, to }) => `${cardNameOf(from)} → ${cardNameOf(to)}`)).toEqual([
    'hold → base',
    'base → tax',
    'hold → log',
    'hold → log (2)',
    'hold → log (3)',
  ]);
  expect(
    ['hold/price[0]/tax/round[0]', 'hold/log[3]'].map((path) => cardOfPath(dag, path)),
  ).toEqual(['hold/price[0]/tax', 'hold']);
});
