import { expect, test } from 'vitest';
import { committedFrames } from './committed-frames.ts';

const at = (x: number) => ({ x, y: 0, width: 100, height: 50 });

test('no frame takes in a node that the run has not reached', () => {
  expect(committedFrames([at(0), at(200)], [at(400)])).toMatchObject([{ x: -14, width: 328 }]);
  expect(committedFrames([at(0), at(400)], [at(200)])).toMatchObject([{ x: -14 }, { x: 386 }]);
  expect(committedFrames([], [at(0)])).toEqual([]);
});
