/** A DAG with long names can be read on every screen, on a desktop, a small laptop and a phone. */
import type { Page } from '@playwright/test';
import type { ApiDriver } from '../drivers/api-driver.ts';
import { levelCells } from '../drivers/play-driver.ts';
import { expectLegible, illegibleTexts } from '../drivers/legibility.ts';
import { switchToRun } from '../drivers/run-page-driver.ts';
import { switchTo } from '../drivers/switch-to.ts';
import { coldTest } from '../fixtures/cold-fixture.ts';
import { expect, test } from '../fixtures/studio-fixture.ts';

const SIZES = [
  { width: 1440, height: 900 },
  { width: 1024, height: 700 },
  { width: 360, height: 740 },
];
const DAG = 'book-a-return-flight-for-a-group';
const KEY = 'seats:reykjavik-to-copenhagen:2031-07-14';
const [CHECK, OUTBOUND, RETURN, CONFIRM] = [
  'checkSeats',
  'reserveSeatOnOutboundFlight',
  'reserveSeatOnReturnFlight',
  'sendConfirmationToPassenger',
];

const BOOKING = {
  consistency: 'lww' as const,
  nodes: [
    { id: CHECK, function: 'countRemainingSeats' },
    { id: RETURN, function: 'reserveOneSeatIfAvailable' },
    { id: OUTBOUND, function: 'reserveOneSeatIfAvailable' },
    { id: CONFIRM, function: 'composeConfirmationMessage' },
  ],
  edges: [
    { from: CHECK, to: RETURN, parameter: 'remainingSeatsAtDeparture' },
    { from: CHECK, to: OUTBOUND, parameter: 'remainingSeatsAtDeparture' },
    { from: RETURN, to: CONFIRM, parameter: 'returnReservation' },
    { from: OUTBOUND, to: CONFIRM, parameter: 'outboundReservation' },
  ],
};

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });

/** Checks the screen at each size, and leaves it at the first. */
async function inspect(page: Page, where: string): Promise<void> {
  for (const size of SIZES.toReversed()) {
    await page.setViewportSize(size);
    await expectLegible(page, where);
  }
}

/** Two branches that read and write one key, between a fork and a join. Returns the second of two runs. */
async function bookTwice(api: ApiDriver): Promise<string> {
  await api.putKey(KEY, 180);
  await api.putFunction('countRemainingSeats', `export default (cloud) => cloud.get('${KEY}')`);
  await api.putFunction(
    'reserveOneSeatIfAvailable',
    `export default async (remainingSeatsAtDeparture, cloud) => {
      await cloud.put('${KEY}', (await cloud.get('${KEY}')) - 1);
      return { seat: remainingSeatsAtDeparture, passenger: 'Wilhelmina Featherstonehaugh' };
    }`,
  );
  await api.putFunction(
    'composeConfirmationMessage',
    `export default async (outboundReservation, returnReservation, cloud) => cloud.siblings('${KEY}')`,
  );
  await api.putDag(DAG, BOOKING);
  await api.invokeDag(DAG, {}, { consistency: 'causal' });
  return (await api.invokeDag(DAG, {}, { consistency: 'causal' })).invocation;
}

test.use({ viewport: SIZES[0] });

coldTest('long names can be read from Edit to the Lab', async ({ page, studio, api }) => {
  const run = await bookTwice(api);
  await studio.open();
  await expect(page.getByTestId(`dag-${DAG}`)).toBeVisible();
  await inspect(page, 'the start page');

  await studio.openDag(DAG);
  await studio.run();
  await studio.expectSucceeded(CONFIRM);
  const [upper, lower] = [await studio.placeOf(OUTBOUND), await studio.placeOf(RETURN)];
  expect(upper.y, 'the edges of the join do not cross').toBeLessThan(lower.y);
  await inspect(page, 'Edit');
  await studio.explain(CONFIRM, KEY);
  await inspect(page, 'Why');

  await switchToRun(page, DAG, run);
  await inspect(page, "a run's page");
  await switchTo(page, `/d/${DAG}/live?seconds=300`);
  await expect(page.getByTestId(`stored-${KEY}`)).toBeVisible();
  await inspect(page, 'Live');

  await page.goto(`/d/${DAG}/r/${run}?t=0`);
  await expect(page.getByTestId(`step-node-${CONFIRM}`)).toBeVisible();
  await inspect(page, 'Step at its start');
  await page.getByTestId(`step-node-${CONFIRM}`).click();
  await page.keyboard.press('Shift+W');
  await inspect(page, 'Step at a write');
  await page.keyboard.press('End');
  await page.keyboard.press('Shift+R');
  await inspect(page, 'Step at the last read');
  await page.setViewportSize({ width: 1280, height: 720 });
  await page.keyboard.press('Shift+P');
  await expect(page.getByTestId('step-code').locator('[aria-current]')).toContainText(
    'cloud.siblings',
  );
  await expect(page.getByTestId('step-tracks')).toBeInViewport({ ratio: 0.99 });
  await expectLegible(page, 'Step on a projector');

  await page.goto(`/keys/${encodeURIComponent(KEY)}`);
  await expect(page.getByRole('main')).toContainText(OUTBOUND);
  await inspect(page, 'the key');

  await page.goto(`/lab?dag=${DAG}`);
  await expect(page.getByTestId('step-code').first()).toBeVisible();
  await inspect(page, 'the Lab at its start');
  await page.keyboard.press('End');
  await expect(levelCells(page).last()).not.toHaveText('Serializable');
  await inspect(page, 'the Lab at its end');
  await button(page, 'Two levels').click();
  await expect(page.getByTestId('picture')).toHaveCount(2);
  await inspect(page, 'two levels');
  await button(page, 'Two levels').click();
  await button(page, 'Try to break it').click();
  await expect(button(page, 'The search found this order.')).toBeVisible({ timeout: 60_000 });
  await inspect(page, 'a find');

  const { nodes, edges } = BOOKING;
  await api.putDag(DAG, { nodes: nodes.slice(0, 3), edges: edges.slice(0, 2) });
  await page.goto(`/d/${DAG}/versions`);
  await expect(page.getByTestId(`change-${CONFIRM}`)).toContainText('removed');
  await inspect(page, 'Versions');
});

test('the start of the Lab and a lesson can be read', async ({ page }) => {
  await page.goto('/lab');
  for (const name of ['A get', 'B get', 'A put', 'B put', 'A commit', 'B commit'])
    await button(page, `Let ${name}`).click();
  await expect(page.getByTestId('step-sentence')).toContainText('An update is lost.');
  await inspect(page, 'the start of the Lab');

  await page.goto('/learn/an-answer-without-a-question?step=3');
  const asked = page.getByTestId('picture').getByText('?', { exact: true });
  await expect(asked).toHaveCount(2);
  await inspect(page, 'a question');
  await page.setViewportSize(SIZES[2]!);
  const answer = page.getByRole('radio').first();
  // The narrow layout replaces the rows.
  await expect(async () => {
    expect((await asked.last().boundingBox())!.y, 'the story comes first').toBeLessThan(
      (await answer.boundingBox())!.y,
    );
  }).toPass();
  await page.goto('/learn/an-answer-without-a-question?step=6');
  await expect(page.getByRole('row').last()).toBeVisible();
  await inspect(page, 'a story at two levels');
});

test('the check finds each kind of fault, and lets readable text pass', async ({ page }) => {
  const long = 'reserveSeatOnOutboundFlight';
  const box = (width: number, style: string, title = '') =>
    `<p style="width: ${width}ch; white-space: nowrap; ${style}" title="${title}">${long}</p>`;
  const ellipsis = 'overflow: hidden; text-overflow: ellipsis';
  for (const [html, fault] of [
    [box(20, 'overflow: hidden'), 'cut off'],
    [box(40, 'overflow: hidden; height: 6px'), 'cut off'],
    [`<svg width="60" height="30"><text y="20">${long}</text></svg>`, 'cut off'],
    [box(20, ellipsis), 'shortened without a title'],
    [box(7, ellipsis, long), 'shortened to a stub'],
    ['<p title="checkSeats">checkSe…</p>', 'shortened to a stub'],
    [box(40, 'position: fixed; left: -30px'), 'off the screen'],
    [box(40, '') + box(40, 'margin-top: -2.2em'), 'overprinted'],
    [box(20, ellipsis, long), undefined],
    [box(20, 'overflow: auto'), undefined],
    [box(40, 'margin-top: 200vh'), undefined],
  ] as const) {
    await page.setContent(`<!doctype html><body style="font: 16px monospace">${html}`);
    const kinds = (await illegibleTexts(page)).map((text) => text.split(':')[0]);
    expect(kinds, html).toEqual(fault === undefined ? [] : [fault]);
  }
});
