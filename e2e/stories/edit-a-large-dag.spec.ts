/** A key or a move of the pointer renders only what it changes, however large the DAG is. */
import { watchRenders } from '../drivers/watch-renders.ts';
import { idle } from '../drivers/idle.ts';
import { GESTURES } from '../drivers/large-edits.ts';
import { expect, spaceTest } from '../fixtures/studio-fixture.ts';

const NODES = 100;
const STEPS = 6;

/** For one step. One more component for each node would exceed any of these. */
const RENDERS_MAX: Record<keyof typeof GESTURES, number> = {
  'A move of the pointer': 30,
  'A key in a fixed value': 260,
  'A key in a field of a block': 340,
  'A key in the code of a function': 80,
  'A key in the name of a node': 10,
};

for (const [name, begin] of Object.entries(GESTURES))
  spaceTest(`${name} leaves the other nodes alone`, async ({ api, page }) => {
    const takeRenders = await watchRenders(page);
    const act = await begin(NODES, page, api);
    const renders: number[] = [];
    for (let step = 0; step < STEPS; step += 1) {
      await takeRenders();
      await act(step);
      await idle(page);
      await page.evaluate(
        () => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))),
      );
      renders.push((await takeRenders()).length);
    }
    // The first step does more, and a poll or a clock's tick may fall into any other.
    const least = Math.min(...renders);
    expect(least, 'renders are counted').toBeGreaterThan(0);
    expect(least, 'renders').toBeLessThanOrEqual(Reflect.get(RENDERS_MAX, name));
  });
