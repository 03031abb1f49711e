// Sessions that cross a link in parts.
import { setImmediate } from 'node:timers/promises';
import { clockOf, EMPTY_CLOCK, emptySession, registerOf } from '@stormglass/core';
import { type LinkFrame, SCHEDULER } from '@stormglass/runtime';
import { expect, onTestFinished, test } from 'vitest';
import { connectSockets } from '../testkit/connect-sockets.ts';
import { FrameDecoder, FrameTooLarge } from './framing.ts';
import { Link } from './link.ts';

function sinkOf(keys: number, value: string | ((at: number) => string)): LinkFrame {
  const clock = clockOf([['w1.1', 1]]);
  const ofKeys = <T>(entry: T) => new Map(Array.from({ length: keys }, (_, n) => [`k${n}`, entry]));
  const write = {
    writer: 'w1.1',
    timestamp: 1,
    context: EMPTY_CLOCK,
    dependencies: new Map([['l', clock]]),
  };
  const registerAt = (at: number) =>
    registerOf({ ...write, value: typeof value === 'string' ? value : value(at) });
  const session = {
    ...emptySession('i', 1, 'causal'),
    reads: ofKeys({ version: clock, holders: ['w1'] }),
    readRequirements: ofKeys({ clock, holders: [] }),
    causalContext: ofKeys(clock),
    inheritedContext: ofKeys(clock),
    writes: new Map(Array.from({ length: keys }, (_, n) => [`k${n}`, registerAt(n)])),
    participants: ['w1'],
    commitsAfter: ['j#1'],
  };
  return {
    type: 'message',
    to: SCHEDULER,
    message: { type: 'scheduler.sink', invocation: 'i', attempt: 1, node: 'f', session },
  };
}

async function linked() {
  const { near, far, dispose } = await connectSockets();
  onTestFinished(dispose);
  const seen = { received: [] as LinkFrame[], refused: [] as unknown[], framesOnWire: 0 };
  const listener = {
    received: (frame: LinkFrame) => void seen.received.push(frame),
    refused: (_: LinkFrame, cause: unknown) => void seen.refused.push(cause),
    closed: () => undefined,
  };
  const decoder = new FrameDecoder();
  far.on('data', (chunk: Buffer) => {
    seen.framesOnWire += decoder.decode(chunk).length;
  });
  return {
    seen,
    near,
    sender: new Link(near, listener),
    receiver: new Link(far, listener),
  };
}

test('a large session arrives whole and in its place, in many frames', async () => {
  const { seen, sender } = await linked();
  const frames = [sinkOf(1, '1'), sinkOf(1_200, '2'), sinkOf(1, '3')];
  for (const frame of frames) sender.send(frame);
  await expect.poll(() => seen.received.length).toBe(3);
  const textOf = (value: unknown) =>
    JSON.stringify(value, (_, part) => (part instanceof Map ? [...part] : part));
  expect(JSON.parse(textOf(seen.received))).toEqual(JSON.parse(textOf(frames)));
  expect(seen.framesOnWire).toBeGreaterThan(10);
});

const PATIENTLY = { timeout: 30_000 };
const keyCountsOf = (frames: readonly LinkFrame[]) =>
  frames.map((frame) =>
    frame.type === 'message' && 'session' in frame.message ? frame.message.session.reads.size : 0,
  );

test('large sessions are encoded over several turns, and later frames stay behind them', async () => {
  const { seen, near, sender } = await linked();
  const counts = [1, 5_000, 2, 1_100, 3];
  for (const keys of counts) sender.send(sinkOf(keys, '1'));
  await setImmediate();
  const firstTurnBytes = near.bytesWritten;
  await expect.poll(() => keyCountsOf(seen.received), PATIENTLY).toEqual(counts);
  expect(firstTurnBytes).toBeLessThan(near.bytesWritten * 0.75);
});

test('a flush fills the socket with parts, and a link that ends sends the rest', async () => {
  const { seen, near, sender } = await linked();
  for (const keys of [5_000, 1]) sender.send(sinkOf(keys, JSON.stringify('a'.repeat(500))));
  sender.flush();
  expect(near.writableLength).toBeGreaterThan(0);
  sender.end('Done');
  await expect.poll(() => keyCountsOf(seen.received), PATIENTLY).toEqual([5_000, 1]);
});

test('nothing is sent of a session with too many characters, and the link continues', async () => {
  const { seen, sender } = await linked();
  sender.send(sinkOf(65, 'a'.repeat(2 ** 20)));
  sender.send(sinkOf(1, '1'));
  await expect.poll(() => seen.received, PATIENTLY).toEqual([sinkOf(1, '1')]);
  // The reset, and the small message.
  expect(seen).toMatchObject({ refused: [expect.any(FrameTooLarge)], framesOnWire: 2 });
});

test('the parts of a session with too many bytes are discarded, and the link continues', async () => {
  const { seen, sender } = await linked();
  const megabytesOf = (at: number) => (at === 2 ? 63 : 1);
  sender.send(sinkOf(3, (at) => '€'.repeat((megabytesOf(at) * 2 ** 20) / 3)));
  sender.send(sinkOf(1, '1'));
  await expect.poll(() => seen.received, PATIENTLY).toEqual([sinkOf(1, '1')]);
  expect(seen.refused).toEqual([expect.any(FrameTooLarge)]);
  expect(seen.framesOnWire).toBeGreaterThan(2);
});
