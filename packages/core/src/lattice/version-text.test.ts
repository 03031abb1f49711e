import fc from 'fast-check';
import { expect, test } from 'vitest';
import { HYBRID_TICKS_PER_MS } from '../clock/hybrid-clock.ts';
import { ownPartOf, versionText } from './version-text.ts';

const NOON = Date.UTC(2026, 10, 23, 12) * HYBRID_TICKS_PER_MS;
const seeded = { seed: 1, numRuns: 300 };

test.each([
  [{}, 'absent'],
  [{ 'w1.1': 0 }, 'absent'],
  [{ 'w10.1': 1_000_001, 'w2.1': 1_000_004 }, '{w2: 4, w10: 1}'],
  [
    { 'w1.1': 1_000_004, 'w1.1-2': 1_000_005, 'w1.1-28': 1_000_006 },
    '{w1: 4, w1 slot 2: 5, w1 slot 28: 6}',
  ],
  [{ 'w1.1': 2_000_004, 'w2.1': 3_000_001, 'w3.1': 13_000_002 }, '{w1: 4, w2: 1, w3: 2}'],
  [{ 'w1.1': 1_000_004, 'w1.2': 2_000_001 }, '{w1: 4, w1 process 2: 1}'],
  [{ 'w1.1~k3f9xa': 2_000_004, 'w1.1~k3f9xa-2': 2_000_005 }, '{w1: 4, w1 slot 2: 5}'],
  [{ 'w1.1~zzzzzz': 2_000_009, 'w1.1~a00000': 3_000_001, 'w1.1': 1_000_004 }, '{w1: 1}'],
  [{ former: 2, 'A.1': 1_000_001 }, '{A: 1, merges before start: 2}'],
  [{ 'api.1': 3, 'api16.1': 1_000_002 }, '{HTTP: 3, HTTP on m2: 2}'],
  [JSON.parse('{"__proto__": 2}'), '{__proto__: 2}'],
])('%j reads %s', (version, text) => {
  expect(versionText(version)).toBe(text);
});

test('a timestamp is a tag, which a write with a vector does not carry', () => {
  const tag = versionText({ lww: NOON });
  expect(tag).toMatch(/^@\w{5}$/u);
  expect(versionText({ lww: NOON, 'w1.1': 1_000_002 }, [{ lww: NOON }])).toBe('{w1: 2}');
  expect(versionText({ 'former-puts': NOON })).toBe(`{puts before the restart: ${tag}}`);
});

const compared = (...versions: Record<string, number>[]) =>
  versions.map((version) => versionText(version, versions));

test('compared versions leave out what they share, and name restarts where those decide', () => {
  expect(compared({ a: 8, b: 4, c: 2 }, { a: 7, b: 5, c: 2 })).toEqual([
    '{a: 8, b: 4}',
    '{a: 7, b: 5}',
  ]);
  expect(compared({ a: 1 }, { a: 1, b: 1 })).toEqual(['{b: 0}', '{b: 1}']);
  expect(compared({ 'w1.1': 1_000_006 }, { 'w1.1': 1_000_006, 'w1.1~k3f9xa': 2_000_002 })).toEqual([
    '{w1: 6}',
    '{w1: 2 after 1 restart}',
  ]);
});

const many = (count: number, writerOf: (number: number) => string) =>
  Object.fromEntries(Array.from({ length: count }, (_, at) => [writerOf(at + 1), 1_000_001]));

test('many entries are summed up where nothing is compared, and listed where they differ', () => {
  const slots = many(12, (number) => `w${1 + 16 * (number % 3)}.1-${number + 1}`);
  expect(versionText(slots)).toBe('12 entries of w1, w17, w33');
  expect(versionText(many(1_000, (number) => `w${number}.1`))).toBe('1000 entries of 1000 workers');
  expect(versionText(slots, [{ a: 1 }]).split(', ')).toHaveLength(12);
});

test('the own part of a write is what it adds to the version before', () => {
  expect(ownPartOf({ a: 8, b: 4, lww: NOON }, { a: 7, b: 4 })).toEqual({ a: 8 });
  expect(ownPartOf({ lww: NOON }, { lww: NOON - 1 })).toEqual({ lww: NOON });
});

const writers = ['w1', 'w2', 'w11', 'A', 'api'].flatMap((worker) =>
  [1, 2, 4, 12].flatMap((family) =>
    ['', '-2', '-3', '-27', '-28'].map((slot) => `${worker}.${family}${slot}`),
  ),
);
const counts = [1, 2, 3, 4, 12].flatMap((incarnation) =>
  [1, 2, 12].map((write) => incarnation * 1_000_000 + write),
);
/** The same tick, millisecond, minute and time of day, each with its neighbour. */
const timestamps = [0, 1, 64, 4_096, 60_000 * 4_096, 86_400_000 * 4_096].map((gap) => NOON + gap);

const entry = fc.oneof(
  { weight: 4, arbitrary: fc.tuple(fc.constantFrom(...writers), fc.constantFrom(...counts)) },
  fc.tuple(fc.constant('lww'), fc.constantFrom(...timestamps)),
);

test('two compared versions that differ in any entry never look alike', () => {
  fc.assert(
    fc.property(fc.array(entry, { maxLength: 12, size: 'max' }), entry, (all, [writer, count]) => {
      const version = Object.fromEntries(all);
      fc.pre(version[writer] !== count);
      const [one, other] = compared(version, { ...version, [writer]: count });
      expect(one).not.toBe(other);
    }),
    seeded,
  );
});

test('the order in which a version lists its writers does not show', () => {
  fc.assert(
    fc.property(fc.uniqueArray(entry, { selector: ([writer]) => writer }), (all) => {
      expect(versionText(Object.fromEntries(all.toReversed()))).toBe(
        versionText(Object.fromEntries(all)),
      );
    }),
    seeded,
  );
});

test('timestamps within eight seconds never share a tag', () => {
  const gap = fc.integer({ min: 1, max: 8_000 * HYBRID_TICKS_PER_MS });
  fc.assert(
    fc.property(fc.integer({ min: NOON, max: NOON + 1e14 }), gap, (at, ticks) => {
      expect(versionText({ lww: at + ticks })).not.toBe(versionText({ lww: at }));
    }),
    seeded,
  );
});
