import fc from 'fast-check';
import { expect, test } from 'vitest';
import { HYBRID_TICKS_PER_MS } from '../clock/hybrid-clock.ts';
import { versionText } from './version-text.ts';

const NOON = Date.UTC(2026, 10, 23, 12) * HYBRID_TICKS_PER_MS;
const seeded = { seed: 1, numRuns: 300 };

test.each([
  [{}, 'absent'],
  [{ 'w1.1': 0 }, 'absent'],
  [{ 'w10.1': 1_000_001, 'w2.1': 1_000_004 }, '{w2: 4, w10: 1}'],
  [{ 'w1.1': 1_000_004, 'w1.1-2': 1_000_005, 'w1.1-28': 1_000_006 }, '{w1: 4, w1b: 5, w1ab: 6}'],
  [{ 'w1.1': 2_000_004, 'w2.1': 3_000_001, 'w3.1': 13_000_002 }, '{w1: 4′, w2: 1′′, w3: 2⁽¹²⁾}'],
  [{ 'w1.1': 1_000_004, 'w1.2': 2_000_001 }, '{w1: 4, w1′: 1′}'],
  [{ 'w1.1~k3f9xa': 2_000_004, 'w1.1~k3f9xa-2': 2_000_005 }, '{w1: 4′, w1b: 5′}'],
  [{ 'w1.1~zzzzzz': 2_000_009, 'w1.1~a00000': 3_000_001, 'w1.1': 1_000_004 }, '{w1: 1′′}'],
  [{ former: 2, 'A.1': 1_000_001 }, '{A: 1, former: 2}'],
  [JSON.parse('{"__proto__": 2}'), '{__proto__: 2}'],
])('%j reads %s', (version, text) => {
  expect(versionText(version)).toBe(text);
});

test('a timestamp is a tag, which stays the same beside a vector', () => {
  const tag = versionText({ lww: NOON });
  expect(tag).toMatch(/^@\w{5}$/u);
  expect(versionText({ lww: NOON, 'w1.1': 1_000_002 })).toBe(`{w1: 2} ${tag}`);
  expect(versionText({ 'former-puts': NOON })).toBe(`{former-puts: ${tag}}`);
});

test('a thousand writers take one short line', () => {
  const entries = Array.from({ length: 1_000 }, (_, at) => [`w${at + 1}.1`, 1_000_001]);
  expect(versionText(Object.fromEntries(entries))).toMatch(
    /^\{w1: 1, w2: 1, w3: 1, \+997 #\w{5}\}$/u,
  );
});

const writers = ['w1', 'w2', 'w11', 'A', 'api'].flatMap((worker) =>
  [1, 2, 4, 12].flatMap((family) =>
    ['', '-2', '-3', '-27', '-28'].map((slot) => `${worker}.${family}${slot}`),
  ),
);
const counts = [0, 1, 2, 3, 4, 12].flatMap((incarnation) =>
  [1, 2, 12].map((write) => incarnation * 1_000_000 + write),
);
/** The same tick, millisecond, minute and time of day, each with its neighbour. */
const timestamps = [0, 1, 64, 4_096, 60_000 * 4_096, 86_400_000 * 4_096].map((gap) => NOON + gap);

test('no two writes look alike, over slots, restarts, replaced workers and timestamps', () => {
  const versions = [
    ...[...writers, 'former'].flatMap((writer) => counts.map((count) => ({ [writer]: count }))),
    ...['lww', 'former-puts'].flatMap((writer) => timestamps.map((at) => ({ [writer]: at }))),
  ];
  expect(new Set(versions.map(versionText)).size).toBe(versions.length);
});

const entry = fc.oneof(
  { weight: 4, arbitrary: fc.tuple(fc.constantFrom(...writers), fc.constantFrom(...counts)) },
  fc.tuple(fc.constant('lww'), fc.constantFrom(...timestamps)),
);

test('a change of any entry changes the text, also of a writer that is not listed', () => {
  const entries = fc.array(entry, { maxLength: 12, size: 'max' });
  fc.assert(
    fc.property(entries, entry, fc.nat(), (all, [writer, count], at) => {
      const version = Object.fromEntries(all);
      const [known = writer, had = 0] = Object.entries(version)[at % 4] ?? [];
      expect(versionText({ ...version, [known]: had + 1 })).not.toBe(versionText(version));
      fc.pre(version[writer] !== count);
      expect(versionText({ ...version, [writer]: count })).not.toBe(versionText(version));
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
