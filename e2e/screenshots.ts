/**
 * Takes the manual's pictures anew: `node e2e/screenshots.ts [readme] [tutorial]`, after the studio is
 * built. Each set has a server of its own over an empty folder, and every picture is of something that
 * really ran on it.
 */
import type { Browser, Page } from '@playwright/test';
import { getDag, getFunction, putTrigger, unwrap } from '@stormglass/client';
import { mkdir } from 'node:fs/promises';
import { fileURLToPath } from 'node:url';
import { ApiDriver } from './drivers/api-driver.ts';
import { launchChromium } from './drivers/launch-chromium.ts';
import { playTutorial } from './drivers/play-tutorial.ts';
import { ServerProcess } from './drivers/server-process.ts';
import { StudioDriver } from './drivers/studio-driver.ts';

const IMAGES = fileURLToPath(new URL('../docs/images/', import.meta.url));
const SIZE = { width: 1440, height: 900 };
/** Smaller, so that the text stays legible at the width of a page. */
const TUTORIAL_SIZE = { width: 1280, height: 800 };
/** Long enough to be in the picture, short enough to wait for. */
const SLOW_STEP_MS = 8_000;
const WATCHED_DAG = 'weather-slowly';

const schemes = ['light', 'dark'] as const;
type Scheme = (typeof schemes)[number];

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

/** Registers a copy of the weather DAG with one slow branch. */
async function installWatched(api: ApiDriver): Promise<void> {
  const { source } = await unwrap(getFunction(api.client, 'summariseWarmth'));
  const slow = source.replace(
    /\) \{\n/u,
    `$&  await cloud.recv({ timeoutMs: ${SLOW_STEP_MS} });\n`,
  );
  await api.putFunction('slowWarmth', slow);
  const { nodes, edges, layout } = await unwrap(getDag(api.client, 'weather'));
  await api.putDag(WATCHED_DAG, {
    nodes: nodes.map((node) =>
      node.id === 'warmth' ? { id: node.id, function: 'slowWarmth' } : node,
    ),
    edges,
    consistency: 'causal',
    ...(layout === undefined ? {} : { layout }),
  });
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

async function takeAll(studio: StudioDriver, scheme: Scheme): Promise<void> {
  const { page } = studio;
  await studio.openDag(WATCHED_DAG);
  await studio.setArgument('load', 'city', 'seattle');
  await studio.pressRun();
  await page.getByTestId('node-warmth-status').and(page.locator('[data-status=running]')).waitFor();
  await take(page, `running-${scheme}`);
  await page.getByTestId('node-rank-status').and(page.locator('[data-status=succeeded]')).waitFor();

  await studio.open();
  await studio.openExample('weather');
  // The first run fills the caches, the second finds them filled.
  for (let runs = 0; runs < 2; runs += 1) {
    await studio.run();
    await studio.expectSucceeded('load', 'parse', 'group', 'rain', 'warmth', 'rank');
  }
  await studio.explain('rank', 'weather:seattle:ranking');
  await take(page, `run-${scheme}`);

  await page.getByRole('button', { name: 'Close', exact: true }).click();
  await page.getByTestId('run-menu').click();
  await take(page, `editor-${scheme}`);

  if (scheme === 'light') {
    await studio.open();
    await studio.openExample('timeline');
    await studio.chooseLevel('causal');
    await studio.run();
    await studio.expectSucceeded('compare');
    await page.getByRole('link', { name: 'Step', exact: true }).click();
    await page.getByTestId('step-code').waitFor();
    await page.keyboard.press('c');
    await page.locator('[data-kind=keyword]').first().waitFor();
    await take(page, `step-${scheme}`);
  }

  await studio.openDag('composition');
  await studio.setArgument('increment', 'x', '4');
  await studio.run();
  await studio.expectResult(25);
  await studio.open();
  await page.getByRole('heading', { level: 1 }).getByRole('link', { name: 'shop' }).waitFor();
  await take(page, `start-${scheme}`);

  await page.goto('/learn/a-causal-cut?step=7');
  await page.getByText('first difference').first().waitFor();
  await take(page, `lesson-${scheme}`);
}

async function takeReadme(browser: Browser, baseURL: string): Promise<void> {
  const api = new ApiDriver(baseURL);
  for (const example of ['weather', 'composition', 'timeline']) {
    await api.installExample(example);
  }
  await installWatched(api);
  await openShop(api);
  for (const scheme of schemes) {
    const context = await browser.newContext({ viewport: SIZE, colorScheme: scheme, baseURL });
    await takeAll(new StudioDriver(await context.newPage()), scheme);
    await context.close();
  }
}

/** Waits for twenty seconds of sent traffic, in which the charts show the caches warm up. */
async function fillCharts(page: Page): Promise<void> {
  const sent = page.getByRole('group', { name: 'Sent traffic' });
  await sent.getByText(/^2\d of/u).waitFor({ timeout: 60_000 });
}

async function takeTutorial(browser: Browser, baseURL: string): Promise<void> {
  const page = await browser.newPage({ viewport: TUTORIAL_SIZE, reducedMotion: 'reduce', baseURL });
  await playTutorial(new StudioDriver(page), async (name) => {
    if (name === 'live') await fillCharts(page);
    await take(page, `tutorial-${name}`);
  });
  await page.close();
}

const sets = new Map([
  ['readme', takeReadme],
  ['tutorial', takeTutorial],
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
