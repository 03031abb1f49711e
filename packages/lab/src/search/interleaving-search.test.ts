import { seededRandom } from '@stormglass/simulator';
import { expect, test } from 'vitest';
import { InterleavingSearch } from './interleaving-search.ts';

/** Searches all interleavings of actors that take `length` steps each. Each is written like `abba`. */
async function searchOrders(
  actors: readonly string[],
  length: number,
  broken: RegExp,
  interleavingsMax = 1_000,
) {
  const open = () => {
    let interleaving = '';
    return Promise.resolve({
      choices: () =>
        actors
          .filter((actor) => interleaving.split(actor).length <= length)
          .map((actor) => ({ line: actor, actor })),
      take: (line: string) => {
        interleaving += line;
        return Promise.resolve();
      },
      judge: () => ({ brokenStep: broken.exec(interleaving)?.[0].length }),
      close: () => {},
    });
  };
  const search = new InterleavingSearch(open, seededRandom('1'));
  const interleavings: string[] = [];
  for await (const { lines } of search.interleavings({
    interleavingsMax,
    draws: 200,
    refinements: 2_000,
  }))
    interleavings.push(lines.join(''));
  return { interleavings, root: search.root, smallest: search.smallest() };
}

test('up to the limit, every interleaving is tried exactly once', async () => {
  const { interleavings, root } = await searchOrders(['a', 'b'], 6, /^bb/u, 924);
  expect([interleavings.length, new Set(interleavings).size]).toEqual([924, 924]);
  expect(root.odds).toEqual({ broken: 210, ways: 924, isExact: true });
});

test('beyond the limit, interleavings are drawn and their number is estimated', async () => {
  const { root } = await searchOrders(['a', 'b'], 10, /x/u);
  expect(root.isComplete).toBe(false);
  expect(root.tried).toBeLessThan(1_000);
  expect(Math.log10(root.interleavings)).toBeCloseTo(Math.log10(184_756), 0);
});

test('an interleaving that needs a long delay is found, shortened, and confirmed 200 times', async () => {
  const { smallest } = await searchOrders(['a', 'b', 'c'], 25, /^(?:c*b){25}/u);
  expect(smallest?.outcome.brokenStep).toBe(25);
  expect(smallest?.forks.findIndex(({ isDecided }) => isDecided)).toBe(25);
  expect(smallest?.forks[25]?.tried).toBeGreaterThanOrEqual(200);
});

test('confirming a find does not bias the odds before it', async () => {
  const { odds } = (await searchOrders(['a', 'b', 'c'], 25, /^a/u)).root;
  expect(odds.broken / odds.ways).toBeLessThan(0.5);
});
