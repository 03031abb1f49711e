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

test('a stored flow lacks a field that earlier releases require, so that they cannot run it wrongly', () => {
  expect(JSON.parse(encodeDag(plain))).toHaveProperty('nodes');
  for (const flow of flows) expect(JSON.parse(encodeDag(flow))).not.toHaveProperty('nodes');
  for (const dag of [plain, ...flows]) {
    const write = {
      writer: 'w',
      timestamp: 1,
      context: EMPTY_CLOCK,
      dependencies: NO_DEPENDENCIES,
    };
    expect(decodeDag(registerOf({ ...write, value: encodeDag(dag) }))).toEqual(dag);
  }
});
