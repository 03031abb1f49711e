// Promises between the Lab's turns.
import { expect, test } from 'vitest';
import { LabTime } from './lab-time.ts';

test('a promise that a turn starts continues before the next turn, without a store', async () => {
  const time = new LabTime(0, () => Promise.resolve());
  const continuedUs: number[] = [];
  time.turns.at(20, () => undefined);
  await time.run(10, () => void Promise.resolve().then(() => continuedUs.push(time.turns.nowUs)));
  expect(continuedUs).toEqual([10]);
});
