import fc from 'fast-check';
import { expect, test } from 'vitest';
import { HYBRID_TICKS_PER_MS } from '../clock/hybrid-clock.ts';
import { compareClocks } from '../clock/vector-clock.ts';
import { ownEntryOf, versionText, writerAfter } from './version-text.ts';

const NOON = Date.UTC(2026, 10, 23, 12) * HYBRID_TICKS_PER_MS;
const seeded = { seed: 1, numRuns: 300 };

test.each([
  [{}, 'absent'],
  [{ 'w1.1': 0 }, 'absent'],
  [{ 'w10.1': 1_000_001, 'w2.1': 1_000_004 }, '{w2: 4, w10: 1}'],
  [{ 'w1.1': 1_000_004, 'w1.1-2': 1_000_005, 'w1.1-28': 1_000_006 }, '{w1: 4, w1-2: 5, w1-28: 6}'],
  [{ 'w1.1': 2_000_004, 'w2.1': 3_000_001, 'w3.1': 13_000_002 }, '{w1: 2M+4, w2: 3M+1, w3: 13M+2}'],
  [{ 'w1.1': 1_000_004, 'w1.2': 2_000_001 }, '{w1: 4, w1#2: 2M+1}'],
  [{ 'w1.1~k3f9xa': 2_000_004, 'w1.1~k3f9xa-2': 2_000_005 }, '{w1: 2M+4, w1-2: 2M+5}'],
  [{ 'w1.1~zzzzzz': 2_000_009, 'w1.1~a00000': 3_000_001, 'w1.1': 1_000_004 }, '{w1: 3M+1}'],
  [{ 'w1.1-3': 1_000_001, 'w1.1-4': 1_000_002 }, '{w1-3: 1, w1-4: 2}'],
  [{ former: 2, 'A.1': 1_000_001 }, '{A: 1, earlier: 2}'],
  [{ 'api.1': 3, 'api16.1': 1_000_002 }, '{API: 3, API/m2: 2}'],
  [JSON.parse('{"__proto__": 2}'), '{__proto__: 2}'],
])('%j reads %s', (version, text) => {
  expect(versionText(version)).toBe(text);
});

test('a timestamp is a time in UTC, with its date unless it is of today', () => {
  const lww = 7_368_999_482_841_601;
  const todayMs = Date.UTC(2027, 0, 4, 23, 59);
  expect(versionText({ lww }, [], todayMs)).toBe('{time: 14:15:39.3656252}');
  expect(versionText({ lww }, [], todayMs + 60_000)).toBe('{time: 2027-01-04 14:15:39.3656252}');
  expect(versionText({ lww: NOON, 'w1.1': 1_000_002 })).toBe(
    '{w1: 2, time: 2026-11-23 12:00:00.0000000}',
  );
});

const compared = (...versions: Record<string, number>[]) =>
  versions.map((version) => versionText(version, versions));

test('braces contain the whole vector, regardless of the text beside it', () => {
  expect(compared({ a: 8, b: 4, c: 2 }, { a: 7, b: 5, c: 2 })).toEqual([
    '{a: 8, b: 4, c: 2}',
    '{a: 7, b: 5, c: 2}',
  ]);
});

const many = (count: number, writerOf: (number: number) => string) =>
  Object.fromEntries(Array.from({ length: count }, (_, at) => [writerOf(at + 1), 1_000_001]));

test('a vector with too many entries is summarized without braces, with the writes that another version lacks', () => {
  const slots = many(13, (number) => `w${1 + 16 * (number % 3)}.1-${number + 1}`);
  expect(versionText(slots)).toBe('13 entries of w1, w17, w33');
  expect(versionText(many(1_000, (number) => `w${number}.1`))).toBe('1000 entries of 1000 workers');
  expect(versionText({ ...slots, 'w2.1': 1_000_007 }, [slots])).toBe('14 entries with w2: 7');
});

test('a write has its own entry, and a version that may join several has none', () => {
  const version = { 'w1.1': 1_000_071, 'w1.1~k3f9xa-2': 1_000_073, 'w2.1': 1_000_099, lww: NOON };
  const ownName = (writer?: string) => ownEntryOf({ version, writer })?.name;
  expect(['w1.1', 'w1.1~k3f9xa-2', 'w1', undefined].map(ownName)).toEqual([
    'w1',
    'w1-2',
    'w1-2',
    undefined,
  ]);
});

test('earlier versions identify the writer only if they explain all other entries', () => {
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

test('the order in which a version lists its writers does not affect its text', () => {
  fc.assert(
    fc.property(fc.uniqueArray(entry, { selector: ([writer]) => writer }), (all) => {
      expect(versionText(Object.fromEntries(all.toReversed()))).toBe(
        versionText(Object.fromEntries(all)),
      );
    }),
    seeded,
  );
});

/** Reads the notation as a person does: names, and numbers that can be compared. */
function parsed(text: string): Map<string, number> {
  const entries = text === 'absent' ? [] : text.slice(1, -1).split(', ');
  return new Map(
    entries.map((written) => {
      const [name = '', count = ''] = written.split(': ');
      const [millions, rest] = count.includes('M+') ? count.split('M+') : ['1', count];
      if (name !== 'time') return [name, Number(millions) * 1_000_000 + Number(rest)];
      const ms = Date.parse(`${count.slice(0, -4).replace(' ', 'T')}Z`) - NOON / 4_096;
      return [name, 1 + ms * 10_000 + Number(count.slice(-4))];
    }),
  );
}

test('versions that are written and parsed again compare as the raw ones do', () => {
  // A slot's writes form a chain across eras: whoever has a later one has all earlier ones.
  const chainOf = (slot: string) =>
    counts.map((count) => {
      const era = count > 4_000_000 ? '~t0clof' : count > 3_000_000 ? '~zzzzzz' : '';
      return [slot.replace(/(?=-|$)/u, era), count] as const;
    });
  const chains = [
    ...['w1.1', 'w1.1-2', 'w1.2', 'w11.1-2', 'api16.1'].map(chainOf),
    timestamps.map((timestamp) => ['lww', timestamp] as const),
  ];
  const lengths = fc.tuple(...chains.map(({ length }) => fc.nat(length)));
  const shifts = fc.tuple(...chains.map(() => fc.constantFrom(0, 0, 0, 0, 1, -1, 7)));
  const clockOf = (some: readonly number[]) =>
    new Map<string, number>(
      chains.flatMap((chain, at) => chain.slice(0, Math.max(0, some[at] ?? 0))),
    );
  const orders = new Set<string>();
  fc.assert(
    fc.property(lengths, shifts, (own, shift) => {
      const [a, b] = [clockOf(own), clockOf(own.map((length, at) => length + shift[at]!))];
      const [readA, readB] = [a, b].map((clock) => parsed(versionText(Object.fromEntries(clock))));
      orders.add(compareClocks(a, b));
      expect(compareClocks(readA!, readB!)).toBe(compareClocks(a, b));
    }),
    seeded,
  );
  expect(orders.size).toBe(4);
});
