// How large bodies share the memory, on ticks that the test gives.
import { PassThrough } from 'node:stream';
import { expect, test } from 'vitest';
import { BodyBudget } from './body-budget.ts';

const MB = 1024 * 1024;
const CHUNK = Buffer.alloc(MB / 2);
const turn = () => new Promise((resolve) => void setImmediate(resolve));

function startBudget() {
  const timers = new Set<() => void>();
  const budget = new BodyBudget({
    after: (_delayMs, wake) => {
      timers.add(wake);
      return () => void timers.delete(wake);
    },
  });
  /** Sends so many megabytes, as fast as they are read. */
  const upload = (megabytes: number, isWhole = true) => {
    const stream = new PassThrough();
    const { chunks, release } = budget.receive(stream, 16 * MB);
    const body = { stream, release, read: 0, end: undefined as string | undefined };
    stream.on('data', (chunk) => (body.read += chunk.length / MB));
    void chunks.then((end) => (body.end = typeof end === 'string' ? end : 'whole'));
    const send = async (left: number) => {
      for (let sent = 0; sent < left; sent += 0.5)
        await new Promise((done) => stream.write(CHUNK, () => setImmediate(done)));
      if (isWhole) stream.end(megabytes === 0 ? 'small' : undefined);
    };
    void send(megabytes);
    return body;
  };
  const settle = async () => {
    for (let turns = 0; turns < 100; turns += 1) await turn();
  };
  const tick = async (count = 1) => {
    for (let ticks = 0; ticks < count; ticks += 1) {
      for (const wake of [...timers]) if (timers.delete(wake)) wake();
      await settle();
    }
  };
  const uploads = async (count: number, megabytes: number, isWhole = true) => {
    const bodies = Array.from({ length: count }, () => upload(megabytes, isWhole));
    await settle();
    return bodies;
  };
  return { uploads, tick, settle, timers };
}

const withEnd = (bodies, end?: string) => bodies.filter((body) => body.end === end);

test('many large bodies take turns in bounded memory, and a small one passes them', async () => {
  const { uploads, settle, timers } = startBudget();
  let left = await uploads(40, 10);
  expect(await uploads(1, 0)).toMatchObject([{ end: 'whole' }]);
  while (left.length > 0) {
    expect(left.reduce((sum, { read }) => sum + read, 0)).toBeLessThan(140);
    const whole = withEnd(left, 'whole');
    expect([1, 2]).toContain(whole.length);
    left = withEnd(left);
    for (const { release } of whole) release();
    await settle();
  }
  expect(timers.size).toBe(0);
});

test('stalled bodies let others pass, and are dropped only when they fill a larger bound', async () => {
  const { uploads, tick } = startBudget();
  const [few, tiny] = [await uploads(3, 9, false), await uploads(1, 0.5, false)];
  await tick(10);
  expect(withEnd(few)).toHaveLength(3);
  expect(await uploads(1, 10)).toMatchObject([{ end: 'whole' }]);
  const some = await uploads(17, 9, false);
  const [late] = await uploads(1, 10);
  await tick(4);
  expect(late?.end).toBe('whole');
  await tick(20);
  expect(withEnd([...few, ...some])).toHaveLength(20);
  const many = await uploads(20, 9, false);
  const [last] = await uploads(1, 10);
  await tick(4);
  expect(last?.end).toBe('whole');
  expect(withEnd(few, 'too-slow')).toHaveLength(3);
  expect(withEnd([...some, ...many]).length).toBeLessThan(24);
  expect(withEnd(tiny)).toHaveLength(1);
});

test('bodies that stay in use hold up others only beyond a larger bound, and not for ever', async () => {
  const { uploads, tick } = startBudget();
  const bodies = await uploads(30, 10);
  await tick(40);
  expect(withEnd(bodies, 'whole')).toHaveLength(25);
  await tick(90);
  expect(withEnd(bodies, 'no-room')).toHaveLength(5);
});

test('a body that is too large or cut off gives its room back', async () => {
  const { uploads, settle, timers } = startBudget();
  const bodies = [...(await uploads(1, 17)), ...(await uploads(1, 5, false))];
  bodies[1]?.stream.destroy(new Error('reset'));
  await settle();
  expect(bodies).toMatchObject([{ end: 'too-large' }, { end: 'cut-off' }]);
  expect(timers.size).toBe(0);
});
