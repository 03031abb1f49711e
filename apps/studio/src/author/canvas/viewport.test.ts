import { expect, test } from 'vitest';
import { fromDagBody } from '../../base/document/document.ts';
import { sceneWith } from './testkit/scenes.ts';
import { isCutOff } from './viewport.ts';

const row = (length: number) =>
  sceneWith(
    fromDagBody({ nodes: Array.from({ length }, (_, at) => ({ id: `n${at}`, function: 'one' })) }),
  );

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
