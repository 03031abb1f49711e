import { EventEmitter } from 'node:events';
import { afterEach, expect, test, vi } from 'vitest';
import { acceptingFirst } from './accept-first.ts';

afterEach(() => void vi.restoreAllMocks());

/** Plays turns of 40 ms that each bring a request, and some a connection. Gives the requests routed after each. */
async function routedAfter(...accepts: boolean[]) {
  let nowMs = 0;
  vi.spyOn(performance, 'now').mockImplementation(() => nowMs);
  const server = new EventEmitter();
  const route = vi.fn<() => void>();
  const listener = acceptingFirst(server, route);
  const counts = [];
  for (const isAccepting of accepts) {
    nowMs += 40;
    if (isAccepting) server.emit('connection');
    listener();
    await new Promise(setImmediate);
    counts.push(route.mock.calls.length);
  }
  return counts;
}

test('requests wait while every turn accepts a connection, and only for a moment', async () => {
  expect(await routedAfter(false, true, false, false)).toEqual([1, 2, 3, 4]);
  expect(await routedAfter(true, true, true, true, false)).toEqual([1, 1, 1, 4, 5]);
});
