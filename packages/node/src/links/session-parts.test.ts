// Sessions that cross a link in parts.
import { clockOf, EMPTY_CLOCK, emptySession, registerOf } from '@stormglass/core';
import { type LinkFrame, SCHEDULER } from '@stormglass/runtime';
import { expect, onTestFinished, test } from 'vitest';
import { connectSockets } from '../testkit/connect-sockets.ts';
import { FrameDecoder, FrameTooLarge } from './frame-codec.ts';
import { SocketLink } from './socket-link.ts';

function sinkOf(keys: number, value: string): LinkFrame {
  const clock = clockOf([['w1.1', 1]]);
  const ofKeys = <T>(entry: T) => new Map(Array.from({ length: keys }, (_, n) => [`k${n}`, entry]));
  const write = { writer: 'w1.1', timestamp: 1, context: EMPTY_CLOCK, value };
  const session = {
    ...emptySession('i', 1, 'causal'),
    reads: ofKeys({ version: clock, holders: ['w1'] }),
    readRequirements: ofKeys({ clock, holders: [] }),
    causalContext: ofKeys(clock),
    inheritedContext: ofKeys(clock),
    writes: ofKeys(registerOf({ ...write, dependencies: new Map([['l', clock]]) })),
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
  return { seen, sender: new SocketLink(near, listener), receiver: new SocketLink(far, listener) };
}

test('a large session arrives whole and in its place, in many frames', async () => {
  const { seen, sender } = await linked();
  const frames = [sinkOf(1, '1'), sinkOf(1_200, '2'), sinkOf(1, '3')];
  for (const frame of frames) sender.send(frame);
  await expect.poll(() => seen.received.length, { timeout: 10_000 }).toBe(3);
  const textOf = (value: unknown) =>
    JSON.stringify(value, (_, part) => (part instanceof Map ? [...part] : part));
  expect(JSON.parse(textOf(seen.received))).toEqual(JSON.parse(textOf(frames)));
  expect(seen.framesOnWire).toBeGreaterThan(10);
});

test.each([
  ['characters', 'a'.repeat(2 ** 20)],
  ['bytes', '€'.repeat(2 ** 20 / 3)],
])('nothing is sent of a session with too many %s, and the link goes on', async (_, value) => {
  const { seen, sender } = await linked();
  sender.send(sinkOf(65, value));
  sender.send(sinkOf(1, '1'));
  await expect.poll(() => seen.received, { timeout: 10_000 }).toEqual([sinkOf(1, '1')]);
  expect(seen).toMatchObject({ refused: [expect.any(FrameTooLarge)], framesOnWire: 1 });
});
