// Compares layered sets and maps with plain ones, across versions that branch from each other.
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { entriesBeyond, joinedMap, mapSum } from './layered-map.ts';
import { elementsBeyond, grownSet, setSum } from './layered-set.ts';

const names = (from: number, count: number): string[] =>
  Array.from({ length: count }, (_, index) => `n${from + index}`);

/** Each step adds a range of names to one of the last three versions. */
const steps = fc.array(
  fc.record({ back: fc.nat(2), from: fc.nat(600), count: fc.constantFrom(1, 1, 1, 3, 9, 70) }),
  { maxLength: 40, size: 'max' },
);
const RUNS = { numRuns: 20 };

test('[LAT14] every version of a layered set has its own elements, in their order', () => {
  const lengthOf = setSum((element) => element.length);
  const property = fc.property(steps, (drawn) => {
    const first = new Set(names(0, 300));
    const versions: [ReadonlySet<string>, Set<string>][] = [[first, first]];
    for (const { back, from, count } of drawn) {
      const [set, plain] = versions.at(-1 - back) ?? [first, first];
      const more = new Set(names(from, count));
      const grown = grownSet(set, more);
      expect([...elementsBeyond(set, grown)]).toEqual([...more.difference(plain)]);
      expect(grownSet(grown, set)).toBe(grown);
      versions.push([grown, plain.union(more)]);
    }
    for (const [set, plain] of versions) {
      const text = [...plain].join('');
      expect([[...set].join(''), set.size, lengthOf(set)]).toEqual([text, plain.size, text.length]);
    }
  });
  fc.assert(property, RUNS);
});

test('[LAT14] every version of a layered map has its own entries, in their order', () => {
  const totalOf = mapSum<number>((_, value) => value);
  const property = fc.property(steps, (drawn) => {
    const first = new Map(names(0, 300).map((name) => [name, 5]));
    const versions: [ReadonlyMap<string, number>, Map<string, number>][] = [[first, first]];
    for (const [value, { back, from, count }] of drawn.entries()) {
      const [map, plain] = versions.at(-1 - back) ?? [first, first];
      const more = names(from, count).map((name) => [name, value] as const);
      const raised = more.filter(([name]) => (plain.get(name) ?? -1) < value);
      const grown = joinedMap(map, new Map(more), Math.max);
      expect([...entriesBeyond(map, grown)]).toEqual(raised);
      expect(joinedMap(grown, map, Math.max)).toBe(grown);
      versions.push([grown, new Map([...plain, ...raised])]);
    }
    for (const [map, plain] of versions) {
      const total = plain.values().reduce((sum, value) => sum + value);
      expect([[...map].join(), map.size, totalOf(map)]).toEqual([
        [...plain].join(),
        plain.size,
        total,
      ]);
    }
  });
  fc.assert(property, RUNS);
});

test('[LAT14] a sum looks only at what was added, even if only side branches ask for it', () => {
  let looks = 0;
  const countOf = setSum(() => Math.sign((looks += 1)));
  let set: ReadonlySet<string> = new Set(names(0, 5_000));
  for (const name of names(5_000, 1_000)) {
    expect(countOf(grownSet(set, new Set([name])))).toBe(set.size + 1);
    set = grownSet(set, new Set([name]));
  }
  expect(looks).toBeLessThan(40_000);
});

test('a method that would miss the layers throws', () => {
  const set = grownSet(new Set(names(0, 100)), new Set(['x']));
  expect(() => set.union(new Set())).toThrow('no union');
  expect(new Set(set).size).toBe(101);
});
