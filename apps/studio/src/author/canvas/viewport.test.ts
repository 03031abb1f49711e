import { expect, test } from 'vitest';
import { fromDagBody } from '../../base/document/document.ts';
import { sceneWith } from './testkit/scenes.ts';
import { boundsOf, fittedViewport, isCutOff } from './viewport.ts';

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

test('cards that are too high for the least zoom keep clear of the zoom’s controls', () => {
  const scene = row(2);
  const { x, width, height } = boundsOf(scene);
  const freeOnTheRight = (canvasHeight: number) => {
    const size = { width: width + 300, height: canvasHeight };
    return size.width - (fittedViewport(scene, size, undefined, 1).x + x + width);
  };
  expect([freeOnTheRight(height + 200), freeOnTheRight(height)]).toEqual([150, 214]);
});
