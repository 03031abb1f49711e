// Runs both directions of a worker's link concurrently, with frames in flight in each direction.
import { EMPTY_CLOCK, emptySession, NO_DEPENDENCIES, registerOf } from '@stormglass/core';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { linkCodec } from './link-codec.ts';
import { LINK_LIMITS } from './link-limits.ts';
import { FrameParts } from './session-parts.ts';
import { ServerValues, WorkerValues } from './written-values.ts';

const values = { lengthMin: 4, lengthMax: 20, pingsMax: 2 };
const limits = { ...LINK_LIMITS, values, parts: { writesMax: 2, keysMax: 8 } };
const META = { writer: 'w1.1', timestamp: 1, context: EMPTY_CLOCK, dependencies: NO_DEPENDENCIES };
const entriesOf = (texts: object) =>
  Object.entries(texts).map(([key, value]) => [key, registerOf({ ...META, value })]);
const frameOf = (message: object) => ({ type: 'message', to: 'x', message });
const OF_ATTEMPT = { invocation: 'i', attempt: 1 };

const PING = { type: 'ping', number: 1 };
const sink = (texts: object) =>
  frameOf({
    ...{ type: 'scheduler.sink', ...OF_ATTEMPT, node: 'f' },
    session: { ...emptySession('i', 1, 'lww'), writes: new Map(entriesOf(texts)) },
  });
const push = (texts: object) =>
  frameOf({ type: 'cache.updates', from: 's', writes: entriesOf(texts) });
const finish = (texts: object) =>
  frameOf({
    ...{ type: 'cache.finish', ...OF_ATTEMPT, final: true, isUncertain: false, trace: false },
    committed: entriesOf(texts),
  });

test('[WIRE5] frames decode to themselves, however the frames of both directions interleave', () => {
  const text = fc.constantFrom(null, '1', '"aaa"', '"aab"', '"a long one"');
  const texts = fc.dictionary(fc.constantFrom('a', 'b', 'c'), text);
  const isRefused = fc.nat(5).map((draw) => draw === 0);
  const ofServer = fc.oneof(fc.constant(PING), texts.map(push), texts.map(finish));
  const step = fc.oneof(
    fc.record({ from: fc.constant('worker'), sent: texts.map(sink), isRefused }),
    fc.record({ from: fc.constant('server'), sent: ofServer, isRefused }),
    fc.record({ from: fc.constantFrom('worker', 'server') }),
  );
  const property = fc.property(fc.array(step, { maxLength: 60, size: 'max' }), (steps) => {
    const [worker, server] = ['worker', 'server'].map((side) => ({
      ...linkCodec(side, true, limits),
      inProgress: [],
    }));
    const deliver = (from) => {
      const { decoder } = from === worker ? server : worker;
      const [wires = [], expected = []] = from.inProgress.shift() ?? [];
      expect(wires.flatMap((wire) => decoder.decode(wire) ?? [])).toEqual(expected);
    };
    for (const action of steps) {
      const from = action.from === 'worker' ? worker : server;
      if (action.sent === undefined) {
        deliver(from);
        continue;
      }
      const wire = from.encoder.encode(action.sent);
      const wires = wire instanceof FrameParts ? [...wire.frames] : [wire];
      if (action.isRefused) wires.splice(-1, 1, from.encoder.reset());
      from.inProgress.push([structuredClone(wires), action.isRefused ? [] : [action.sent]]);
    }
    for (const from of [worker, server]) while (from.inProgress.length > 0) deliver(from);
  });
  fc.assert(property, { numRuns: 100 });
});

function ends() {
  const [worker, server] = [new WorkerValues(values), new ServerValues(values)];
  const write = (texts: object) => server.decode(worker.encode(sink(texts)));
  /** Whether the encoded frame carries any value as text. */
  const hasText = (frame: object) => {
    const wire = server.encode(frame);
    expect(worker.decode(wire)).toEqual(frame);
    return JSON.stringify(wire).includes('huge');
  };
  return { worker, write, hasText };
}

test('[WIRE6] a written value is not sent back to its writer, and is forgotten with its attempt', () => {
  const { worker, write, hasText } = ends();
  const written = { a: '"huge"' };
  write(written);
  expect([hasText(push({ a: '"huge2"' })), hasText(push(written)), worker.size]).toEqual([
    true,
    false,
    1,
  ]);
  expect([hasText(finish(written)), worker.size, hasText(push(written))]).toEqual([false, 0, true]);
});

test('[WIRE6] the values of failed attempts and of refused frames do not pile up', () => {
  const { worker, write, hasText } = ends();
  worker.encode(sink({ a: '"huge"' }));
  worker.markUnsent();
  expect(worker.size).toBe(0);
  for (const key of 'abcde') write({ [key]: '"huge"' });
  const sizes = [1, 2, 3].map(() => (hasText(PING), worker.size));
  expect(sizes).toEqual([3, 3, 0]);
});

test('a number that refers to a write which the message lacks is refused', () => {
  const wire = { ...sink({}), writeNumbers: new Map([['a', 1]]) };
  expect(() => new ServerValues(values).decode(wire)).toThrow('not that of the next large write');
});
