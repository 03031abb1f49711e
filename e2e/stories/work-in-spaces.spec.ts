/**
 * A teacher shares a DAG with the class. Students read it, take a copy, and work together.
 */
import type { Page } from '@playwright/test';
import type { Method } from '@stormglass/client';
import { expectAccessible } from '../drivers/accessibility.ts';
import { Barrier } from '../../tools/bench/harness/barrier.ts';
import { RawHttp } from '../drivers/raw-http.ts';
import { test as inRoom } from '../fixtures/room-fixture.ts';
import { expect } from '../fixtures/studio-fixture.ts';
import { switchTo } from '../drivers/switch-to.ts';

interface Owner {
  readonly url: string;
  readonly token: string;
}

const test = inRoom.extend<{ readonly refused: string[] }>({
  viewport: { width: 1920, height: 1200 },
  baseURL: async ({ room }, use) => {
    await use(room.url);
  },
  refused: async ({ page }, use) => {
    const refused: string[] = [];
    page.on('response', (response) => {
      if (response.status() >= 400) refused.push(`${response.status()} ${response.url()}`);
    });
    await use(refused);
  },
});

const asBearer = ({ token }: Owner) => ({ authorization: `Bearer ${token}` });

async function asOwner(room: Owner, method: Method, path: string, body: object) {
  const response = await new RawHttp(room.url).send<{ code: string; invocation: string }>(
    method,
    `/api/v1/${path}`,
    body,
    asBearer(room),
  );
  expect(response.status).toBeLessThan(300);
  return response.body;
}

/** Saves the DAG `trip` with a key, and runs it once. */
async function prepare(room: Owner, space: string): Promise<void> {
  const send = (method: Method, path: string, body: object) =>
    asOwner(room, method, `spaces/${space}/${path}`, body);
  await send('PUT', 'keys/price', { value: 12 });
  await send('PUT', 'functions/quote', {
    source: "export default async (cloud, seats) => seats * (await cloud.get('price'));",
  });
  await send('PUT', 'functions/bill', { source: 'export default (sum) => sum + 1;' });
  const nodes = ['quote', 'bill'].map((id) => ({ id, function: id }));
  await send('PUT', 'dags/trip', { nodes });
  await send('PUT', 'dags/trip', {
    nodes,
    edges: [{ from: 'quote', to: 'bill', parameter: 'sum' }],
  });
  const run = await send('POST', 'dags/trip/invocations', { arguments: { quote: { seats: 3 } } });
  const get = (path: string) => new RawHttp(room.url).send('GET', path, undefined, asBearer(room));
  await new Barrier(get, space).settled([run.invocation]);
}

/** Returns a function that makes the browser this person's again. */
async function signIn(page: Page, secret: string, name: string): Promise<() => Promise<void>> {
  await page.goto('about:blank');
  await page.context().clearCookies();
  expect((await page.request.post('/api/v1/sign-in', { data: { secret, name } })).status()).toBe(
    201,
  );
  const cookies = await page.context().cookies();
  return async () => {
    await page.goto('about:blank');
    await page.context().addCookies(cookies);
  };
}

async function takeCopyWithData(page: Page, inspect?: () => Promise<void>): Promise<void> {
  await page.getByRole('button', { name: 'Take a copy' }).press('Enter');
  await page.getByLabel('with its data (1 key, 7 B)').press('Space');
  await inspect?.();
  await page.getByRole('dialog').getByRole('button', { name: 'Take a copy' }).press('Enter');
}

test('a copy goes to the class, to a student, and is shared', async ({
  page,
  room,
  studio,
  refused,
}) => {
  await prepare(room, 'main');
  const { code } = await asOwner(room, 'POST', 'invitations', { role: 'edit' });
  const becomeTern = await signIn(page, code, 'Tern');
  await signIn(page, room.token, 'Eva');
  await studio.openDag('trip');
  await takeCopyWithData(page);
  await expect(page).toHaveURL('/s/class/d/trip');
  await studio.run();
  await studio.expectResult(37);
  await expect(page).toHaveURL(/\/s\/class\/d\/trip\?run=/u);
  await studio.deleteNode('bill');

  await signIn(page, code, 'Wren');
  await page.goto('/s/class/d/trip');
  await studio.expectNodes('quote', 'bill');
  await expectAccessible(page, 'read-only');
  await takeCopyWithData(page, () => expectAccessible(page, 'copy'));
  await expect(page).toHaveURL('/d/trip');
  // The draft of the same name in the class space stays there.
  await studio.expectNodes('quote', 'bill');
  await studio.run();
  await studio.expectResult(37);
  await page.getByRole('button', { name: 'Space: Your space' }).press('Enter');
  await expect(page.getByRole('dialog')).toContainText('2 of 50');
  await expectAccessible(page, 'switcher');
  await page.getByRole('button', { name: 'Work together' }).press('Enter');
  await page.getByLabel('Tern').press('Space');
  await expectAccessible(page, 'together');
  await page
    .getByRole('dialog', { name: 'Work together' })
    .getByRole('button', { name: 'Save' })
    .press('Enter');
  await expect(page.getByText('2 people work here')).toBeVisible();
  await switchTo(page, '/cluster');
  await expect(page.getByTestId('worker-w1')).toBeVisible();
  await expect(page.getByRole('button', { name: /Kill worker/u })).toHaveCount(0);

  await becomeTern();
  await page.goto('/');
  await expect(page.getByTestId('run-shop')).toBeVisible();
  await page.getByRole('button', { name: 'Space: Your space' }).click();
  await page.getByRole('link', { name: /Wren/u }).click();
  await page.getByTestId('dag-trip').click();
  await studio.renameDag('tour');
  await expect(page).toHaveURL(/\/s\/[^/]+\/d\/tour$/u);
  expect(refused).toEqual([]);
});

test('a follower reads the class space, and a student is told what cannot be copied or stored', async ({
  room,
  page,
  refused,
  studio,
}) => {
  await test.step('a DAG without keys offers no data to copy', async () => {
    await asOwner(room, 'POST', 'spaces/class/examples/composition/install', {});
    await signIn(page, (await asOwner(room, 'POST', 'invitations', { role: 'edit' })).code, 'Kim');
    await page.goto('/s/class/d/composition');
    await page.getByRole('button', { name: 'Take a copy' }).click();
    await expect(page.getByRole('dialog')).toContainText('There are no keys to copy.');
    await expect(page.getByLabel('with its data')).toBeHidden();
  });

  await test.step('a follower reads the class space, and is offered no change', async () => {
    refused.length = 0;
    await prepare(room, 'class');
    await signIn(
      page,
      (await asOwner(room, 'POST', 'invitations', { role: 'follow' })).code,
      'Gull',
    );
    const changes = page.getByRole('button', {
      name: /^(?:Run|Save$|Publish|Start|Delete|Edit|New|Restore|Pin|Kill|Take a copy)\b/u,
    });
    async function open(link: string | RegExp, text: string | RegExp) {
      await page.getByRole('link', { name: link, exact: true }).first().click();
      await expect(page.getByText(text).first()).toBeVisible();
      await expect(page).toHaveURL(/\/s\/class\//u);
      await expect(changes).toHaveCount(0);
    }
    await page.goto('/s/class');
    await open('Keys', '1 key');
    await open('price', 'Runs that read it');
    await open('Functions', 'in 1 DAG');
    await open('bill', 'Used by');
    await page.getByRole('button', { name: 'Stormglass menu' }).click();
    await open('DAGs', 'This space is read-only.');
    await open(/^trip/u, 'Read-only.');
    await studio.selectNode('bill');
    await studio.panel.getByRole('button', { name: 'Code' }).click();
    await asOwner(room, 'PUT', 'spaces/class/functions/bill', {
      source: 'export default (sum) => sum + 2;',
    });
    await expect(page.getByLabel('Source of bill')).toContainText('sum + 2');
    await open('Changes', '1 run');
    await open('1 run', '37');
    await open('Step', 'Copy link');
    await open('View', 'Read-only.');
    await open('Open the run', 'Step through');
    await open('Open in the Lab', 'Two levels');
    expect(refused).toEqual([]);
    await page.goto('/s/main/d/trip');
    await expect(
      page.getByRole('heading', { name: 'This space is not open to you' }),
    ).toBeVisible();
    await page.goto('/s/class/learn');
    await expect(page).toHaveURL('/learn');
  });

  await test.step('the studio says why data is not copied, and why a run did not fit', async () => {
    await signIn(page, room.token, 'Eva');
    await signIn(page, (await asOwner(room, 'POST', 'invitations', { role: 'edit' })).code, 'Sam');
    await page.request.put('/api/v1/keys/price', { data: { value: 13 } });
    await page.goto('/s/class/d/trip');
    await page.getByRole('button', { name: 'Take a copy' }).click();
    await expect(page.getByRole('dialog')).toContainText('that space already has its 1 key');
    await expect(page.getByLabel('with its data')).toBeHidden();

    const source = `export default (cloud, from = 900) =>
    Promise.all(Array.from({ length: 100 }, (_, index) => cloud.put('k' + (from + index), 0)));`;
    await page.request.put('/api/v1/functions/fill', { data: { source } });
    await page.request.put('/api/v1/dags/fill', {
      data: { nodes: [{ id: 'fill', function: 'fill' }] },
    });
    for (let from = 0; from < 900; from += 100)
      await page.request.post('/api/v1/functions/fill/invocations', {
        data: { arguments: { from }, trace: 'off' },
      });
    await studio.openDag('fill');
    await studio.run();
    await page.getByRole('link', { name: 'Open the run' }).click();
    await expect(page.getByTestId('problem')).toContainText(
      "1,000 keys. Delete some. If you need them all, ask Eva.This run's writes did not fit",
    );
    await page.getByRole('link', { name: 'Open the keys' }).click();
    await expect(page).toHaveURL('/keys');
    await page.getByRole('button', { name: 'Space: Your space' }).click();
    await expect(page.getByRole('dialog')).toContainText('901 of 1,000');
  });
});
