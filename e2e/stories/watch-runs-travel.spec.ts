/** Runs travel through the picture in Live, and each moving mark is an event of a run's trace. */
import type { Page } from '@playwright/test';
import { getDagTraffic, unwrap } from '@stormglass/client';
import type { ApiDriver } from '../drivers/api-driver.ts';
import { PATIENT } from '../drivers/wake-call.ts';
import { coldTest as test, expect } from '../fixtures/cold-fixture.ts';

/** With `slow`, it tells its id and waits between its get and its put. */
const TAKE = `export default async (slow, cloud) => {
  const stock = await cloud.get('stock')
  if (slow) {
    await cloud.put('taking', cloud.id)
    await cloud.flush()
    await cloud.recv({ timeoutMs: 200_000 })
  }
  await cloud.put('stock', stock - 1)
}`;

/** Returns a list that gets each mark when it appears, as `run seq mark way`. */
async function recordMarks(page: Page): Promise<string[]> {
  const marks: string[] = [];
  await page.exposeFunction('onMark', (mark: string) => marks.push(mark));
  await page.getByTestId('picture').evaluate((picture) => {
    picture.addEventListener('mark-started', ({ detail: { run, seq, mark, way } }) =>
      Reflect.get(window, 'onMark')(`${run} ${seq} ${mark} ${way}`),
    );
  });
  return marks;
}

/** The marks that a run's trace calls for, in its order. */
async function marksOfTrace(api: ApiDriver, run: string): Promise<string[]> {
  return (await api.trace(run)).flatMap((event) => {
    const marks = (mark: string, ...ways: string[]) =>
      ways.map((way) => `${run} ${event.seq} ${mark} ${way}`);
    if (event.kind === 'function.triggered') return marks('run', 'line');
    if (event.kind === 'cache.write') return marks('uncommitted', 'cache');
    if (event.kind === 'storage.merged') return marks('write', 'store');
    if (event.kind !== 'cache.read') return [];
    return event.outcome === 'hit'
      ? marks('hit', 'cache', 'cache')
      : marks('miss', 'cache', 'store', 'store', 'cache');
  });
}

test.use({ viewport: { width: 1440, height: 900 } });

test('the marks that move in Live are those of the traces, and Pause stops them', async ({
  page,
  api,
}) => {
  await api.putKey('stock', 50);
  await api.putFunction('parse', 'export default (slow = false) => slow');
  await api.putFunction('take', TAKE, PATIENT);
  await api.putFunction('wake', 'export default (id, cloud) => cloud.send(id, true)');
  await api.putDag('till', {
    consistency: 'lww',
    nodes: ['parse', 'take'].map((id) => ({ id, function: id })),
    edges: [{ from: 'parse', to: 'take', parameter: 'slow' }],
  });
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await page.goto('/d/till/live?seconds=300');
  await expect(page.getByTestId('live-headline')).toHaveText('No runs in the last 5 minutes.');
  const marks = await recordMarks(page);
  const marksOf = (run: string) => marks.filter((mark) => mark.startsWith(run));
  const call = async () => (await api.invokeDag('till')).invocation;

  await test.step('a miss continues to the store, and a hit is a short trip', async () => {
    const expected: string[] = [];
    while (!expected.some((mark) => mark.includes(' hit '))) {
      expected.push(...(await marksOfTrace(api, await call())));
      await expect.poll(() => marks).toEqual(expected);
    }
    expect(expected.filter((mark) => mark.endsWith('miss store'))).not.toEqual([]);
  });

  await test.step('the cache and the store show the key as it is', async () => {
    const { value } = await api.key('stock');
    await expect(page.getByTestId('stored-stock')).toContainText(String(value));
    await expect(page.getByRole('group', { name: 'Caches' })).toContainText(String(value));
  });

  await test.step('of two updates that missed each other, the lost one turns red', async () => {
    const slow = await api.startDag('till', { parse: { slow: true } });
    await expect.poll(() => api.findKey('taking')).toBeDefined();
    const { value: id } = await api.key('taking');
    const quick = await call();
    await api.invokeFunction('wake', { id });
    await api.awaitInvocation(slow);
    await expect.poll(() => marksOf(quick).at(-1)).toMatch(/ lost store$/u);
    await expect.poll(() => marksOf(slow).at(-1)).toMatch(/ write store$/u);
    await expect(page.getByTestId('live-node-take')).toContainText('1 lost');
  });

  for (const [name, stop, resume] of [
    [
      'Pause',
      () => page.getByRole('button', { name: 'Pause the motion' }).click(),
      () => page.getByRole('button', { name: 'Resume the motion' }).click(),
    ],
    [
      'reduced motion',
      () => page.emulateMedia({ reducedMotion: 'reduce' }),
      () => page.emulateMedia({ reducedMotion: 'no-preference' }),
    ],
  ] as const)
    await test.step(`${name} stops the marks, and the figures continue`, async () => {
      await stop();
      const unseen = await call();
      await expect(page.getByTestId('stored-stock')).toContainText(
        String((await api.key('stock')).value),
      );
      const { runs } = await unwrap(getDagTraffic(api.client, 'till', { seconds: 300 }));
      await expect(page.getByTestId('live-totals')).toContainText(`${runs} runs`);
      await resume();
      const seen = await call();
      await expect.poll(() => marksOf(seen)).toEqual(await marksOfTrace(api, seen));
      expect(marksOf(unseen)).toEqual([]);
    });

  await test.step('a tab that is hidden takes its moving marks away', async () => {
    // A headless browser hides no tab. The marks are counted in the page, where no trip can end in between.
    const left = page.evaluate(async () => {
      /** Counts the canvases that have any painted pixel. */
      const moving = () =>
        [...document.querySelectorAll('canvas[data-mark]')].filter((canvas) =>
          canvas
            .getContext('2d')
            .getImageData(0, 0, canvas.width, canvas.height)
            .data.some(Boolean),
        ).length;
      while (moving() === 0) await new Promise(requestAnimationFrame);
      Object.defineProperties(document, {
        hidden: { value: true },
        visibilityState: { value: 'hidden' },
      });
      document.dispatchEvent(new Event('visibilitychange'));
      await Promise.resolve();
      return moving();
    });
    await call();
    expect(await left).toBe(0);
  });
});
