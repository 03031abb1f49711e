import { type Capsule, EMPTY_CLOCK, emptySession, NO_DEPENDENCIES } from '@stormglass/core';
import { type LinkFrame, type MessageOf, SCHEDULER } from '@stormglass/runtime';
import fc from 'fast-check';
import { expect, onTestFinished, test, vi } from 'vitest';
import { connectSockets } from '../testkit/connect-sockets.ts';
import { SetDeltaDecoder, SetDeltaEncoder } from './set-deltas.ts';
import { SocketLink } from './socket-link.ts';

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
const elementsIn = (message: unknown): string => {
  const { capsule } = message as MessageOf<'cache.update'>;
  return capsule.kind === 'set' ? [...capsule.elements].toSorted().join() : '';
};

test('every set arrives whole, whatever was sent, lost or forgotten before', () => {
  const step = fc.record({
    key: fc.constantFrom('a', 'a', 'b'),
    from: fc.constantFrom(0, 0, 0, 1),
    count: fc.oneof(fc.integer({ min: 498, max: 503 }), fc.integer({ min: 500, max: 560 })),
    heartbeats: fc.constantFrom(0, 0, 0, 1, 14),
    isLost: fc.nat(12).map((n) => n === 5),
  });
  const property = fc.property(fc.array(step, { maxLength: 80, size: 'max' }), (steps) => {
    const [encoder, decoder] = [new SetDeltaEncoder(), new SetDeltaDecoder()];
    for (const { key, from, count, heartbeats, isLost } of steps) {
      const message = update(key, setOf(range(from, count)));
      const sent = encoder.convert(message);
      if (isLost) encoder.forget();
      else expect(elementsIn(decoder.convert(sent))).toBe(elementsIn(message));
      for (let n = 0; n < heartbeats; n += 1)
        for (const end of [encoder, decoder]) end.noteHeartbeat();
    }
  });
  fc.assert(property, { seed: 1, numRuns: 30 });
});

test('a set that has not crossed for thirty heartbeats is forgotten', () => {
  const encoder = new SetDeltaEncoder();
  const message = update('k', setOf(range(0, 600)));
  const isWholeAfter = (heartbeats: number): boolean => {
    for (let n = 0; n < heartbeats; n += 1) encoder.noteHeartbeat();
    return encoder.convert(message) === message;
  };
  expect([0, 29, 29, 30].map(isWholeAfter)).toEqual([true, false, false, true]);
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
  const receiver = new SocketLink(far, listener, { side: from === 'server' ? 'worker' : 'server' });
  return { sender: new SocketLink(near, quiet, { side: from }), receiver, far, received, closed };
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
  sender.sendMessage(SCHEDULER, sink(setOf(['#600', '1'])));
  await vi.waitFor(() => expect(closed).toEqual([expect.stringContaining('before its deltas')]));
  expect(received).toEqual([]);
});
