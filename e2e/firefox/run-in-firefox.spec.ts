/**
 * Story: the studio in the system's Firefox. Puppeteer drives it, because Playwright needs its own build.
 */
import { launch } from 'puppeteer-core';
import { findFirefox } from '../../tools/test/browsers.mjs';
import { expect, test } from '../fixtures/contract-fixture.ts';

const executablePath = findFirefox();
const byId = (id: string) => `[data-testid="${id}"]`;

test('an example misses the caches, and then hits', async ({ ownServer }) => {
  test.skip(executablePath === undefined, 'Firefox is not installed.');
  // A first start makes a profile, which is most of the story. So the story's own time limits it.
  await using browser = await launch({
    browser: 'firefox',
    executablePath: executablePath!,
    timeout: 0,
  });
  const page = await browser.newPage();
  const errors: unknown[] = [];
  page.on('pageerror', (error) => errors.push(error));
  await page.setViewport({ width: 1440, height: 900 });
  await page.goto(ownServer.url);
  await page.locator(byId('all-examples')).click();
  await page.locator(byId('example-weather')).click();
  await page.waitForSelector(`${byId('canvas')}[data-ready="true"]`);
  for (const outcome of ['miss', 'hit']) {
    await page.locator(byId('run')).click();
    await page.waitForSelector(
      `${byId('node-load')} ${byId('read-chip')}[data-outcome="${outcome}"]`,
    );
    await page.waitForSelector(`${byId('node-rank-status')}[data-status="succeeded"]`);
  }
  expect(errors).toEqual([]);
});
