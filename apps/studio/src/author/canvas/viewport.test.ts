import { expect, test } from 'vitest';
import type { FlowNode } from './flow-model.ts';
import { isCutOff } from './viewport.ts';

const row = (length: number) =>
  Array.from({ length }, (_, at) => ({
    position: { x: 300 * at, y: 0 },
    data: { rows: 1 },
  })) as FlowNode[];

test('after the workbench a view is fitted if it leaves out nodes, unless they would be too small', () => {
  const [view, size] = [
    { x: 20, y: 100, zoom: 1 },
    { width: 1_000, height: 700 },
  ];
  expect([3, 5, 40].map((length) => isCutOff(row(length), view, size))).toEqual([
    false,
    true,
    false,
  ]);
});
