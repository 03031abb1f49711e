/** The studio, a class and the client behind nginx: as the manual sets it up, and as people often do. */
import * as sdk from '@stormglass/client';
import { findNginx } from '../../tools/test/browsers.mjs';
import { sectionOf } from '../drivers/manual-page.ts';
import { startNginx } from '../drivers/nginx-process.ts';
import { freePort } from '../drivers/server-process.ts';
import { coldTest as test, expect } from '../fixtures/cold-fixture.ts';

const TOKEN = 'correct-horse-battery';
const KEYS = ['page:https://a.test/x', '..', 'a/../b', '100%2F', '/', 'a+b &c/history'];
const nginx = findNginx();

test.use({
  serverEnv: { STORMGLASS_TOKEN: TOKEN, ALLOWED_HOSTS: 'classroom.test', WORKERS: '1' },
  ignoreHTTPSErrors: true,
});
test.skip(nginx === undefined, 'nginx is not installed.');

/** The manual's server block, with both of its locations. */
function configOfManual(port: number): string {
  const [atRoot, belowPath] = sectionOf('operating/access', 'nginx').blocks.map(({ code }) => code);
  return atRoot!
    .replace('listen 443', `listen 127.0.0.1:${port}`)
    .replaceAll('/etc/ssl/stormglass/', '')
    .replace('location / {', () => `${belowPath}\nlocation / {`);
}

test('behind nginx everything works, or the page says what to set', async ({
  page,
  studio,
  browser,
  ownServer,
}) => {
  const [tlsPort, port] = [await freePort(), await freePort()];
  const upstream = 'http://127.0.0.1:4600';
  const habits = `server { listen 127.0.0.1:${port};
    location /alone/ { proxy_pass ${upstream}/; }
    location /no-port/ { proxy_pass ${upstream}/; proxy_set_header Host $host; }
    location /no-sockets/ { proxy_pass ${upstream}/; proxy_set_header Host $http_host; }
    location /no-slash/ { proxy_pass ${upstream}; }
    location /below/ {
      proxy_pass ${upstream}/; proxy_http_version 1.1; proxy_set_header Host $http_host;
      proxy_set_header Upgrade $http_upgrade; proxy_set_header Connection upgrade;
      proxy_set_header Authorization "Bearer of-the-single-sign-on";
    }
  }`;
  const servers = (configOfManual(tlsPort) + habits).replaceAll(upstream, ownServer.url);
  await using proxy = new AsyncDisposableStack();
  proxy.use(await startNginx(nginx!, servers));
  const plain = `http://classroom.test:${port}`;
  const secure = `https://classroom.test:${tlsPort}`;
  const signIn = async (address: string) => {
    await page.goto(address);
    await page.getByLabel('Token').fill(TOKEN);
    await page.keyboard.press('Enter');
  };
  const client = sdk.createClient({ url: `http://127.0.0.1:${port}/alone/`, token: TOKEN });

  await test.step('the client names any key, and names the proxy in its errors', async () => {
    for (const key of KEYS) {
      await sdk.unwrap(sdk.putKey(client, key, key));
      expect(await sdk.unwrap(sdk.getKey(client, key))).toMatchObject({ key, value: key });
      expect(await sdk.unwrap(sdk.getKeyHistory(client, key))).toMatchObject({ key });
    }
    await sdk.putKey(client, 'kept', 1);
    expect(await sdk.deleteFunction(client, '../keys/kept')).toMatchObject({ ok: false });
    const { keys } = await sdk.unwrap(sdk.listKeys(client));
    expect(keys.map(({ key }) => key)).toEqual([...KEYS, 'kept'].toSorted());
    await expect(sdk.unwrap(sdk.putKey(client, 'big', 'x'.repeat(1_100_000)))).rejects.toThrow(
      /proxy .* refused the size .* client_max_body_size/u,
    );
    await sdk.installExample(client, 'composition');
  });

  await test.step('the page says what is missing', async () => {
    for (const path of ['alone', 'no-port']) {
      await page.goto(`${plain}/${path}/`);
      await expect(page.getByRole('main')).toContainText('proxy_set_header Host $http_host;');
    }
    await page.goto(`${plain}/no-slash/`);
    await expect(page.getByText('both addresses end with a slash')).toBeVisible();
    await signIn(`${plain}/no-sockets/`);
    await expect(page.getByRole('alert')).toContainText('proxy_set_header Upgrade $http_upgrade;');
  });

  await test.step('below a path that no header names, and with single sign-on', async () => {
    const base = `${plain}/below`;
    const strays: string[] = [];
    await page.goto('about:blank');
    page.on('request', (request) => {
      if (request.url().startsWith(plain) && !request.url().startsWith(`${base}/`))
        strays.push(request.url());
    });
    await signIn(`${base}/d/composition`);
    await studio.expectConnection('live');
    const run = await studio.run();
    await studio.reload();
    await expect(page).toHaveURL(`${base}/d/composition?run=${run}`);
    await studio.expectResult(25);
    await studio.fromRunMenu('Copy as a request');
    await expect(page.getByText(/^curl /u)).toContainText(`${base}/api/v1/dags/composition/`);
    await expect(page.getByRole('dialog')).toContainText('X-Forwarded-Prefix: /below');
    await page.goto(`${base}/lab?run=${run}`);
    await expect(page.getByTestId('replay-report')).toContainText('replayed as recorded');
    await page.goto(`${base}/keys/${encodeURIComponent(KEYS[0]!)}`);
    await expect(page.getByRole('region', { name: 'Value now' })).toContainText(KEYS[0]!);
    await page.goto(`${base}/`);
    await page.getByTestId('dag-composition').click();
    await expect(page.getByTestId('canvas')).toBeVisible();
    const sheets = await page.evaluate(() =>
      [...document.styleSheets].flatMap(({ href }) => href ?? []),
    );
    expect(sheets, 'no style sheet is loaded twice').toEqual([...new Set(sheets)]);
    await page.getByRole('button', { name: 'Stormglass menu' }).click();
    await page.getByRole('link', { name: 'Lessons' }).click();
    await page.getByRole('link', { name: /A causal cut/u }).click();
    await page.reload();
    await page.keyboard.press('ArrowRight');
    await expect(page.getByRole('table', { name: 'Events' })).toContainText('audience');
    expect(strays).toEqual([]);
    const cookies = await page.context().cookies();
    expect(cookies.map(({ path }) => path).toSorted()).toEqual(['/below', '/no-sockets']);
  });

  await test.step('with the configuration of the manual', async () => {
    const base = `${secure}/stormglass`;
    const headers = { host: 'classroom.test', authorization: `Bearer ${TOKEN}` };
    const call = (method: string, path: string, data: object) =>
      page.request.fetch(`https://127.0.0.1:${tlsPort}/stormglass/api/v1${path}`, {
        method,
        data,
        headers: { ...headers, prefer: 'respond-async' },
      });
    await expect(await call('PUT', '/keys/big', { value: 'x'.repeat(1_100_000) })).toBeOK();
    const accepted = await call('POST', '/functions/square/invocations', { arguments: { x: 2 } });
    expect(accepted.headers()['location']).toMatch(/^\/stormglass\/api\/v1\/invocations\//u);

    await signIn(`${base}/`);
    await studio.expectConnection('live');
    await page.getByRole('link', { name: 'Lessons' }).click();
    await page.getByRole('button', { name: 'Invite' }).first().click();
    const dialog = page.getByRole('dialog');
    await expect(dialog).toContainText(`classroom.test:${tlsPort}/stormglass/join`);
    const code = await dialog.getByText(/^[A-Z]{4}-\d{4}$/u).innerText();
    await using phones = await browser.newContext();
    const phone = await phones.newPage();
    await phone.goto(`${base}/join#${code}`);
    await phone.getByRole('button', { name: 'Join' }).click();
    await expect(phone).toHaveURL(`${base}/learn`);
    await call('PUT', '/lead', { lesson: { id: 'a-causal-cut', step: 2 } });
    await expect(phone).toHaveURL(`${base}/learn/a-causal-cut?step=2`);
    expect(await phones.cookies()).toMatchObject([{ path: '/stormglass', secure: true }]);

    await page.goto(`${secure}/`);
    await page.getByLabel('Code or token').fill(TOKEN);
    await page.keyboard.press('Enter');
    await studio.expectConnection('live');
  });
});
