// The work on DAGs of extreme shapes, counted in reads of their edges and parameters.
import { expect, test } from 'vitest';
import { breaksDag } from './breaks-dag.ts';
import { keysReadAfter } from './keys-read-after.ts';
import { planDag } from './plan.ts';
import { validateDag } from './validate-dag.ts';
import type { DagEdge, FunctionDefinition } from './dag.ts';

const SIZE = 300;
/** Far above what a linear algorithm needs, and far below what a quadratic algorithm needs. */
const READS_MAX = 30 * SIZE;

const numbers = Array.from({ length: SIZE }, (_, index) => index);
const nodes = numbers.map((index) => ({ id: `n${index}`, function: 'f' }));

function watch(edgeOf: (index: number) => readonly [from: number, to: number]) {
  const counter = { reads: 0 };
  const counted = <T extends object>(item: T): T =>
    new Proxy(item, {
      get: (target, name) => {
        counter.reads += 1;
        return Reflect.get(target, name);
      },
    });
  const edges = numbers.map((index): DagEdge => {
    const [from, to] = edgeOf(index);
    return counted({ from: `n${from}`, to: `n${to}`, parameter: `p${index}` });
  });
  const definition: FunctionDefinition = {
    name: 'f',
    version: 1,
    source: '',
    language: 'javascript',
    timeoutMs: 1_000,
    memoryMb: 64,
    parameters: numbers.map((index) => counted({ name: `p${index}`, required: true })),
  };
  return { counter, definition, dag: { name: 'large', version: 1, nodes, edges } };
}

const chain = (index: number) => (index === 0 ? ([0, 1] as const) : ([index - 1, index] as const));

test.each([
  ['self edges', (index: number) => [index, index] as const, SIZE],
  ['cycles of two', (index: number) => [index, index ^ 1] as const, SIZE / 2],
  ['one ring', (index: number) => [index, (index + 1) % SIZE] as const, 1],
  ['a chain', chain, 0],
])('validating %s is linear', (_shape, edgeOf, cycles) => {
  const { counter, definition, dag } = watch(edgeOf);
  expect(validateDag(dag, () => definition)).toHaveLength(cycles);
  expect(counter.reads).toBeLessThan(READS_MAX);
});

test('planning is linear', () => {
  const { counter, definition, dag } = watch(chain);
  expect(planDag(dag, () => definition).ok).toBe(true);
  expect(counter.reads).toBeLessThan(READS_MAX);
});

test('checking a changed function with many parameters is linear', () => {
  const { counter, definition, dag } = watch(() => [0, 1]);
  expect(
    breaksDag(
      dag,
      () => definition,
      () => ({ ...definition }),
    ),
  ).toBe(false);
  expect(counter.reads).toBeLessThan(READS_MAX);
});

test('finding the keys that are read after an edge is linear', () => {
  const { counter, dag } = watch(chain);
  const reading = { keysOf: (node: string) => [node], withBranches: true };
  expect(keysReadAfter(dag, { from: 'n0', to: 'n1' }, reading)?.size).toBe(SIZE - 1);
  expect(counter.reads).toBeLessThan(READS_MAX);
});
