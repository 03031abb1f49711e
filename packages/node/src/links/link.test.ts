// When a link spins, and how it delivers frames.
import { EMPTY_CLOCK, emptySession, NO_DEPENDENCIES, registerOf } from '@stormglass/core';
import { CausalKnowledge, type LinkFrame, SCHEDULER } from '@stormglass/runtime';
import { expect, onTestFinished, test, vi } from 'vitest';
import { connectSockets } from '../testkit/connect-sockets.ts';
import { turns } from '../turns.ts';
import { BusyWait } from './busy-wait.ts';
import { FRAME_BYTES_MAX, FrameEncoder } from './framing.ts';
import type { SpinTimes } from './link-spinner.ts';
import { Link } from './link.ts';

const question: LinkFrame = {
  type: 'message',
  to: 'cache/w1',
  message: { type: 'storage.forget', cache: 'cache/w1' },
};
const finish: LinkFrame = {
  type: 'message',
  to: 'cache/w1',
  message: {
    type: 'cache.finish',
    invocation: 'i',
    attempt: 1,
    final: true,
    committed: [],
    isUncertain: false,
    trace: false,
  },
};
const update: LinkFrame = {
  type: 'message',
  to: 'cache/w1',
  message: {
    type: 'cache.update',
    from: 'storage/s1',
    key: 'k',
    capsule: { kind: 'register', writes: [] },
  },
};
const ping: LinkFrame = { type: 'ping', number: 1 };

interface WatchedLink {
  readonly link: Link;
  readonly isAwake: () => boolean;
  /** The other end sends these frames in one write; fulfilled when all are received. */
  readonly receives: (...frames: readonly LinkFrame[]) => Promise<void>;
}

/** A link with a frozen clock, so that a spin lasts until a message arrives. */
async function watchedLink(spin: SpinTimes): Promise<WatchedLink> {
  const { near, far, dispose } = await connectSockets();
  onTestFinished(dispose);
  let turn: (() => void) | undefined;
  const busyWait = new BusyWait({
    cores: 2,
    nowMs: () => 1,
    afterTurn: (callback) => {
      turn = callback;
    },
  });
  const isAwake = (): boolean => {
    const look = turn;
    turn = undefined;
    look?.();
    return turn !== undefined;
  };
  let received = 0;
  const listener = {
    received: () => {
      received += 1;
    },
    closed: () => undefined,
    refused: () => undefined,
  };
  const link = new Link(near, listener, { spin, busyWait });
  const encoder = new FrameEncoder();
  const receives = async (...frames: readonly LinkFrame[]): Promise<void> => {
    const expected = received + frames.length;
    far.write(Buffer.concat(frames.map((frame) => Buffer.from(encoder.encode(frame)))));
    await expect.poll(() => received).toBe(expected);
  };
  return { link, isAwake, receives };
}

test.each<[string, readonly LinkFrame[], boolean]>([
  ['a question', [question], true],
  ['the end of an attempt', [finish], true],
  ['the end of an attempt, a new value and the next question', [finish, update, question], true],
  ['two questions', [question, question], false],
  ['no message', [ping], false],
])('whether the receiver spins for the next request after %s', async (_, frames, isExpected) => {
  const { receives, isAwake } = await watchedLink({ afterSendMs: 0, afterReceiveMs: 1 });
  await receives(...frames);
  expect(isAwake()).toBe(isExpected);
});

test.each<[string, readonly LinkFrame[], boolean]>([
  ['a question', [question], true],
  ['the end of an attempt', [finish], false],
  ['two questions', [question, question], false],
  ['no message', [ping], false],
])('whether the sender spins for the reply to %s', async (_, frames, isExpected) => {
  const { link, isAwake } = await watchedLink({ afterSendMs: 1, afterReceiveMs: 0 });
  for (const frame of frames) link.send(frame);
  link.flush();
  expect(isAwake()).toBe(isExpected);
});

test('the sender stops spinning at the reply, or at a second request in flight', async () => {
  const { link, isAwake, receives } = await watchedLink({ afterSendMs: 1, afterReceiveMs: 0 });
  link.send(question);
  link.flush();
  await receives(question);
  expect(isAwake()).toBe(false);
  link.send(question);
  link.flush();
  expect(isAwake()).toBe(true);
  link.send(question);
  link.flush();
  expect(isAwake()).toBe(false);
});

test.each([
  ['nothing', emptySession('i', 1, 'causal')],
  ['a key', { ...emptySession('i', 1, 'causal'), participants: ['w1'] }],
])('the result of a function that has seen %s arrives unchanged', async (_, session) => {
  const { near, far, dispose } = await connectSockets();
  onTestFinished(dispose);
  const received: LinkFrame[] = [];
  const listener = { received: () => undefined, closed: () => undefined, refused: () => undefined };
  const receiver = new Link(far, {
    ...listener,
    received: (frame) => {
      received.push(frame);
    },
  });
  const answer: LinkFrame = {
    type: 'message',
    to: SCHEDULER,
    message: {
      type: 'scheduler.sink',
      invocation: 'i',
      attempt: 1,
      node: 'f',
      value: '25',
      session,
    },
    causes: new Map([['w1.1', 3]]),
  };
  new Link(near, listener).send(answer);
  await expect.poll(() => received).toEqual([answer]);
  expect(receiver.isOpen).toBe(true);
});

test('a burst of frames yields to the event loop, and is delivered before the link closes', async () => {
  const { near, far, dispose } = await connectSockets();
  onTestFinished(dispose);
  const numbers = Array.from({ length: 50 }, (_, index) => index + 1);
  const received: number[] = [];
  let receivedInFirstTurn: number | undefined;
  const closed = Promise.withResolvers<string>();
  const link = new Link(far, {
    received: (frame) => {
      if (frame.type !== 'ping') return;
      if (received.length === 0) {
        setImmediate(() => {
          receivedInFirstTurn = received.length;
        });
      }
      received.push(frame.number);
      while (!turns.isSliceOver());
    },
    closed: closed.resolve,
    refused: () => undefined,
  });
  const encoder = new FrameEncoder();
  const frames = numbers.map((number) => Buffer.from(encoder.encode({ ...ping, number })));
  near.end(Buffer.concat(frames));
  await closed.promise;
  expect(link.isOpen).toBe(false);
  expect(receivedInFirstTurn).toBeLessThan(numbers.length / 2);
  expect(received).toEqual(numbers);
});

test('the causes of a refused frame travel with the next one', async () => {
  const { near, far, dispose } = await connectSockets();
  onTestFinished(dispose);
  const { promise, resolve } = Promise.withResolvers<LinkFrame>();
  const listener = { received: resolve, closed: () => undefined, refused: () => undefined };
  new Link(far, listener);
  const sender = new Link(near, listener);
  const knowledge = new CausalKnowledge('w1');
  sender.carryCauses(knowledge);
  knowledge.countEmitted(3);
  sender.sendMessage('cache/w2', { type: 'storage.forget', cache: 'x'.repeat(FRAME_BYTES_MAX) });
  sender.sendMessage('cache/w2', { type: 'storage.forget', cache: 'small' });
  expect(await promise).toMatchObject({
    message: { cache: 'small' },
    causes: new Map([['w1', 3]]),
  });
});

test('frames for a peer that does not read are held unencoded, and then arrive in order', async () => {
  const { near, far, dispose } = await connectSockets();
  onTestFinished(dispose);
  const arrived: string[] = [];
  const all = Promise.withResolvers<undefined>();
  const targets = Array.from({ length: 40 }, (_, n) => `n${n}`);
  const listener = {
    received: (frame: LinkFrame) => {
      if (frame.type === 'message' && frame.message.type === 'executor.trigger')
        arrived.push(`${frame.message.to} ${frame.message.value?.length}`);
      else all.resolve(undefined);
    },
    closed: (reason: string) => all.reject(new Error(reason)),
    refused: () => undefined,
  };
  const sender = new Link(near, listener);
  const onTransfer = vi.fn<() => void>();
  sender.onTransfer = onTransfer;
  const value = JSON.stringify('x'.repeat(8_000_000));
  const trigger = { invocation: 'i', attempt: 1, from: 'f', session: emptySession('i', 1, 'lww') };
  for (const to of targets)
    sender.sendMessage('executor/w2/e1', { type: 'executor.trigger', ...trigger, to, value });
  sender.send(ping);
  sender.flush();
  expect(near.writableLength).toBeLessThan(2 * value.length);
  new Link(far, listener);
  await all.promise;
  expect(arrived).toEqual(targets.map((to) => `${to} ${value.length}`));
  expect(onTransfer).toHaveBeenCalled();
});

test('held pushes count in the backlog with their size', async () => {
  const { near, dispose } = await connectSockets();
  onTestFinished(dispose);
  const ignore = () => undefined;
  const link = new Link(near, { received: ignore, closed: ignore, refused: ignore });
  const write = { writer: 'w', timestamp: 1, context: EMPTY_CLOCK, dependencies: NO_DEPENDENCIES };
  const capsule = registerOf({ ...write, value: JSON.stringify('x'.repeat(5_000_000)) });
  for (let n = 0; n < 10; n += 1)
    link.sendMessage('cache/w1', { type: 'cache.update', from: 'storage/s1', key: 'k', capsule });
  expect(Math.round(link.backlogBytes / 1_000_000)).toBe(50);
});

test('a field that the codec does not know reaches the worker', async () => {
  const { near, far, dispose } = await connectSockets();
  onTestFinished(dispose);
  const received: LinkFrame[] = [];
  const ignore = () => undefined;
  const listener = { received: (frame) => received.push(frame), closed: ignore, refused: ignore };
  new Link(far, listener, { side: 'worker' });
  const server = new Link(near, listener, { side: 'server' });
  const start = {
    ...{ type: 'executor.start', dag: 'd', nodes: [{ id: 'f', function: 'f' }], edges: [] },
    ...{ withoutCloud: [], versions: new Map(), arguments: new Map(), definitions: [] },
    schedule: new Map([['f', { worker: 'w1', executor: 'w1/e1' }]]),
    ...{ session: emptySession('i', 1, 'lww'), timeoutMs: 1, trace: false },
  };
  const starts = [1, 2].map((addedLater) => ({ ...start, addedLater }));
  for (const message of starts) server.sendMessage('executor/w1/e1', message);
  await expect.poll(() => received.map((frame) => frame.message)).toEqual(starts);
});
