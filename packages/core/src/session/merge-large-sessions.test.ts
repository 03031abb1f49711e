// Joins that skip shared entries or use a memo give the results of the plain computation.
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { addDependency, type Dependencies, joinAllDependencies } from '../clock/dependencies.ts';
import { clockOf, joinAllClocks } from '../clock/vector-clock.ts';
import { GrownMap, unsharedKeys } from '../collections/grown-map.ts';
import { registerOf } from '../lattice/register-capsule.ts';
import { mergeSessions } from './merge-sessions.ts';
import { recordRead, startSession } from './session-steps.ts';
import type { Session } from './session.ts';

const RUNS = { seed: 1, numRuns: 40 };
/** Enough keys for maps to share their entries. */
const KEYS = Array.from({ length: 70 }, (_, index) => `k${index}`);

const someKey = fc.integer({ min: 62, max: 78 }).map((index) => `k${index}`);
const someCount = fc.constantFrom(1, 1, 1, 1, 2);
const allAt = (writer: string): Dependencies =>
  new Map(KEYS.map((key) => [key, clockOf([[writer, 1]])]));

test('[DEP1] the join of large sets is the join of their clocks, however often it is asked for', () => {
  const set = fc
    .tuple(fc.constantFrom('a', 'b', undefined), fc.array(fc.tuple(someKey, someCount)))
    .map(([writer, more]) =>
      more.reduce<Dependencies>(
        (all, [key, count]) => addDependency(all, key, clockOf([['a', count]])),
        writer === undefined ? new Map() : allAt(writer),
      ),
    );
  const lists = fc.array(fc.array(fc.nat(2), { maxLength: 4 }), { maxLength: 6 });
  fc.assert(
    fc.property(fc.tuple(set, set, set), lists, (sets, picks) => {
      for (const all of picks.map((list) => list.map((at) => sets[at]!))) {
        const keys = new Set(all.flatMap((one) => [...one.keys()]));
        const joined = (key: string) => joinAllClocks(all.map((one) => one.get(key) ?? new Map()));
        expect([...joinAllDependencies(all)]).toEqual([...keys].map((key) => [key, joined(key)]));
      }
    }),
    RUNS,
  );
});

test('[DEP3] every key in which two maps differ is among their unshared keys', () => {
  const step = fc.tuple(fc.nat(), fc.array(fc.tuple(fc.nat(8), fc.nat()), { maxLength: 3 }));
  fc.assert(
    fc.property(fc.array(step, { maxLength: 20, size: 'max' }), (steps) => {
      const maps: ReadonlyMap<number, number>[] = [new Map([[0, 0]]), new Map([[1, 1]])];
      for (const [from, sets] of steps) {
        const next = new GrownMap(maps[from % maps.length]!);
        for (const [key, value] of sets) next.set(key, value);
        maps.push(next);
      }
      return maps.every((a) =>
        maps.every((b) => {
          const unshared = new Set(unsharedKeys(a, b));
          return [...a].every(([key, value]) => b.get(key) === value || unshared.has(key));
        }),
      );
    }),
    RUNS,
  );
});

function afterRead(session: Session, key: string, counter: number, closure: Dependencies): Session {
  const write = { writer: 'a', counter, timestamp: counter, context: new Map(), value: '1' };
  const capsule = registerOf({ ...write, dependencies: closure });
  return recordRead(session, { key, capsule, self: 'c1', closure });
}

/** A copy that shares no map with any other session, as one that came over a link. */
const unshared = (session: Session): Session => ({
  ...session,
  reads: new Map(session.reads),
  readRequirements: new Map(session.readRequirements),
  causalContext: new Map(session.causalContext),
});

/** The outcome of a merge as text, which compares faster and includes the order of the entries. */
const textOf = (merged: ReturnType<typeof mergeSessions>): string =>
  JSON.stringify(merged, (_, value: unknown) => (value instanceof Map ? [...value] : value));

test('[SC9] replies that are merged one by one give the same sessions and conflicts as copies', () => {
  const token = { causalContext: allAt('a'), seen: new Map() };
  const begun = startSession({ invocation: 'i1', attempt: 1, level: 'causal-cut', token });
  const large = KEYS.reduce((session, key) => afterRead(session, key, 1, new Map()), begun);
  const reply = fc.record({
    from: fc.nat(),
    key: someKey,
    counter: someCount,
    needs: fc.array(fc.tuple(someKey, someCount), { maxLength: 1 }),
  });
  fc.assert(
    fc.property(fc.array(reply, { minLength: 4, maxLength: 10 }), (replies) => {
      let joined = unshared(large);
      const bases = [joined];
      for (const { from, key, counter, needs } of replies) {
        const closure = new Map(needs.map(([other, count]) => [other, clockOf([['a', count]])]));
        const next = afterRead(bases[from % bases.length]!, key, counter, closure);
        const merged = mergeSessions([joined, next]);
        expect(textOf(merged)).toBe(textOf(mergeSessions([unshared(joined), unshared(next)])));
        joined = merged.session;
        bases.push(next, joined);
      }
    }),
    RUNS,
  );
});

test('[SC9] a conflict that the last merge brought in is found in keys that the replies share', () => {
  const begun = startSession({ invocation: 'i1', attempt: 1, level: 'causal-cut' });
  const large = KEYS.reduce((session, key) => afterRead(session, key, 1, new Map()), begun);
  const needsNewer = new Map([['x', clockOf([['a', 2]])]]);
  const reply = afterRead(afterRead(large, 'x', 1, new Map()), 'y', 1, needsNewer);
  const first = mergeSessions([large, reply]);
  expect(first.conflicts).toEqual([]);
  expect(mergeSessions([first.session, reply]).conflicts).toEqual(['x']);
});
