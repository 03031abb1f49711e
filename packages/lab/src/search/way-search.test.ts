import { seededRandom } from '@stormglass/simulator';
import { expect, test } from 'vitest';
import { WaySearch } from './way-search.ts';

/** Searches all interleavings of actors that take `length` steps each. A way is written like `abba`. */
async function searchOrders(
  actors: readonly string[],
  length: number,
  broken: RegExp,
  waysMax = 1_000,
) {
  const open = () => {
    let way = '';
    return Promise.resolve({
      choices: () =>
        actors
          .filter((actor) => way.split(actor).length <= length)
          .map((actor) => ({ line: actor, actor })),
      take: (line: string) => {
        way += line;
        return Promise.resolve();
      },
      judge: () => ({ brokenStep: broken.exec(way)?.[0].length }),
      close: () => {},
    });
  };
  const search = new WaySearch(open, seededRandom('1'));
  const ways: string[] = [];
  for await (const { lines } of search.ways({ waysMax, draws: 200, refinements: 2_000 }))
    ways.push(lines.join(''));
  return { ways, root: search.root, smallest: search.smallest() };
}

test('up to the limit, every way is tried exactly once', async () => {
  const { ways, root } = await searchOrders(['a', 'b'], 6, /^bb/u, 924);
  expect([ways.length, new Set(ways).size]).toEqual([924, 924]);
  expect(root.odds).toEqual({ broken: 210, ways: 924, isExact: true });
});

test('beyond the limit, ways are drawn and their number is estimated', async () => {
  const { root } = await searchOrders(['a', 'b'], 10, /x/u);
  expect(root.isComplete).toBe(false);
  expect(root.tried).toBeLessThan(1_000);
  expect(Math.log10(root.ways)).toBeCloseTo(Math.log10(184_756), 0);
});

test('a way that needs a long delay is found, shortened, and confirmed 200 times', async () => {
  const { smallest } = await searchOrders(['a', 'b', 'c'], 25, /^(?:c*b){25}/u);
  expect(smallest?.outcome.brokenStep).toBe(25);
  expect(smallest?.forks.findIndex(({ isDecided }) => isDecided)).toBe(25);
  expect(smallest?.forks[25]?.tried).toBeGreaterThanOrEqual(200);
});

test('confirming a find does not bias the odds before it', async () => {
  const { odds } = (await searchOrders(['a', 'b', 'c'], 25, /^a/u)).root;
  expect(odds.broken / odds.ways).toBeLessThan(0.5);
});
