// Promises between the turns of virtual time.
import { expect, test } from 'vitest';
import { drive } from './drive.ts';
import { EventQueue } from './event-queue.ts';

test('a promise that a turn starts continues before the next turn, without a store or a client', async () => {
  const queue = new EventQueue();
  const continuedUs: number[] = [];
  queue.at(10, () => void Promise.resolve().then(() => continuedUs.push(queue.nowUs)));
  queue.at(20, () => undefined);
  await drive(queue, queue.wait(500), 10);
  expect(continuedUs).toEqual([10]);
});
