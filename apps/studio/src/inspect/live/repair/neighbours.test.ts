import { expect, test } from 'vitest';
import { sharersOf, weakerContainersOf } from './neighbours.ts';

const calls = (name: string) => ({ id: name, function: name });
const runs = (dag: string) => ({ id: dag, dag });
const shop = { name: 'shop', nodes: [calls('reserve')] };
const dags = [
  shop,
  { name: 'order', nodes: [runs('shop'), calls('mail')], consistency: 'lww' as const },
  { name: 'batch', nodes: [runs('order')], consistency: 'causal' as const },
  { name: 'strict', nodes: [runs('shop')] },
  { name: 'restock', nodes: [calls('reserve'), calls('log')] },
  { name: 'apart', nodes: [calls('log')] },
];

test('Serializable breaks the weaker DAGs that contain a DAG, at any depth', () => {
  expect(weakerContainersOf('shop', dags)).toEqual(['order', 'batch']);
});

test('a rewritten function reaches every DAG that calls it, also through a sub-DAG', () => {
  expect(sharersOf(shop, dags)).toEqual([
    ['reserve', 'mail'],
    ['reserve', 'mail'],
    ['reserve'],
    ['reserve', 'log'],
  ]);
});
