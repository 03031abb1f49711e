import fc from 'fast-check';
import { expect, test } from 'vitest';
import { HYBRID_TICKS_PER_MS } from '../clock/hybrid-clock.ts';
import { versionText, writeName, writerAfter } from './version-text.ts';

const NOON = Date.UTC(2026, 10, 23, 12) * HYBRID_TICKS_PER_MS;
const seeded = { seed: 1, numRuns: 300 };

test.each([
  [{}, 'absent'],
  [{ 'w1.1': 0 }, 'absent'],
  [{ 'w10.1': 1_000_001, 'w2.1': 1_000_004 }, '{w2: 4, w10: 1}'],
  [{ 'w1.1': 1_000_004, 'w1.1-2': 1_000_005, 'w1.1-28': 1_000_006 }, '{w1: 4, w1′: 5, w1⁽²⁷⁾: 6}'],
  [
    { 'w1.1': 2_000_004, 'w2.1': 3_000_001, 'w3.1': 13_000_002 },
    '{w1: 1000004, w2: 2000001, w3: 12000002}',
  ],
  [{ 'w1.1': 1_000_004, 'w1.2': 2_000_001 }, '{w1: 4, w1#2: 1000001}'],
  [{ 'w1.1~k3f9xa': 2_000_004, 'w1.1~k3f9xa-2': 2_000_005 }, '{w1: 1000004, w1′: 1000005}'],
  [{ 'w1.1~zzzzzz': 2_000_009, 'w1.1~a00000': 3_000_001, 'w1.1': 1_000_004 }, '{w1: 2000001}'],
  [{ 'w1.1-3': 1_000_001, 'w1.1-4': 1_000_002 }, '{w1″: 1, w1‴: 2}'],
  [{ former: 2, 'A.1': 1_000_001 }, '{A: 1, merges before start: 2}'],
  [{ 'api.1': 3, 'api16.1': 1_000_002 }, '{HTTP: 3, HTTP on m2: 2}'],
  [JSON.parse('{"__proto__": 2}'), '{__proto__: 2}'],
])('%j reads %s', (version, text) => {
  expect(versionText(version)).toBe(text);
});

test('a timestamp is a tag, also as an entry of a vector', () => {
  const tag = versionText({ lww: NOON });
  expect(tag).toMatch(/^@\w{5}$/u);
  expect(versionText({ lww: NOON, 'w1.1': 1_000_002 })).toBe(`{w1: 2, lww: ${tag}}`);
  expect(versionText({ 'former-puts': NOON })).toBe(`{puts before the restart: ${tag}}`);
});

const compared = (...versions: Record<string, number>[]) =>
  versions.map((version) => versionText(version, versions));

test('braces hold the whole vector, whatever stands beside it', () => {
  expect(compared({ a: 8, b: 4, c: 2 }, { a: 7, b: 5, c: 2 })).toEqual([
    '{a: 8, b: 4, c: 2}',
    '{a: 7, b: 5, c: 2}',
  ]);
});

const many = (count: number, writerOf: (number: number) => string) =>
  Object.fromEntries(Array.from({ length: count }, (_, at) => [writerOf(at + 1), 1_000_001]));

test('too many entries are summed up without braces, with the writes that another version lacks', () => {
  const slots = many(12, (number) => `w${1 + 16 * (number % 3)}.1-${number + 1}`);
  expect(versionText(slots)).toBe('12 entries of w1, w17, w33');
  expect(versionText(many(1_000, (number) => `w${number}.1`))).toBe('1000 entries of 1000 workers');
  expect(versionText({ ...slots, 'w2.1': 1_000_007 }, [slots])).toBe('13 entries with @w2·7');
});

test('a write is named by its own entry, and a version that may join several has no name', () => {
  const version = { 'w1.1': 1_000_071, 'w1.1~k3f9xa-2': 1_000_073, 'w2.1': 1_000_099, lww: NOON };
  expect(writeName({ version, writer: 'w1.1' })).toBe('@w1·71');
  expect(writeName({ version, writer: 'w1.1~k3f9xa-2' })).toBe('@w1′·73');
  expect(writeName({ version, writer: 'w1' })).toBe('@w1′·73');
  expect(writeName({ version })).toBeUndefined();
  expect(writeName({ version: { former: 2 } })).toBeUndefined();
  expect(writeName({ version: { 'w2.1': 1_000_003 } })).toBe('@w2·3');
  expect(writeName({ version: { lww: NOON }, writer: 'w1.1' })).toBe(versionText({ lww: NOON }));
});

test('earlier versions tell the writer only if they explain all other entries', () => {
  expect(writerAfter({ a: 8, b: 4 }, [{ a: 7 }, { b: 4 }])).toBe('a');
  expect(writerAfter({ a: 8, b: 4 }, [{ a: 7 }])).toBeUndefined();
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
      const [first, second] = compared(version, { ...version, [writer]: count });
      expect(first).not.toBe(second);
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
