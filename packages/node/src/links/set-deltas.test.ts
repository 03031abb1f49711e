// Large sets that cross a link as deltas.
import { type Capsule, EMPTY_CLOCK, emptySession, NO_DEPENDENCIES } from '@stormglass/core';
import { type LinkFrame, type MessageOf, SCHEDULER } from '@stormglass/runtime';
import { expect, onTestFinished, test, vi } from 'vitest';
import { connectSockets } from '../testkit/connect-sockets.ts';
import { Link } from './link.ts';

const setOf = (elements: readonly string[]): Capsule => ({
  ...{ kind: 'set', epoch: 0, clock: EMPTY_CLOCK, dependencies: NO_DEPENDENCIES },
  elements: new Set(elements),
});
const range = (from: number, count: number) =>
  Array.from({ length: count }, (_, n) => `"user-${from + n}"`);
const update = (key: string, capsule: Capsule): MessageOf<'cache.update'> => ({
  ...{ type: 'cache.update', from: 'storage/s1' },
  ...{ key, capsule },
});
const sink = (capsule: Capsule): MessageOf<'scheduler.sink'> => ({
  ...{ type: 'scheduler.sink', invocation: 'i', attempt: 1, node: 'f' },
  session: { ...emptySession('i', 1, 'causal'), writes: new Map([['k', capsule]]) },
});

async function connect(from: 'server' | 'worker') {
  const { near, far, dispose } = await connectSockets();
  onTestFinished(dispose);
  const received: LinkFrame[] = [];
  const closed: string[] = [];
  const quiet = { received: () => undefined, closed: () => undefined, refused: () => undefined };
  const listener = {
    ...quiet,
    received: (frame: LinkFrame) => void received.push(frame),
    closed: (reason: string) => void closed.push(reason),
  };
  const receiver = new Link(far, listener, { side: from === 'server' ? 'worker' : 'server' });
  return { sender: new Link(near, quiet, { side: from }), receiver, far, received, closed };
}

test.each([
  ['server', (capsule: Capsule) => update('k', capsule)],
  ['worker', sink],
] as const)('from the %s, a set that has grown crosses as its growth', async (from, messageOf) => {
  const { sender, far, received } = await connect(from);
  const bytes: number[] = [];
  for (const [index, count] of [2_000, 2_001].entries()) {
    const message = messageOf(setOf(range(0, count)));
    const before = far.bytesRead;
    sender.sendMessage(SCHEDULER, message);
    await vi.waitFor(() => expect(received).toHaveLength(index + 1));
    expect(received[index]).toMatchObject({ message });
    bytes.push(far.bytesRead - before);
  }
  expect(bytes[1]).toBeLessThan(bytes[0]! / 20);
});

test('a delta without its base closes the link', async () => {
  const { sender, received, closed } = await connect('worker');
  const setBases = new Map([[0, 600]]);
  sender.send({ type: 'message', to: SCHEDULER, message: sink(setOf(['1'])), setBases });
  await vi.waitFor(() => expect(closed).toEqual([expect.stringContaining('before its deltas')]));
  expect(received).toEqual([]);
});
