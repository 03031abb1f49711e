// A connection over a stream in memory, with a codec that knows nothing of the cluster.
import { Duplex } from 'node:stream';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { FrameParts } from '@stormglass/runtime';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { Connection } from './connection.ts';

/** Two ends that pass bytes on in chunks of these sizes, in rotation, as fast as the reader takes them. */
function streamPair(chunkSizes: readonly number[], isSynchronous: boolean): Duplex[] {
  const waiting: ((() => void) | undefined)[] = [];
  let chunks = 0;
  const ends = [0, 1].map(
    (own): Duplex =>
      new Duplex({
        read: () => {
          const resume = waiting[own];
          waiting[own] = undefined;
          resume?.();
        },
        write: (bytes: Buffer, _, done) => {
          const pass = () => {
            let hasRoom = true;
            for (let at = 0; at < bytes.length; chunks += 1) {
              const until = at + chunkSizes[chunks % chunkSizes.length]!;
              hasRoom = ends[1 - own]!.push(bytes.subarray(at, until));
              at = until;
            }
            if (hasRoom) done();
            else waiting[1 - own] = done;
          };
          if (isSynchronous) pass();
          else setImmediate(pass);
        },
        final: (done) => {
          ends[1 - own]!.push(null);
          done();
        },
      }),
  );
  return ends;
}

/** A frame is a list. One with several items travels item by item. */
function listCodec() {
  let items: unknown[] = [];
  function* partsOf(list: readonly unknown[]) {
    for (const item of list.slice(0, -1)) yield { item };
    yield { last: list.slice(-1) };
  }
  return {
    encoder: {
      encode: (list) => (list.length > 1 ? new FrameParts(partsOf(list), 0) : { last: list }),
      reset: () => ({ isReset: true }),
    },
    decoder: {
      get hasParts() {
        return items.length > 0;
      },
      decode: (wire) => {
        if ('last' in wire) return [...items.splice(0), ...wire.last];
        items = 'item' in wire ? [...items, wire.item] : [];
        return undefined;
      },
    },
    heldBytesOf: () => 1,
  };
}

function connect(stream: Duplex, onFrame: (frame: unknown[]) => void = () => undefined) {
  const seen = { received: [] as unknown[], refused: [] as unknown[] };
  const closed = Promise.withResolvers<string>();
  const listener = {
    received: (frame: unknown[]) => {
      seen.received.push(frame);
      onFrame(frame);
    },
    refused: (frame: unknown[]) => void seen.refused.push(frame),
    closed: closed.resolve,
  };
  return {
    connection: new Connection(stream, listener, listCodec()),
    seen,
    closed: closed.promise,
  };
}

const UNENCODABLE = Symbol('not plain data');

test('frames arrive whole and in order, however the stream cuts them and whatever is refused', async () => {
  const item = fc.oneof(
    { weight: 4, arbitrary: fc.string({ unit: 'grapheme' }) },
    {
      weight: 4,
      arbitrary: fc.dictionary(fc.constantFrom('a', 'b', 'c'), fc.integer(), {
        noNullPrototype: true,
      }),
    },
    fc.constant(UNENCODABLE),
  );
  const step = fc.record({
    frame: fc.array(item, { maxLength: 3 }),
    after: fc.constantFrom('nothing', 'flush', 'turn'),
  });
  const chunkSizes = fc.array(
    fc.oneof(fc.integer({ min: 1, max: 5 }), fc.integer({ min: 1, max: 200 })),
    {
      minLength: 1,
    },
  );
  const steps = fc.array(step, { maxLength: 30, size: 'max' });
  const property = fc.asyncProperty(
    steps,
    chunkSizes,
    fc.boolean(),
    async (drawn, sizes, isSync) => {
      const [sender, receiver] = streamPair(sizes, isSync).map((stream) => connect(stream));
      for (const { frame, after } of drawn) {
        sender.connection.send(frame);
        if (after === 'flush') sender.connection.flush();
        else if (after === 'turn') await nextTurn();
      }
      sender.connection.end('Done');
      const reasons = await Promise.all([sender.closed, receiver.closed]);
      expect(reasons).toEqual(['Done', 'The other end closed the connection']);
      const frames = drawn.map(({ frame }) => frame);
      expect(receiver.seen.received).toEqual(
        frames.filter((frame) => !frame.includes(UNENCODABLE)),
      );
      expect(sender.seen.refused).toEqual(frames.filter((frame) => frame.includes(UNENCODABLE)));
    },
  );
  await fc.assert(property, { numRuns: 100 });
});

test('a frame that is sent in answer from inside a write is not left behind', async () => {
  const [near, far] = streamPair([100], true);
  const last = Promise.withResolvers<undefined>();
  const echo = connect(far, (frame) => {
    echo.connection.send(frame);
    echo.connection.flush();
  });
  const requester = connect(near, ([count]) =>
    count === 5 ? last.resolve(undefined) : requester.connection.send([count + 1]),
  );
  await nextTurn();
  requester.connection.send([1]);
  await last.promise;
  expect(requester.seen.received).toEqual([[1], [2], [3], [4], [5]]);
});

test('the stream takes only a few megabytes for an end that does not read, and the rest later', async () => {
  const [near, far] = streamPair([65_536], false);
  const sender = connect(near);
  const text = 'x'.repeat(2 ** 20);
  const numbers = Array.from({ length: 20 }, (_, n) => n);
  for (const number of numbers) sender.connection.send([{ number, text }]);
  for (let turn = 0; turn < 20; turn += 1) await nextTurn();
  expect(near.writableLength + far.readableLength).toBeLessThan(6 * text.length);
  const receiver = connect(far);
  await expect
    .poll(() => receiver.seen.received.map(([{ number }]) => number), { timeout: 30_000 })
    .toEqual(numbers);
  expect(sender.connection.backlogBytes).toBe(0);
});
