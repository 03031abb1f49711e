/**
 * A second person comes in over plain HTTP, and a page of another origin uses the API.
 */
import { once } from 'node:events';
import { createServer } from 'node:http';
import { connect, createServer as createTcpServer, type AddressInfo } from 'node:net';
import { pipeline } from 'node:stream';
import type { Page } from '@playwright/test';
import { expectAccessible } from '../drivers/accessibility.ts';
import { servePageWithClient } from '../drivers/client-in-page.ts';
import { coldTest, expect } from '../fixtures/cold-fixture.ts';
import { expectWithinBudget } from '../fixtures/byte-budgets.ts';

const TOKEN = 'correct-horse-battery';
const BEARER = { authorization: `Bearer ${TOKEN}` };

const test = coldTest.extend<{ readonly otherPort: number }>({
  // oxlint-disable-next-line no-empty-pattern -- Playwright reads this pattern
  otherPort: async ({}, use) => {
    const site = createServer(servePageWithClient);
    await once(site.listen(0, '127.0.0.1'), 'listening');
    await use((site.address() as AddressInfo).port);
    site.close().closeAllConnections();
  },
  serverEnv: async ({ otherPort }, use) => {
    await use({
      STORMGLASS_TOKEN: TOKEN,
      ALLOWED_HOSTS: 'classroom.test',
      ALLOWED_ORIGINS: `http://127.0.0.1:${otherPort}/`,
    });
  },
  baseURL: async ({ ownServer }, use) => {
    await use(`http://classroom.test:${ownServer.port}`);
  },
});

async function signIn(page: Page, secret = TOKEN): Promise<void> {
  await expect(page.getByRole('heading', { name: 'Who is there?' })).toBeVisible();
  await expect(page.getByLabel('Token')).toBeFocused();
  await page.getByLabel('Token').fill(secret);
  await page.keyboard.press('Enter');
}

test('a link leads through sign-in to its page, within the budget for bytes @bytes', async ({
  api,
  ownServer,
  page,
  studio,
}) => {
  await test.step('a DAG page of a server in use is within its budget', async () => {
    await api.http.send('POST', '/api/v1/examples/weather/install', {}, BEARER);
    const body = { arguments: { load: { city: 'seattle' } } };
    for (let runs = 0; runs < 100; runs += 1)
      await api.http.send('POST', '/api/v1/dags/weather/invocations', body, BEARER);
    let bytes = 0;
    const meter = createTcpServer((browser) => {
      const server = connect(ownServer.port, '127.0.0.1').on(
        'data',
        (chunk) => (bytes += chunk.length),
      );
      pipeline(browser, server, browser, () => server.destroy());
    });
    await once(meter.listen(0, '127.0.0.1').unref(), 'listening');
    const loading = new Set<unknown>();
    page.on('request', (request) => loading.add(request));
    page.on('requestfinished', (request) => loading.delete(request));
    page.on('requestfailed', (request) => loading.delete(request));
    const prefetched = page.waitForResponse(/CommandPalette.*\.js/u, { timeout: 0 });
    await page.goto(`http://classroom.test:${(meter.address() as AddressInfo).port}/d/weather`);
    await signIn(page);
    await studio.expectSucceeded('rank');
    await prefetched;
    await expect.poll(() => loading.size).toBe(0);
    meter.close();
    expectWithinBudget('DAG page', bytes);
  });

  await test.step('a deep link leads through sign-in to its target', async () => {
    await page.goto('about:blank');
    await page.context().clearCookies();
    await api.http.send('POST', '/api/v1/examples/composition/install', {}, BEARER);
    await page.goto('/d/composition');
    expect(await page.evaluate(() => isSecureContext)).toBe(false);
    await signIn(page, 'wrong');
    await expect(page.getByLabel('Token')).toHaveAccessibleDescription(
      'That is not the token of this server.',
    );
    await expect(page.getByLabel('Token')).toHaveValue('wrong');
    await expectAccessible(page, 'sign-in');
    await signIn(page);
    await studio.expectConnection('live');
    await studio.expectArgument('increment', 'x', '4');
    await studio.run();
    await studio.expectResult(25);

    await studio.onRunPage(() => page.getByRole('button', { name: 'Copy the result' }).click());
    await studio.withArgument('increment', 'x', async (argument) => {
      await argument.fill('');
      await studio.press('ControlOrMeta+v');
      await expect(argument).toHaveValue('25');
    });

    await page.getByRole('button', { name: 'Sign out' }).click();
    await expect(page.getByLabel('Token')).toBeVisible();
    await page.reload();
    await Promise.all(
      Array.from({ length: 200 }, () => api.http.send('POST', '/api/v1/sign-in', { secret: '' })),
    );
    await signIn(page);
    const refusal = page.getByText(/Too many wrong codes just now. Try again in \d+ seconds/u);
    await expect(refusal).not.toHaveText(await refusal.innerText());
  });
});

test('other origins are kept out, and a sign-in that ends loses no work', async ({
  api,
  baseURL,
  otherPort,
  page,
  studio,
}) => {
  await test.step('exactly the origins named can use the API from a page', async () => {
    const put = (headers: Record<string, string>) =>
      page.evaluate(
        async ([url, extraHeaders]) => {
          const init = {
            method: 'PUT',
            headers: { ...extraHeaders, 'content-type': 'application/json' },
            body: '{"value":1}',
          };
          const answer = await fetch(`${url}/api/v1/keys/k`, init);
          return { status: answer.status, ...Object.fromEntries(answer.headers) };
        },
        [api.url, headers] as const,
      );
    await page.goto(`http://localhost:${otherPort}`);
    await expect(put(BEARER)).rejects.toThrow('Failed to fetch');
    await page.goto(`http://127.0.0.1:${otherPort}`);
    expect(await put({})).toMatchObject({ status: 401, 'www-authenticate': 'Bearer' });
    expect(await put({ ...BEARER, 'if-none-match': '*' })).toMatchObject({
      etag: expect.any(String),
    });
    expect(await put({ ...BEARER, 'if-match': '"other"' })).toMatchObject({ status: 412 });

    const useClient = (url: string, credentials: { token?: string; secret?: string }) =>
      page.evaluate(
        async ([options, secret]) => {
          const sdk = await import('@stormglass/client');
          const client = sdk.createClient(options);
          if (secret !== undefined) await sdk.unwrap(sdk.signIn(client, { secret }));
          const { role } = await sdk.unwrap(sdk.getPerson(client));
          const stream = new sdk.LiveStream(options);
          stream.open();
          const first = await new Promise((resolve) => {
            stream.subscribe(({ type }) => resolve(type));
            stream.connection.subscribe(({ reason }) => reason && resolve(reason));
          });
          stream.close();
          return [role, first];
        },
        [{ url, token: credentials.token }, credentials.secret] as const,
      );
    // Another site has the token, and another port of the same site the cookie.
    expect(await useClient(baseURL!, { token: TOKEN })).toEqual(['owner', 'hello']);
    expect(await useClient(api.url, { secret: TOKEN })).toEqual(['owner', 'hello']);
  });

  await test.step('a sign-in that ends in the middle of work loses none of it', async () => {
    await page.goto('/');
    await signIn(page);
    await studio.openExample('composition');
    await studio.deleteNode('increment');
    await studio.openFunction('square');
    await studio.typeSource('export default (x) => x ** 3');
    await page.getByTestId('new-function').click();
    await page.getByTestId('new-function-name').fill('halfway');
    await page.evaluate(() => fetch('/api/v1/me', { method: 'DELETE' }));
    await signIn(page);
    await expect(page.getByTestId('new-function')).toBeVisible();
    await studio.press('Escape');
    await studio.expectNodes('square');
    await studio.setArgument('square', 'x', '3');
    await studio.run();
    await studio.expectResult(27);
  });
});
