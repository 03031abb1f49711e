/**
 * Takes the manual's pictures again: `node e2e/screenshots.ts [readme] [tutorial] [webhook] [replay]`,
 * after the studio is built. Each set has a server of its own over an empty folder, and every picture is of
 * something that really ran on it.
 */
import type { Browser, Page } from '@playwright/test';
import { listExamples, putTrigger, unwrap } from '@stormglass/client';
import { mkdir } from 'node:fs/promises';
import { fileURLToPath } from 'node:url';
import { ApiDriver } from './drivers/api-driver.ts';
import { recordTexts } from './drivers/brief-texts.ts';
import { launchChromium } from './drivers/launch-chromium.ts';
import { playTutorial } from './drivers/play-tutorial.ts';
import { drawWebhook } from './drivers/play-webhook.ts';
import { switchToRun } from './drivers/run-page-driver.ts';
import { ServerProcess } from './drivers/server-process.ts';
import { CANVAS_NOTE, StudioDriver } from './drivers/studio-driver.ts';

const IMAGES = fileURLToPath(new URL('../docs/images/', import.meta.url));
const SIZE = { width: 1440, height: 900 };
/** Smaller, so that the text stays legible at the width of a page. */
const TUTORIAL_SIZE = { width: 1280, height: 800 };

const schemes = ['light', 'dark'] as const;

/** Waits until nothing moves any more: fonts are there, and two frames were drawn. */
async function settle(page: Page): Promise<void> {
  await page.evaluate(async () => {
    await document.fonts.ready;
    for (let frames = 0; frames < 2; frames += 1) await new Promise(requestAnimationFrame);
  });
}

async function take(page: Page, name: string): Promise<void> {
  // The bar's corner has no control, and no separator reaches it.
  await page.mouse.move(1, 1);
  await settle(page);
  await page.screenshot({ path: `${IMAGES}${name}.png`, animations: 'disabled' });
}

async function takeInBothSchemes(page: Page, name: string): Promise<void> {
  for (const colorScheme of schemes.toReversed()) {
    await page.emulateMedia({ colorScheme });
    await take(page, `${name}-${colorScheme}`);
  }
}

/** Gives the start page something to report: a shop with an endpoint, whose callers lose updates. */
async function openShop(api: ApiDriver): Promise<void> {
  await api.installExample('shop');
  const http = { method: 'POST', path: '/orders' } as const;
  await unwrap(
    putTrigger(api.client, 'orders', { dag: 'shop', http, arguments: { order: { number: 1 } } }),
  );
  const morning = {
    dag: 'weather',
    schedule: { cron: '0 7 * * *' },
    arguments: { load: { city: 'seattle' } },
  };
  await unwrap(putTrigger(api.client, 'morning', morning));
  for (let first = 1; first < 80; first += 4)
    await Promise.all(
      [0, 1, 2, 3].map((at) => api.invokeDag('shop', { order: { number: first + at } })),
    );
}

async function takeAll(studio: StudioDriver, api: ApiDriver): Promise<void> {
  const { page } = studio;
  await studio.open();
  await studio.openExample('weather');
  // The first run fills the caches, the second finds them filled.
  for (let runs = 0; runs < 2; runs += 1) {
    await studio.run();
    await studio.expectSucceeded('load', 'parse', 'group', 'rain', 'warmth', 'rank');
  }
  await studio.explain('rank', 'weather:seattle:ranking');
  await takeInBothSchemes(page, 'run');

  await page.getByRole('button', { name: 'Close', exact: true }).click();
  await takeInBothSchemes(page, 'editor');

  await studio.open();
  await studio.openExample('timeline');
  await studio.chooseLevel('causal');
  await studio.run();
  await studio.expectSucceeded('compare');
  await page.getByRole('link', { name: 'Step', exact: true }).click();
  await page.getByTestId('step-code').waitFor();
  await page.keyboard.press('c');
  await page.locator('[data-kind=keyword]').first().waitFor();
  await take(page, 'step-light');

  const order = (await unwrap(listExamples(api.client))).find(({ id }) => id === 'order');
  // The first run also loads the functions.
  await api.invokeDag('order', order?.arguments);
  await switchToRun(page, 'order', (await api.invokeDag('order', order?.arguments)).invocation);
  await page.getByRole('table', { name: 'Where the time went' }).waitFor();
  await page.setViewportSize({ ...SIZE, height: 1_040 });
  await takeInBothSchemes(page, 'time');
  await page.setViewportSize(SIZE);

  await studio.openDag('composition');
  await studio.setArgument('increment', 'x', '4');
  await studio.run();
  await studio.expectResult(25);
  await studio.open();
  await page.getByRole('heading', { level: 1 }).getByRole('link', { name: 'shop' }).waitFor();
  await takeInBothSchemes(page, 'start');

  await page.goto('/learn/a-causal-cut?step=7');
  await page.getByRole('button', { name: 'Serializable starts again' }).waitFor();
  await takeInBothSchemes(page, 'lesson');

  await page.goto('/learn/an-answer-without-a-question?step=6');
  await page.getByTestId('read-rule').waitFor();
  await takeInBothSchemes(page, 'session');

  await page.goto('/lab');
  for (const verb of ['get', 'put', 'commit'])
    await page.getByRole('button', { name: `Let A ${verb}` }).click();
  await page.getByTestId('step-verdict').waitFor();
  await takeInBothSchemes(page, 'lab');
}

async function takeReadme(browser: Browser, baseURL: string): Promise<void> {
  const api = new ApiDriver(baseURL);
  for (const example of ['weather', 'composition', 'timeline', 'order']) {
    await api.installExample(example);
  }
  await openShop(api);
  const page = await browser.newPage({ viewport: SIZE, reducedMotion: 'reduce', baseURL });
  await takeAll(new StudioDriver(page), api);
  await page.close();
}

/** Waits for ten seconds of sent traffic, in which the charts show the caches warm up. */
async function fillCharts(page: Page): Promise<void> {
  const sent = page.getByRole('group', { name: 'Sent traffic' });
  await sent.getByText(/^[12]\d of/u).waitFor({ timeout: 60_000 });
}

async function takeTutorial(browser: Browser, baseURL: string): Promise<void> {
  const page = await browser.newPage({ viewport: TUTORIAL_SIZE, reducedMotion: 'reduce', baseURL });
  await recordTexts(page, CANVAS_NOTE);
  await playTutorial(new StudioDriver(page), async (name) => {
    if (name === 'connect' || name === 'hit')
      await page.getByRole('button', { name: 'Fit everything in view' }).click();
    if (name === 'race') await page.getByRole('button', { name: 'Dismiss' }).click();
    if (name === 'live') await fillCharts(page);
    await take(page, `tutorial-${name}`);
  });
  await page.close();
}

async function takeWebhook(browser: Browser, baseURL: string): Promise<void> {
  const page = await browser.newPage({ viewport: SIZE, reducedMotion: 'reduce', baseURL });
  await drawWebhook(new StudioDriver(page), '127.0.0.1:4700');
  await page.getByRole('button', { name: 'Hide the library' }).click();
  await take(page, 'webhook');
  await page.close();
}

const discountOf = (percent: string): string => `export default async (code, cloud) => {
  const percent = ${percent};
  return { percent, net: 50 * (100 - percent) };
}`;

/** A shop caps its discounts, and sees which past orders that would have changed. */
async function takeReplay(browser: Browser, baseURL: string): Promise<void> {
  const api = new ApiDriver(baseURL);
  const stored = 'await cloud.get(`discount:${code}`)';
  await api.putFunction('discount', discountOf(stored));
  await api.putFunction(
    'order',
    `export default async (seat, price, cloud) => {
  const total = Math.round(price.net * 1.19);
  await cloud.put('order:' + seat, { total });
  return { total };
}`,
  );
  await api.putDag('checkout', {
    nodes: ['discount', 'order'].map((id) => ({ id, function: id })),
    edges: [{ from: 'discount', to: 'order', parameter: 'price' }],
  });
  await api.putKey('discount:EARLY', 10);
  await api.putKey('discount:CLUB', 25);
  for (let at = 0; at < 50; at += 1) {
    const code = (at * at + 3 * at) % 11 > 6 ? 'CLUB' : 'EARLY';
    await api.invokeDag('checkout', { discount: { code }, order: { seat: `C${101 + at}` } });
  }
  const page = await browser.newPage({ viewport: SIZE, reducedMotion: 'reduce', baseURL });
  const studio = new StudioDriver(page);
  await studio.openDag('checkout');
  await studio.openFunction('discount');
  await studio.typeSource(discountOf(`Math.min(20, ${stored})`));
  await studio.pressPublishFunction();
  await page.getByRole('heading', { name: 'end differently' }).waitFor({ timeout: 120_000 });
  await takeInBothSchemes(page, 'replay');
  await page.close();
}

const sets = new Map([
  ['readme', takeReadme],
  ['tutorial', takeTutorial],
  ['webhook', takeWebhook],
  ['replay', takeReplay],
]);

async function main(names: readonly string[]): Promise<void> {
  await mkdir(IMAGES, { recursive: true });
  const browser = await launchChromium();
  try {
    for (const name of names.length > 0 ? names : sets.keys()) {
      const takeSet = sets.get(name);
      if (takeSet === undefined) throw new Error(`The sets are ${[...sets.keys()].join(', ')}.`);
      const server = await ServerProcess.start();
      try {
        await takeSet(browser, server.url);
      } finally {
        await server.dispose();
      }
    }
  } finally {
    await browser.close();
  }
}

await main(process.argv.slice(2));
