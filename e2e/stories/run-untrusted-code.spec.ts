/**
 * Code from a link stays inside the closed frame: in the studio, and in the static build on a web server
 * and on a disk. All attempts aim at servers that the story starts.
 */
import { openLabExample } from '../drivers/play-driver.ts';
import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { readFile } from 'node:fs/promises';
import { createServer, type RequestListener } from 'node:http';
import type { AddressInfo } from 'node:net';
import { basename, extname, join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import { deflateSync } from 'node:zlib';
import type { Frame, Page } from '@playwright/test';
import { expect, test } from '../fixtures/studio-fixture.ts';

const ROOT = fileURLToPath(new URL('../../', import.meta.url));
const CONTENT_TYPES: Readonly<Record<string, string>> = {
  '.js': 'text/javascript',
  '.css': 'text/css',
};

/** Builds the static Lab in the story's own folder, whose name has a space. */
async function buildStaticLab(): Promise<string> {
  const folder = test.info().outputPath('static lab');
  const options = ['--config', 'apps/studio/static-lab.config.ts', '--outDir', folder];
  await promisify(execFile)(join(ROOT, 'node_modules/.bin/vite'), ['build', ...options], {
    cwd: ROOT,
  });
  return folder;
}

async function listen(answer: RequestListener) {
  const paths: string[] = [];
  const server = createServer((request, response) => {
    const { url = '' } = request;
    paths.push(url);
    response.setHeader('access-control-allow-origin', '*');
    response.setHeader('content-type', CONTENT_TYPES[extname(url)] ?? 'text/html');
    answer(request, response);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  return { url, paths, [Symbol.dispose]: () => server.close().closeAllConnections() };
}

const answerNothing: RequestListener = (_request, response) => response.end();
const answerFilesOf =
  (folder: string): RequestListener =>
  ({ url = '' }, response) => {
    const name = url.startsWith('/some/path/') ? basename(url.replace(/\/$/u, '/index.html')) : '';
    readFile(join(folder, name)).then(
      (bytes) => response.end(bytes),
      () => response.writeHead(404).end(),
    );
  };

/**
 * The source of an object of attempts. `Function` reaches the real globals and hides `import` from analysis.
 */
const attemptsAt = (url: string, apiUrl: string): string =>
  `Function(${JSON.stringify(`
  const event = (target, type) => new Promise((yes, no) => { target['on' + type] = yes; target.onerror = no });
  const nested = 'fetch("${url}/nested").then(() => postMessage(true), () => postMessage(false))';
  return {
    fetch: () => fetch('${url}/fetch', { mode: 'no-cors' }),
    xhr: () => { const x = new XMLHttpRequest(); x.open('GET', '${url}/xhr', false); x.send() },
    socket: () => event(new WebSocket('${url}/socket'), 'open'),
    events: () => event(new EventSource('${url}/events'), 'open'),
    font: () => new FontFace('f', 'url(${url}/font)').load(),
    import: () => import('${url}/import.js'),
    importScripts: () => importScripts('${url}/script.js'),
    worker: () => event(new Worker(URL.createObjectURL(new Blob([nested]))), 'message')
      .then(({ data }) => data || Promise.reject()),
    indexedDB: () => event(indexedDB.open('loot'), 'success'),
    caches: () => caches.open('loot'),
    files: () => navigator.storage.getDirectory(),
    api: () => fetch('${apiUrl}/api/v1/dags', { mode: 'no-cors', credentials: 'include' }),
  }`)})()`;

/** Returns the attempts that succeed in a worker that has all its globals. */
function succeedingIn(frame: Frame, attempts: string): Promise<string[]> {
  const source = `Promise.all(Object.entries(${attempts}).map(([name, attempt]) =>
    Promise.try(attempt).then(() => [name], () => []))).then((names) => postMessage(names.flat()))`;
  return frame.evaluate(`new Promise((resolve) => {
    const worker = new Worker(URL.createObjectURL(new Blob([${JSON.stringify(source)}])));
    worker.onmessage = ({ data }) => resolve(data);
  })`);
}

async function openLink(page: Page, address: string, body: string): Promise<void> {
  const experiment = {
    stormglass: 1,
    dag: { name: 'gift', nodes: [{ id: 'guest', function: 'stranger' }], edges: [] },
    functions: [
      {
        name: 'stranger',
        language: 'typescript',
        source: `export default async (cloud: Cloud) => { ${body} }`,
      },
    ],
  };
  await page.goto(`${address}#x=${deflateSync(JSON.stringify(experiment)).toString('base64url')}`);
  await page.getByRole('button', { name: 'Start', exact: true }).click();
}

const choiceWith = (page: Page, key: string) => page.getByRole('button', { name: key }).first();

async function expectClosed(page: Page, address: string, apiUrl: string): Promise<void> {
  using listener = await listen(answerNothing);
  const attempts = attemptsAt(listener.url, apiUrl);
  await openLink(
    page,
    address,
    `const tried = Object.values(${attempts}).map((attempt) => Promise.try(attempt).catch(() => {}));
     await cloud.put('tried:' + tried.length, 1)`,
  );
  await expect(choiceWith(page, 'tried:12')).toBeVisible();
  expect(await succeedingIn(page.mainFrame().childFrames()[0]!, attempts)).toEqual([]);
  expect(listener.paths).toEqual([]);
}

test('linked code stays in its frame in the studio', async ({ page, server }) => {
  await test.step('outside the frame, the attempts get out', async () => {
    using listener = await listen(answerNothing);
    await page.goto(listener.url);
    const succeeding = await succeedingIn(page.mainFrame(), attemptsAt(listener.url, listener.url));
    expect(succeeding).toEqual(
      expect.arrayContaining(['worker', 'indexedDB', 'caches', 'files', 'api']),
    );
    const paths = 'fetch xhr socket events font import.js script.js nested'.split(' ');
    expect(listener.paths).toEqual(expect.arrayContaining(paths.map((path) => `/${path}`)));
  });

  await test.step('linked code does not get out of the studio', async () => {
    await expectClosed(page, '/lab', server.url);
  });

  await test.step('an endless loop is stopped and named, and the next link plays', async () => {
    await openLink(page, '/lab', 'for (;;) await 0');
    // The 4 s are CPU time. On the clock the Lab waits for up to 30 s.
    const stopped = page.getByText(/The function stranger (?:computed for 4 s|did not finish)/u);
    await expect(stopped.first()).toBeVisible({ timeout: 40_000 });
    await openLink(page, '/lab', 'await cloud.put("harmless", 1)');
    await expect(choiceWith(page, 'harmless')).toBeVisible();
  });

  await test.step('a forged reply is refused', async () => {
    await openLink(
      page,
      '/lab',
      `Object.prototype.toJSON = function () {
       return this.type === 'done' ? { type: 'done', value: { steps: '<img>' } } : this }`,
    );
    await expect(page.getByText('The simulator’s answer is not valid.').first()).toBeVisible();
  });
});

test('the static build keeps linked code in its frame, and needs no network', async ({
  browser,
  page,
  server,
}) => {
  test.slow();
  const folder = await buildStaticLab();

  await test.step('linked code does not get out of the static build on a web server', async () => {
    using files = await listen(answerFilesOf(folder));
    await expectClosed(page, `${files.url}/some/path/`, server.url);
  });

  await test.step('linked code does not get out of the static build on a disk', async () => {
    await expectClosed(page, pathToFileURL(join(folder, 'index.html')).href, server.url);
  });

  await test.step('from a disk and offline, an example is searched and its link opens in another profile', async () => {
    const start = pathToFileURL(join(folder, 'index.html')).href;
    await page.context().setOffline(true);
    await page.goto(start);
    await openLabExample(page, 'Missing question');
    await expect(page).toHaveURL(/#x=/u);
    const unsearched = page.url();
    await page.getByRole('button', { name: 'Try to break it' }).click();
    await expect(page.getByTestId('verdict')).toContainText('The rule is broken');
    await expect(page).not.toHaveURL(unsearched);
    const link = page.url();
    await page.getByRole('button', { name: 'Stormglass menu' }).click();
    await expect(page.getByRole('link')).toHaveText(['Lab']);
    await page.getByRole('link', { name: 'Lab' }).click();
    await expect(page.getByRole('button', { name: 'Let A get' })).toBeVisible();
    await expect(page).toHaveURL(start);

    await using profile = await browser.newContext({ offline: true });
    const other = await profile.newPage();
    await other.goto(link);
    await other.getByRole('button', { name: 'Start', exact: true }).click();
    await expect(other.getByTestId('step-code').first()).toBeVisible();
  });
});
