// The added cache steps against `maybe` lines, which may happen anywhere: both are played, and the first
// must give every outcome of the second.
import { type ConsistencyLevel, consistencyLevels } from '@stormglass/core';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { withCacheSteps } from './cache-states.ts';
import { cacheInterleavings, type Plan, statedInterleavings } from './plan-search.ts';
import { parseProgram } from './program.ts';
import { playInterleaving } from './search-program.ts';

const programOf = (text: string) => parseProgram(text.split(';'));
const addedIn = (text: string) =>
  cacheInterleavings(programOf(text), () => true).interleavings.map(({ added }) =>
    added.map(({ kind, worker, key }) => `${kind} ${worker}:${key}`).join(),
  );

async function outcomesOf({ interleavings }: Plan, level: ConsistencyLevel) {
  const outcomes = new Set<string>();
  for (const { story, added } of interleavings) {
    const { runs, keys } = await playInterleaving(withCacheSteps(story, added), level);
    // Warming is a trip, and a stale copy may or may not cost a restart.
    const facts = [
      ...runs.map(({ name, reads }) => [name, ...reads.map(({ value }) => value)].join()),
      ...keys.flatMap(({ key, stored }) => (stored === 'nothing' ? [] : `${key}=${stored}`)),
    ];
    outcomes.add(facts.toSorted().join(' '));
  }
  return outcomes;
}

test('only a key that is used after its commit is varied', () => {
  expect(addedIn('a@A put k=1;b@B get k;b@B get l;b after a')).toEqual(['', 'warm B:k']);
  expect(addedIn('a@A put k=1;b@B get k;a after b')).toEqual(['']);
  expect(addedIn('a@A count k 1;b@B count k 1')).toEqual(['', '']);
});

const drawnRun = (name: string, bodies: readonly string[]) =>
  fc
    .array(fc.tuple(fc.constantFrom('A', 'B'), fc.constantFrom(...bodies)), {
      minLength: 1,
      maxLength: 2,
    })
    .map((nodes) =>
      nodes.flatMap(([worker, body], index) =>
        body.split(';').map((step) => `${name}.f${index}@${worker} ${step}`),
      ),
    );

test('the added steps give every outcome that "maybe" lines give', async () => {
  const property = fc.asyncProperty(
    drawnRun('a', ['put k=1', 'put l=1', 'get k;put k=k+1', 'put k=2;flush']),
    drawnRun('b', ['get k', 'get l', 'get k;get k', 'get l;get k', 'get k;put l=k+5']),
    fc.subarray(['init k=0', 'b after a', 'b continues a']),
    fc.subarray(
      ['warm A:k', 'warm B:k', 'warm B:l', 'late A', 'late B', 'push k to B', 'push k to A'],
      { minLength: 2, maxLength: 2 },
    ),
    fc.constantFrom(...consistencyLevels),
    async (a, b, setup, steps, level) => {
      const text = [...setup, ...a, ...b].join(';');
      const stated = statedInterleavings(programOf([text, ...steps].join(';maybe ')));
      fc.pre(stated.interleavings.length <= 150);
      const found = await outcomesOf(
        cacheInterleavings(programOf(text), () => true),
        level,
      );
      expect([...(await outcomesOf(stated, level)).difference(found)]).toEqual([]);
    },
  );
  await fc.assert(property, { seed: 1, numRuns: 10 });
});
