// Streams of frames through the whole codec, with limits so small that its tables overflow.
import { emptySession, registerOf } from '@stormglass/core';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { linkCodec, LinkDecoder, LinkEncoder } from './link-codec.ts';
import { LINK_LIMITS } from './link-limits.ts';
import { FrameParts } from './session-parts.ts';

const upTo = (max: number) => fc.integer({ min: 1, max });
const { constant, constantFrom, record } = fc;
const optional = <T>(value: fc.Arbitrary<T>) =>
  fc.oneof({ weight: 4, arbitrary: constant(undefined) }, value);

const limits = record({
  plansMax: upTo(3),
  packedEntriesMin: upTo(8),
  dependencies: record({
    keysMin: upTo(3),
    entriesMax: upTo(12),
    largeEntriesMin: upTo(4),
    smallAgeMax: upTo(4),
  }),
  versions: record({
    keysMin: upTo(2),
    keysMax: upTo(5),
    keyLengthMax: upTo(9),
    writersMax: upTo(2),
  }),
  parts: record({ writesMax: upTo(3), keysMax: upTo(8) }),
});

const KEYS = ['a', '', '__proto__', 'number'];
const key = constantFrom(...KEYS);
const byKey = <T>(entry: fc.Arbitrary<T>) =>
  fc.array(fc.tuple(key, entry), { maxLength: 3 }).map((entries) => new Map(entries));
const clockAt = (count: number) => new Map([['w1.1', count]]);
const clock = upTo(3).map(clockAt);

/** Constants, because dependencies and plans are interned by identity. */
const dependencies = constantFrom(
  ...[0, 1, 2, 2, 3, 4].map((size, n) => new Map(KEYS.slice(0, size).map((k) => [k, clockAt(n)]))),
);
const plans = ['d', 'e', 'f'].map((dag) => ({
  dag,
  nodes: ['f', 'g'].map((id) => ({ id, function: dag })),
  edges: [{ from: 'f', to: 'g', parameter: 'x' }],
  withoutCloud: [],
  versions: new Map([[dag, 1]]),
}));
const plan = constantFrom(...plans, { ...plans[0], versions: new Map([['d', 2]]) });

const ELEMENTS = ['#2', '"a"', '"b"', '1', '2'];
const elements = fc.oneof(
  upTo(5).map((size) => ELEMENTS.slice(0, size)),
  fc.subarray(ELEMENTS),
);
const capsule = fc.oneof(
  record({ context: clock, dependencies }).map((write) =>
    registerOf({ ...write, writer: 'w1.1', timestamp: 1, value: '1' }),
  ),
  record({
    kind: constant('set'),
    epoch: constant(0),
    clock,
    dependencies,
    elements: elements.map((list) => new Set(list)),
  }),
);
const writes = byKey(capsule).map((map) => [...map]);

const session = fc
  .tuple(
    upTo(2),
    fc.oneof(
      record({ commitsAfter: optional(constant(['j#1'])), reportedBy: optional(constant(['f'])) }),
      record({ writes: byKey(capsule) }),
      record({
        reads: byKey(record({ version: clock, holders: constant(['w1']) })),
        readRequirements: byKey(record({ clock, holders: constant([]) })),
        writes: byKey(capsule),
        causalContext: dependencies,
        inheritedContext: dependencies,
        participants: fc.subarray(['w1']),
        commitsAfter: optional(constant(['j#1'])),
      }),
    ),
  )
  .map(([attempt, fields]) => ({ ...emptySession('i', attempt, 'causal'), ...fields }));

const frameOf = (to: string, fixed: object, drawn: Record<string, fc.Arbitrary<unknown>>) =>
  record({ fields: record(drawn), causes: optional(clock) }).map(({ fields, causes }) => {
    const { plan: ofPlan, ...others } = fields;
    return { type: 'message', to, message: { ...fixed, ...ofPlan, ...others }, causes };
  });

const ofAttempt = { invocation: 'i', attempt: 1 };
const place = constantFrom(...['w1/e1', 'w1/e2'].map((executor) => ({ worker: 'w1', executor })));
const frame = fc.oneof(
  constant({ type: 'ping', number: 1 }),
  frameOf('cache/w1', { type: 'cache.update', from: 's', key: 'a' }, { capsule }),
  frameOf('cache/w1', { type: 'cache.updates', from: 's' }, { writes }),
  frameOf(
    'cache/w1',
    { type: 'cache.finish', ...ofAttempt, final: true, isUncertain: false, trace: false },
    { committed: writes },
  ),
  frameOf(
    'executor/w1/e1',
    { type: 'executor.start', arguments: new Map(), definitions: [], timeoutMs: 1, trace: true },
    {
      plan,
      session,
      schedule: fc.tuple(place, place).map(([f, g]) => new Map(Object.entries({ f, g }))),
      store: optional(key),
    },
  ),
  frameOf(
    'executor/w1/e1',
    { type: 'executor.trigger', ...ofAttempt, from: 'f', to: 'g' },
    { session },
  ),
  frameOf(
    'scheduler',
    { type: 'scheduler.sink', ...ofAttempt, node: 'f' },
    { session, value: optional(constant('1')), sessionToken: optional(constant('t')) },
  ),
);

const wireFramesOf = (wire: object) => (wire instanceof FrameParts ? [...wire.frames] : [wire]);

test.each([
  ['server', 'worker'],
  ['worker', 'server'],
  ['peer', 'peer'],
] as const)(
  '[WIRE5] frames from a %s to a %s decode to themselves, whatever was refused',
  (from, to) => {
    const step = record({ sent: frame, refusedAfter: optional(fc.nat(3)) });
    const steps = fc.array(step, { maxLength: 40, size: 'max' });
    const property = fc.property(limits, steps, (drawnLimits, drawnSteps) => {
      const [encoder, decoder] = [
        new LinkEncoder(from, drawnLimits),
        new LinkDecoder(to, drawnLimits),
      ];
      const decode = (wire: object) => decoder.decode(structuredClone(wire)) ?? [];
      for (const { sent, refusedAfter } of drawnSteps) {
        const wires = wireFramesOf(encoder.encode(sent));
        if (refusedAfter === undefined) expect(wires.flatMap(decode)).toEqual([sent]);
        else {
          const parts = wires.slice(0, -1).slice(0, refusedAfter);
          expect([...parts, encoder.reset()].flatMap(decode)).toEqual([]);
        }
        expect(decoder.hasParts).toBe(false);
      }
    });
    fc.assert(property, { numRuns: 60 });
  },
);

const sink = (fields: object = {}, ofSession: object = {}) => ({
  type: 'message',
  to: 'scheduler',
  message: {
    ...{ type: 'scheduler.sink', ...ofAttempt, node: 'f', ...fields },
    session: { ...emptySession('i', 1, 'lww'), ...ofSession },
  },
});

test('[WIRE5] a result is shortened only if no field would be lost', () => {
  const encoder = new LinkEncoder('worker');
  expect(encoder.encode(sink({ sessionToken: undefined }))).toMatchObject({ type: 'result' });
  for (const whole of [sink({ addedLater: 1 }), sink({}, { addedLater: 1 })])
    expect(encoder.encode(whole)).toEqual(whole);
});

const versions = [clockAt(1), clockAt(2), new Map([...clockAt(1), ['w2.1', 1]])];
const validating = (validated: object) => sink({}, { level: 'serializable', validated });

test('[WIRE5] numbered versions decode to themselves, in their order, whatever was refused', () => {
  const step = record({
    validated: byKey(constantFrom(...versions)),
    isRefused: optional(constant(true)),
  });
  const steps = fc.array(step, { maxLength: 40, size: 'max' });
  const property = fc.property(limits, steps, (drawn, drawnSteps) => {
    const small = { ...LINK_LIMITS, versions: drawn.versions };
    const { encoder } = linkCodec('worker', true, small);
    const { decoder } = linkCodec('server', true, small);
    for (const { validated, isRefused } of drawnSteps) {
      const wire = encoder.encode(validating(validated));
      const decoded = decoder.decode(structuredClone(isRefused ? encoder.reset() : wire));
      if (isRefused) continue;
      expect(decoded).toEqual(validating(validated));
      expect([...decoded.message.session.validated.keys()]).toEqual([...validated.keys()]);
    }
  });
  fc.assert(property, { numRuns: 60 });
});

test('[WIRE7] a worker sends a version to its own server once, and to others each time', () => {
  const validated = new Map(Array.from({ length: 10 }, (_, at) => [`k${at}`, clockAt(at + 1)]));
  const changed = new Map(validated).set('k3', clockAt(99));
  const sizesOn = ({ encoder }: ReturnType<typeof linkCodec>) =>
    [validated, validated, changed, changed].map(
      (sent) => encoder.encode(validating(sent)).message.session.validated.size,
    );
  expect(sizesOn(linkCodec('worker', true))).toEqual([10, 0, 1, 0]);
  expect(sizesOn(linkCodec('worker', false))).toEqual([10, 10, 10, 10]);
});

test.each([[[0]], [[-1, -1]], [[]]])(
  '[WIRE7] the numbers %j do not fit one new version, and violate the protocol',
  (versionNumbers) => {
    const wire = { ...validating(new Map([['a', clockAt(1)]])), versionNumbers };
    expect(() => new LinkDecoder('server').decode(wire)).toThrow(/version/u);
  },
);

test('parts that are not followed by their message violate the protocol', () => {
  const small = { ...LINK_LIMITS, parts: { writesMax: 1, keysMax: 1 } };
  const causalContext = new Map(KEYS.map((dependency) => [dependency, clockAt(1)]));
  const [part] = wireFramesOf(new LinkEncoder('worker', small).encode(sink({}, { causalContext })));
  const decoder = new LinkDecoder('server');
  expect([decoder.decode(part), decoder.hasParts]).toEqual([undefined, true]);
  expect(() => decoder.decode({ type: 'stop' })).toThrow('without their message');
});
