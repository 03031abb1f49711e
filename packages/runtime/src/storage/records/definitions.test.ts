import { type Dag, EMPTY_CLOCK, NO_DEPENDENCIES, registerOf } from '@stormglass/core';
import { expect, test } from 'vitest';
import { decodeDag, encodeDag } from './definitions.ts';

const edge = { from: 'a', to: 'b', parameter: 'x' };
const plain: Dag = {
  name: 'd',
  version: 1,
  nodes: ['a', 'b'].map((id) => ({ id, function: 'f' })),
  edges: [edge],
  layout: new Map([['a', { x: 1, y: 2 }]]),
};
const flows: readonly Dag[] = [
  { ...plain, edges: [{ ...edge, when: 'result' }] },
  { ...plain, nodes: [{ id: 'a', function: 'f', each: 'x' }], edges: [] },
];

const decoded = (value: string) =>
  decodeDag(
    registerOf({
      writer: 'w',
      timestamp: 1,
      context: EMPTY_CLOCK,
      dependencies: NO_DEPENDENCIES,
      value,
    }),
  );

test.each([plain, ...flows])('a DAG is decoded as it was encoded (%#)', (dag) => {
  expect(JSON.parse(encodeDag(dag))).toHaveProperty('nodes');
  expect(decoded(encodeDag(dag))).toEqual(dag);
  expect(decoded(encodeDag(dag).replace('"nodes"', '"flowNodes"'))).toEqual(dag);
});
