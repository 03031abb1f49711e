/**
 * A result is lost between two workers in the Lab, and the cluster recovers once time passes.
 */
import { openLabExample } from '../drivers/play-driver.ts';
import { deflateSync } from 'node:zlib';
import { expect, test } from '../fixtures/studio-fixture.ts';

const experiment = {
  stormglass: 1,
  dag: {
    name: 'order',
    nodes: [
      { id: 'quote', function: 'quote' },
      { id: 'bill', function: 'bill' },
    ],
    edges: [{ from: 'quote', to: 'bill', parameter: 'amounts' }],
  },
  functions: [
    {
      name: 'quote',
      source: `export default (cloud) => Promise.all([cloud.get('price'), cloud.get('tax')])`,
    },
    { name: 'bill', source: `export default (amounts) => 'total ' + (amounts[0] + amounts[1])` },
  ],
  data: [
    { key: 'price', value: 10 },
    { key: 'tax', value: 2 },
  ],
  placement: { bill: 'w2' },
  schedule: 'main.quote@w1 get price,tax\nmain.quote@w1 return',
};

test('a dropped result makes the run start again', async ({ page }) => {
  await page.goto(`/lab#x=${deflateSync(JSON.stringify(experiment)).toString('base64url')}`);
  await page.getByRole('button', { name: 'Start', exact: true }).click();
  await page.getByRole('button', { name: /^Drop: /u }).click();
  for (const line of [
    'wait',
    ...experiment.schedule.split('\n'),
    'trigger main.quote>bill',
    'main.bill@w2 return',
  ]) {
    await page.locator(`li[data-line="${line}"]`).getByRole('button').first().click();
  }
  await expect(page.getByText('Result, after 2 attempts')).toBeVisible();
  await expect(page.getByText('total 12').first()).toBeVisible();

  await test.step('dropped gossip leaves a replica behind until it is sent again', async () => {
    const take = (line: string) =>
      page.locator(`li[data-line^="${line}"]`).getByRole('button').first().click();
    const lanes = page.getByTestId('replica-lane');
    await page.goto('/lab');
    await openLabExample(page, 'Play: Likes');
    for (const line of [
      'start ben',
      'ben.addLike@w2 merge',
      'ben.addLike@w2 return',
      'gossip likes:storm from s2 to s1',
    ])
      await take(line);
    await expect(lanes).toHaveText(['s1 owner 11', 's2 replica 11', 's3 replica 10']);
    await page.getByRole('button', { name: 'Drop: s2 tells s3' }).click();
    for (const line of ['wait', 'gossip likes:storm from s2 to s3']) await take(line);
    await expect(lanes.last()).toHaveText('s3 replica 11');
  });
});
