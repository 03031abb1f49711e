// Which queued run starts next, and which suspended ones may join the queue.
import { expect, test } from 'vitest';
import { makeRun, QUEUED, SEGMENT } from '../testkit/test-runs.ts';
import { Dispatch } from './dispatch.ts';
import { DueTimer } from './due-timer.ts';

const settle = () => new Promise((resolve) => void setImmediate(resolve));

function makeQueue(capacity = 0) {
  const runs = new Map();
  const running = new Map();
  const scope = { timers: { after: () => () => undefined }, signal: new AbortController().signal };
  const schedulers = { count: () => 1, hasRoom: () => true };
  const queue = new Dispatch({ space: 'main', scope, schedulers, capacity }, (id) => {
    queue.follow(runs.get(id), { ...runs.get(id), state: { status: 'running', segment: SEGMENT } });
    return new Promise((resolve) => running.set(id, resolve));
  });
  const add = (name, count, options = {}) => {
    for (let index = 0; index < count; index += 1) {
      const id = `${name}${runs.size}`;
      runs.set(id, makeRun(QUEUED, { id, name, ...options }));
      queue.follow(undefined, runs.get(id));
    }
    queue.startQueued();
  };
  const end = async (id) => {
    running.get(id)();
    running.delete(id);
    await settle();
  };
  const withdrawAll = () => runs.forEach((run) => queue.follow(run, undefined));
  return { queue, add, end, withdrawAll, running: () => [...running.keys()] };
}

test('a backlog delays neither another function nor a resumed run of the same function', async () => {
  const { add, end, running } = makeQueue(8);
  add('job', 100);
  expect(running()).toEqual(['job0', 'job1', 'job2', 'job3']);
  add('hook', 3);
  add('job', 1, { waiting: { segment: 2 } });
  expect(running().slice(4)).toEqual(['hook100', 'job103']);
  for (const id of ['job0', 'job1', 'job103']) await end(id);
  expect(running()).toEqual(['job2', 'job3', 'hook100', 'hook101']);
  await end('job2');
  await end('hook100');
  expect(running()).toEqual(['job3', 'hook101', 'job4', 'hook102']);
});

test('a queue that one job has filled still accepts other jobs, up to twice its size', () => {
  const { queue, add } = makeQueue();
  add('job', 10_000);
  expect([queue.admits('job'), queue.admits('hook'), queue.hasRoom('job~')]).toEqual([
    false,
    true,
    true,
  ]);
  add('hook', 100);
  expect(queue.admits('hook')).toBe(false);
  for (let line = 0; line < 99; line += 1) add(`f${line}.`, 100);
  expect(queue.admits('last')).toBe(false);
});

test('the outcomes that a segment is given count towards the size of the queue', () => {
  const { queue, add, withdrawAll } = makeQueue();
  add('f', 16, { given: new Map([['ask', { status: 'returned', value: 'x'.repeat(2 ** 24) }]]) });
  expect(queue.isFull).toBe(true);
  withdrawAll();
  expect(queue.isFull).toBe(false);
});

test('due runs whose queue is crowded do not delay later runs, and are not read at every check', async () => {
  const due = (index, line) => ({
    key: `${1e6 + index}`,
    id: `${line}${index}`,
    dueMs: index,
    line,
  });
  let index = [...Array.from({ length: 1_000 }, (_, at) => due(at, 'job')), due(1_000, 'hook')];
  const seen = { room: 0, read: 0, woken: [], look: () => undefined };
  const timer = new DueTimer({
    isOnHold: () => false,
    store: {
      firstDue: async (limit, after = '') => {
        const page = index.filter(({ key }) => key > after).slice(0, limit);
        seen.read += page.length;
        return page;
      },
    },
    scope: {
      timers: { after: (_ms, wake) => ((seen.look = wake), () => undefined) },
      signal: new AbortController().signal,
    },
    nowMs: () => (seen.nowMs = (seen.nowMs ?? 1e5) + 100),
    onBug: expect.unreachable,
    hasRoom: (line) => line !== 'job' || seen.room > 0,
    wake: async (id) => {
      if (id.startsWith('job')) seen.room -= 1;
      seen.woken.push(id);
      index = index.filter((one) => one.id !== id);
    },
  });
  const look = async () => {
    Object.assign(seen, { read: 0, woken: [] });
    seen.look();
    await settle();
    return seen.woken;
  };
  await timer.start();
  expect(await look()).toEqual(['hook1000']);
  seen.room = 2;
  expect(await look()).toEqual(['job0', 'job1']);
  expect(seen.read).toBe(200);
  index = [...index, due(800.5, 'late')].toSorted((a, b) => a.dueMs - b.dueMs);
  timer.note(800.5, 'late');
  expect(await look()).toEqual(['late800.5']);
  seen.room = Infinity;
  expect(await look()).toHaveLength(998);
});
