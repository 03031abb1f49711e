import { compareVersions, joinVersions, type VersionVector } from '@stormglass/contract';
import { HYBRID_TICKS_PER_MS, type Ordering, type ShownVersion, writeName } from '@stormglass/core';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { fittedText } from './clock-entries.ts';
import { pageOf, type SmallVectors, smallVectorsOf } from './small-vectors.ts';
import { versionColumnsOf } from './version-columns.ts';

const NOON = new Date(2026, 10, 23, 12).getTime() * HYBRID_TICKS_PER_MS;
const DAY = 86_400_000 * HYBRID_TICKS_PER_MS;
const seeded = { seed: 1, numRuns: 100 };

/** A vector as a reader sees it: the text of each entry, by its name. */
type Seen = ReadonlyMap<string, string>;

const inReadingOrder = new Intl.Collator('en', { numeric: true });

/** The `@` of a name is no part of the comparison, in which a write is more than none. */
const textOf = (seen: Seen, name: string): string => seen.get(name)?.replace('@', 'a') ?? '0';

/** The lesson's rule: go through the entries, where a missing one is 0, and see which side is ever larger. */
function byTheRule(a: Seen, b: Seen): Ordering {
  const signs = [...a.keys(), ...b.keys()].map((name) =>
    inReadingOrder.compare(textOf(a, name), textOf(b, name)),
  );
  const [isAhead, isBehind] = [signs.some((sign) => sign > 0), signs.some((sign) => sign < 0)];
  if (isAhead) return isBehind ? 'concurrent' : 'after';
  return isBehind ? 'before' : 'same';
}

function inBraces(shown: ShownVersion, room: number): Seen | undefined {
  const inside = /^\{(.*)\}$/u.exec(fittedText(shown, room))?.[1];
  const entries = inside?.split(', ').map((entry) => entry.split(': ') as [string, string]);
  return entries && new Map(entries);
}

function inColumns(shown: readonly ShownVersion[]): readonly Seen[] {
  const { columns, rows } = versionColumnsOf(shown);
  return rows.map((row) => new Map(row.map(({ text }, at) => [columns[at]!.name, text])));
}

const write = fc.record({
  worker: fc.constantFrom('w1', 'w2', 'w10'),
  family: fc.constantFrom(1, 1, 1, 2),
  saw: fc.array(fc.nat(), { maxLength: 3 }),
  restart: fc.constantFrom('none', 'none', 'none', 'worker', 'server'),
  gap: fc.constantFrom(1, 1, 9, 990),
});

/**
 * The versions of a key as caches make them: a write takes the first writer slot whose earlier writes it has
 * all seen. Joins of two writes are versions too.
 */
function historyOf(
  writes: readonly (typeof write extends fc.Arbitrary<infer One> ? One : never)[],
) {
  const versions: ShownVersion[] = [];
  const counts = new Map<string, number>();
  const newest = new Map<string, readonly [writer: string, count: number]>();
  let era = '';
  for (const [at, { worker, family, saw, restart, gap }] of writes.entries()) {
    if (restart === 'server') era = `~era${at}`;
    for (const name of { none: [], worker: [worker], server: [...counts.keys()] }[restart])
      counts.set(name, (Math.floor((counts.get(name) ?? 1e6) / 1e6) + 1) * 1e6);
    const count = (counts.get(worker) ?? 1e6) + gap;
    counts.set(worker, count);
    const seen = saw
      .map((index) => versions[index % versions.length]?.version ?? {})
      .reduce(joinVersions, {});
    const slotOf = (slot: number, inEra = '') =>
      `${worker}.${family}${inEra}${slot > 1 ? `-${slot}` : ''}`;
    const isFree = (slot: number) => {
      const [writer = '', last = 0] = newest.get(slotOf(slot)) ?? [];
      return (seen[writer] ?? 0) >= last;
    };
    let slot = 1;
    while (!isFree(slot)) slot += 1;
    const writer = slotOf(slot, era);
    newest.set(slotOf(slot), [writer, count]);
    if (saw.length > 1 && versions.length > 0) versions.push({ version: seen });
    versions.push({ version: { ...seen, [writer]: count }, writer: worker });
  }
  return versions;
}

const history = fc.array(write, { minLength: 2, maxLength: 14, size: 'max' }).map(historyOf);
const room = fc.constantFrom(16, 24, Infinity, Infinity);

test('the rule of the lesson orders any two vectors as core does, from whichever screens they come', () => {
  const found = new Set<Ordering>();
  fc.assert(
    fc.property(history, room, fc.nat(), (versions, characters, cut) => {
      const at = cut % versions.length;
      const tables = [...inColumns(versions.slice(0, at)), ...inColumns(versions.slice(at))];
      const drawn = versions.flatMap((shown, index) =>
        [tables[index], inBraces(shown, characters)].flatMap((seen) =>
          seen === undefined ? [] : { seen, version: shown.version },
        ),
      );
      for (const row of drawn) {
        const orders = drawn.map(({ version }) => compareVersions(row.version, version));
        expect(drawn.map(({ seen }) => byTheRule(row.seen, seen))).toEqual(orders);
        for (const order of orders) found.add(order);
      }
    }),
    { ...seeded, numRuns: 30 },
  );
  expect(found.size).toBe(4);
});

test('each write has a name of its own, which is its strong entry', () => {
  fc.assert(
    fc.property(history, (versions) => {
      const writes = versions.filter(({ writer }) => writer !== undefined);
      const { columns, rows } = versionColumnsOf(writes);
      const strong = rows.map((row) =>
        row.flatMap(({ text, isOwn }, at) => (isOwn ? `@${columns[at]!.name}·${text}` : [])).join(),
      );
      expect(strong).toEqual(writes.map(writeName));
      expect(new Set(strong).size).toBe(writes.length);
    }),
    seeded,
  );
});

test('columns also order versions that include last-writer-wins writes', () => {
  const lww = fc.constantFrom(0, ...[0, 1, 10, 4_096, DAY - 4_096, DAY].map((gap) => NOON + gap));
  const version = fc.record({ lww, 'w1.1': fc.constantFrom(0, 1_000_001, 1_000_002) });
  fc.assert(
    fc.property(version, version, (a: VersionVector, b: VersionVector) => {
      const [upper, lower] = inColumns([{ version: a }, { version: b }]);
      expect(byTheRule(upper!, lower!)).toBe(compareVersions(a, b));
    }),
    seeded,
  );
});

const smallOf = ({ columns, countsOf }: SmallVectors, version: VersionVector) => {
  const counts = countsOf(version);
  return counts && Object.fromEntries(columns.map(({ name }, at) => [name, counts[at]!]));
};

/** Any vectors at all, whose writers are mostly unknown. */
const anyVersions = fc.array(
  fc.record({
    version: fc.dictionary(
      fc.constantFrom(...'lww api.1 api3.1 w1.1 w1.1-2 w1.1-7 w1.2 w2.1 w3.1 w4.1'.split(' ')),
      fc.constantFrom(0, 1_000_001, 1_000_023, 3_000_010),
    ),
    writer: fc.constantFrom(undefined, undefined, 'w1', 'w2'),
  }),
  { minLength: 1, maxLength: 12, size: 'max' },
);
const longHistory = fc.array(write, { minLength: 30, maxLength: 40 }).map(historyOf);

test('small vectors have at most five columns and numbers below 100, and keep every order', () => {
  const found = new Set<Ordering | 'paged'>();
  const screens = fc.oneof(history, longHistory, anyVersions);
  fc.assert(
    fc.property(screens, fc.array(fc.nat(), { maxLength: 2 }), (versions, picks) => {
      const selected = picks.map((pick) => versions[pick % versions.length]!.version);
      const seen = new Set<VersionVector>();
      for (let page = 0, more = 1; more > 0; page += 1) {
        const { vectors, ...rest } = pageOf(versions, selected, page);
        more = rest.more;
        if (page > 0) found.add('paged');
        const rows = versions.flatMap(({ version }) => {
          const small = smallOf(vectors, version);
          return small === undefined ? [] : { version, small };
        });
        expect(vectors.columns.length).toBeLessThanOrEqual(5);
        expect(selected.map((version) => smallOf(vectors, version))).not.toContain(undefined);
        for (const row of rows) {
          const orders = rows.map(({ version }) => compareVersions(row.version, version));
          expect(rows.map(({ small }) => compareVersions(row.small, small))).toEqual(orders);
          expect(Math.max(0, ...Object.values(row.small))).toBeLessThanOrEqual(rows.length);
          for (const order of orders) found.add(order);
          seen.add(row.version);
        }
      }
      expect(seen.size).toBe(new Set(versions.map(({ version }) => version)).size);
    }),
    { ...seeded, numRuns: 40 },
  );
  expect(found.size).toBe(5);
});

test('of 150 writes in a row, the newest 99 count from 1 to 99', () => {
  const writes = Array.from({ length: 150 }, (_, at) => ({ version: { 'w1.1': 2_000_000 + at } }));
  const { vectors, more } = pageOf(writes, [], 0);
  expect(more).toBe(51);
  expect([51, 149].map((at) => vectors.countsOf(writes[at]!.version))).toEqual([[1], [99]]);
});

test('columns in which the rows agree fold, and the kept ones of a worker are named in order', () => {
  const read = { 'api.1': 7, lww: NOON, 'w1.1-3': 2_000_020, 'w1.1-5': 2_000_018, 'w2.1': 9 };
  const writes = [
    { version: { ...read, 'w1.1-3': 2_000_023 }, writer: 'w1' },
    { version: { ...read, 'w1.1-5': 2_000_024 }, writer: 'w1' },
  ];
  const vectors = smallVectorsOf([{ version: read }, ...writes]);
  expect(writes.map(({ version }) => smallOf(vectors, version))).toEqual([
    { w1: 2, 'w1′': 1 },
    { w1: 1, 'w1′': 2 },
  ]);
  expect([vectors.folded, ...writes.map(vectors.ownOf)]).toEqual([3, 0, 1]);
});
