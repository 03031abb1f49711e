/** For stories about editing: a small saved DAG, and a second person in another browser. */
import { StudioDriver } from './studio-driver.ts';
import { test as story } from './studio-fixture.ts';

/** Node `a` calls `one` and feeds `x` of node `b`, which calls `pair`. */
interface Saved {
  readonly one: string;
  readonly pair: string;
  readonly dag: string;
}

export const PAIR_SOURCE = 'export default (x = 0, y = 0) => [x, y]';

export const graphOf = ({ one, pair }: Saved) => ({
  nodes: [
    { id: 'a', function: one },
    { id: 'b', function: pair },
  ],
  edges: [{ from: 'a', to: 'b', parameter: 'x' }],
  layout: { a: { x: 0, y: 0 }, b: { x: 400, y: 0 } },
});

export const test = story.extend<{ saved: Saved; other: StudioDriver }>({
  saved: async ({ api, unique }, use) => {
    const saved = { one: unique('one'), pair: unique('pair'), dag: unique('dag') };
    await api.putFunction(saved.one, 'export default () => 1');
    await api.putFunction(saved.pair, PAIR_SOURCE);
    await api.putDag(saved.dag, graphOf(saved));
    await use(saved);
  },
  other: async ({ browser }, use) => {
    const context = await browser.newContext();
    await use(new StudioDriver(await context.newPage()));
    await context.close();
  },
});

export { expect } from '@playwright/test';
