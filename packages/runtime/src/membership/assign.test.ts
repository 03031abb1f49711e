import fc from 'fast-check';
import { expect, test } from 'vitest';
import { assign } from './assign.ts';

const ids = ['m1', 'm2', 'm3', 'm4', 'm5', 'm6'];
const machinesArb = fc.subarray(ids, { minLength: 1 });
const holdersArb = fc
  .array(fc.constantFrom(undefined, ...ids), { minLength: 1, maxLength: 40, size: 'max' })
  .map((holders) => new Map(holders.map((holder, index) => [`s${index + 1}`, holder])));

const countOf = (holders: ReadonlyMap<string, string | undefined>, machine: string): number =>
  [...holders.values()].filter((holder) => holder === machine).length;

test('[MEMBER11] every node gets a machine, and the shares differ by at most one', () => {
  fc.assert(
    fc.property(holdersArb, machinesArb, (holders, machines) => {
      const next = assign(holders, machines);
      const shares = machines.map((machine) => countOf(next, machine));
      expect(shares.reduce((sum, share) => sum + share)).toBe(holders.size);
      expect(Math.max(...shares) - Math.min(...shares)).toBeLessThanOrEqual(1);
    }),
  );
});

test('[MEMBER11] no even assignment leaves more nodes where they are', () => {
  fc.assert(
    fc.property(holdersArb, machinesArb, (holders, machines) => {
      const share = Math.floor(holders.size / machines.length);
      const kept = Array.from({ length: 2 ** machines.length }, (_, bits) =>
        machines.map((_machine, index) => share + ((bits >> index) & 1)),
      )
        .filter((shares) => shares.reduce((sum, part) => sum + part) === holders.size)
        .map((shares) =>
          machines.reduce((sum, id, at) => sum + Math.min(shares[at]!, countOf(holders, id)), 0),
        );
      const staying = [...assign(holders, machines)].filter(([id, to]) => holders.get(id) === to);
      expect(staying).toHaveLength(Math.max(...kept));
    }),
  );
});

test('[MEMBER11] when one holder has handed over, the same other nodes are still to move', () => {
  fc.assert(
    fc.property(holdersArb, machinesArb, fc.constantFrom(...ids), (holders, machines, first) => {
      const movingOf = (from: typeof holders): string[] =>
        [...assign(from, machines)].flatMap(([id, to]) => (from.get(id) === to ? [] : [id]));
      const next = assign(holders, machines);
      const halfway = new Map(
        [...holders].map(([id, at]) => [id, at === first ? next.get(id) : at]),
      );
      expect(movingOf(halfway).toSorted()).toEqual(
        movingOf(holders)
          .filter((id) => holders.get(id) !== first)
          .toSorted(),
      );
    }),
  );
});
