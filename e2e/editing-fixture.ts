/** For stories about editing: a small saved DAG, and a second person in another browser. */
import type { ApiDriver } from './api-driver.ts';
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

interface Editing {
  /** Saves another such DAG and opens it. */
  readonly openSaved: () => Promise<Saved>;
  readonly saved: Saved;
  readonly other: StudioDriver;
}

async function save(api: ApiDriver, unique: (prefix: string) => string): Promise<Saved> {
  const saved = { one: unique('one'), pair: unique('pair'), dag: unique('dag') };
  await api.putFunction(saved.one, 'export default () => 1');
  await api.putFunction(saved.pair, PAIR_SOURCE);
  await api.putDag(saved.dag, graphOf(saved));
  return saved;
}

export const test = story.extend<Editing>({
  openSaved: async ({ api, studio, unique }, use) => {
    await use(async () => {
      const saved = await save(api, unique);
      await studio.switchToDag(saved.dag);
      return saved;
    });
  },
  saved: async ({ api, unique }, use) => {
    await use(await save(api, unique));
  },
  other: async ({ browser }, use) => {
    const context = await browser.newContext();
    await use(new StudioDriver(await context.newPage()));
    await context.close();
  },
});

export { expect } from '@playwright/test';
