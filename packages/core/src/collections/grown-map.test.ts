import fc from 'fast-check';
import { expect, test } from 'vitest';
import { GrownMap } from './grown-map.ts';

const key = fc.integer({ min: 0, max: 12 });
const step = fc.record({
  /** Selects the earlier map from which the next map is derived. */
  from: fc.nat(),
  sets: fc.array(fc.tuple(key, fc.nat()), { maxLength: 5 }),
});

test('[DEP3] maps that share entries behave like copies, whichever of them grows', () => {
  fc.assert(
    fc.property(fc.array(fc.tuple(key, fc.nat())), fc.array(step), (first, steps) => {
      const pairs = [{ grown: new GrownMap(new Map(first)), copied: new Map(first) }];
      for (const { from, sets } of steps) {
        const { grown, copied } = pairs[from % pairs.length]!;
        const next = { grown: new GrownMap(grown), copied: new Map(copied) };
        for (const [name, value] of sets) {
          next.grown.set(name, value);
          next.copied.set(name, value);
        }
        pairs.push(next);
      }
      for (const { grown, copied } of pairs) {
        expect([...grown]).toEqual([...copied]);
        expect([...grown.keys()]).toEqual([...copied.keys()]);
        expect([...grown.values()]).toEqual([...copied.values()]);
        expect(grown.size).toBe(copied.size);
        const visited: unknown[] = [];
        grown.forEach((value, name) => visited.push([name, value]));
        expect(visited).toEqual([...copied]);
        for (let name = 0; name <= 13; name += 1) {
          expect(grown.get(name)).toBe(copied.get(name));
          expect(grown.has(name)).toBe(copied.has(name));
        }
        expect(new Map(grown)).toEqual(copied);
      }
    }),
  );
});

test('[DEP3] a join of diverged maps visits only unshared entries, and misses nothing', () => {
  const root = new GrownMap(new Map(range(100).map((name) => [name, 0])));
  const child = new GrownMap(root).set(1, 1).set(100, 1);
  // Derived from the same map, which has been extended since.
  const other = new GrownMap(root).set(2, 2);
  const further = new GrownMap(child).set(101, 1);
  const beyond = (map: GrownMap<number, number>, known: ReadonlyMap<number, number>) => [
    ...map.entriesBeyond(known),
  ];
  expect(beyond(other, further)).toEqual([[2, 2]]);
  expect(beyond(further, other)).toEqual([
    [1, 1],
    [100, 1],
    [101, 1],
  ]);
  expect(beyond(further, child)).toEqual([[101, 1]]);
  expect(beyond(root, further)).toEqual([]);
  expect(beyond(root, new Map())).toHaveLength(100);
});

test('[DEP3] the entries that were set last are found without the others', () => {
  const root = new GrownMap(new Map(range(100).map((name) => [name, 0])));
  const child = new GrownMap(root).set(100, 1).set(5, 1).set(101, 1);
  const two = new GrownMap(child).set(100, 2);
  expect([...child.lastSet(2)]).toEqual([
    [5, 1],
    [101, 1],
  ]);
  expect([...two.lastSet(2)]).toEqual([
    [101, 1],
    [100, 2],
  ]);
  expect(two.lastSet(10).size).toBe(3);
});

const range = (length: number): readonly number[] => Array.from({ length }, (_, index) => index);

test('growing a map does not change the original, and no map gets smaller', () => {
  const first = new GrownMap(new Map([['a', 1]]));
  const second = new GrownMap(first).set('b', 2);
  expect(() => first.set('c', 3)).toThrow('cannot change');
  expect(() => second.delete()).toThrow('only grow');
  expect(() => second.clear()).toThrow('only grow');
  expect([[...first], [...second]]).toEqual([
    [['a', 1]],
    [
      ['a', 1],
      ['b', 2],
    ],
  ]);
});
