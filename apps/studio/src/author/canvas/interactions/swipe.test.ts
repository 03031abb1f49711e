import { expect, test } from 'vitest';
import { swipeDetector } from './swipe.ts';

const still = { ctrlKey: false, metaKey: false, deltaMode: 0, deltaX: 0, deltaY: 0, timeStamp: 0 };

test.each([
  ['two fingers sideways', { deltaX: 80, deltaY: 120 }, true],
  ['two fingers down', { deltaY: 3 }, true],
  ['a pinch', { deltaY: 3, ctrlKey: true }, false],
  ['a wheel', { deltaY: -100 }, false],
  ['a wheel that scrolls by lines', { deltaY: 3, deltaMode: 1 }, false],
  ['a wheel on macOS', { deltaY: 4.000244140625 }, false],
])('%s', (_name, wheel, isSwipe) => {
  expect(swipeDetector()({ ...still, ...wheel })).toBe(isSwipe);
});

test('a swipe stays one when it speeds up, until a pause', () => {
  const isSwipe = swipeDetector();
  const wheels = [
    { deltaY: 2, timeStamp: 0 },
    { deltaY: 120, timeStamp: 16 },
    { deltaY: 120, timeStamp: 600 },
  ];
  expect(wheels.map((wheel) => isSwipe({ ...still, ...wheel }))).toEqual([true, true, false]);
});
