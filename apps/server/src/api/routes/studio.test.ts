/**
 * Serving the built studio, and the placeholder page before it is built.
 */
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { makeTestApp } from '../../testkit/test-app.ts';

const HTML = { accept: 'text/html,application/xhtml+xml' };
let folder = '';
let studioFolder = '';

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'studio-'));
  studioFolder = join(folder, 'dist');
  await mkdir(join(studioFolder, 'assets'), { recursive: true });
  await writeFile(join(studioFolder, 'index.html'), '<title>studio</title>');
  for (const page of ['learn', 'join']) await writeFile(join(studioFolder, `${page}.html`), page);
  await writeFile(join(studioFolder, 'assets', 'index-abc.js'), 'export {}');
  for (const ending of ['gz', 'br'])
    await writeFile(join(studioFolder, 'assets', `index-abc.js.${ending}`), ending);
  await writeFile(join(studioFolder, 'learn.html'), '<script src="/assets/a.js"></script>');
  await writeFile(join(studioFolder, '.secret'), 'canary');
  await writeFile(join(folder, 'outside.txt'), 'canary');
});

afterAll(() => rm(folder, { recursive: true }));

test.each(['/', '/dags/weather', '/invocations/i1?lens=graph'])('%s is the page', async (path) => {
  await using server = await makeTestApp({ studioFolder });
  const page = await server.send('GET', path, undefined, HTML);
  expect(page.statusCode).toBe(200);
  expect(page.body).toBe('<title>studio</title>');
  expect(page.headers['cache-control']).toBe('no-cache');
  expect(page.headers['content-security-policy']).toContain("script-src 'self'");
  expect(page.headers['x-content-type-options']).toBe('nosniff');
});

test('HEAD answers as GET does, without the body', async () => {
  await using server = await makeTestApp({ studioFolder });
  const pages = ['/learn', '/learn/ferry', '/join', '/dags/weather', '/s/team/learn', '/docs'];
  const statuses = [];
  for (const url of pages) {
    const got = await server.send('GET', url, undefined, HTML);
    const head = await server.app.inject({ method: 'HEAD', url, headers: HTML });
    expect([head.headers['content-type'], head.body]).toEqual([got.headers['content-type'], '']);
    statuses.push(head.statusCode);
  }
  expect(statuses).toEqual([200, 200, 200, 200, 302, 200]);
});

test('a link checker finds shared pages, and a program with a wrong route gets the problem', async () => {
  await using server = await makeTestApp({ studioFolder });
  const statusOf = async (url: string) =>
    (await server.app.inject({ method: 'HEAD', url, headers: { accept: '*/*' } })).statusCode;
  for (const url of ['/lab', '/d/weather/r/i1', '/s/class/f/add'])
    expect(await statusOf(url)).toBe(200);
  for (const url of ['/dags', '/keys/a', '/s/class/keys']) expect(await statusOf(url)).toBe(404);
});

test('a page finds its files from any depth, also behind a proxy that changes Host', async () => {
  await using server = await makeTestApp({ studioFolder });
  const get = (path: string, headers = {}) =>
    server.send('GET', path, undefined, { ...HTML, ...headers });
  expect((await get('/learn?from=/a/b')).body).toContain('"./assets/a.js"');
  const deep = await get('/learn/id/paper');
  expect(deep.body).toContain('"../../assets/a.js"');
  expect((await get('/learn/id/paper', { 'if-none-match': deep.headers.etag })).statusCode).toBe(
    304,
  );
  expect((await get('/learn/id', { 'x-forwarded-prefix': '/sg' })).body).toContain(
    '"/sg/assets/a.js"',
  );
  expect((await get('/s/class/learn')).headers.location).toBe('../../learn');
  const script = await get('/assets/index-abc.js', { origin: 'http://studio.test:8080' });
  expect([script.statusCode, script.headers['access-control-allow-origin']]).toEqual([
    200,
    undefined,
  ]);
  expect((await get('/assets/index-abc.js', { host: 'evil.test' })).statusCode).toBe(403);
  const refused = await get('/', { host: '<b>' });
  expect(refused.body).toMatch(/^<!doctype html>.*&lt;b&gt;.*ALLOWED_HOSTS/su);
});

test('hashed files are kept for ever; files that are not there are no page', async () => {
  await using server = await makeTestApp({ studioFolder });
  const script = await server.send('GET', '/assets/index-abc.js');
  expect(script.headers['cache-control']).toBe('public, max-age=31536000, immutable');
  expect(script.headers['content-type']).toContain('javascript');
  const missing = await server.send('GET', '/assets/index-old.js');
  expect(missing.statusCode).toBe(404);
  expect(missing.json().type).toBe('not-found');
  const api = await server.send('GET', '/api/v1/nothing', undefined, HTML);
  expect(api.json().type).toBe('not-found');
});

test.each([
  ['gzip, deflate', 'gzip', 'gz'],
  ['gzip, deflate, br, zstd', 'br', 'br'],
  ['gzip;q=0', undefined, 'export {}'],
])('a client that accepts %s gets the encoding %s', async (accepted, encoding, body) => {
  await using server = await makeTestApp({ studioFolder });
  const headers = { 'accept-encoding': accepted };
  const script = await server.send('GET', '/assets/index-abc.js', undefined, headers);
  expect([script.headers['content-encoding'], script.body]).toEqual([encoding, body]);
  expect(script.headers.vary).toMatch(/accept-encoding/iu);
  expect(script.headers['content-type']).toContain('javascript');
  const missing = await server.send('GET', '/assets/old.js', undefined, headers);
  expect([missing.statusCode, missing.headers['content-encoding']]).toEqual([404, undefined]);
});

test.each([
  '/../outside.txt',
  '/%2e%2e/outside.txt',
  '/..%2foutside.txt',
  '/assets/..%5c..%5coutside.txt',
  '/assets/%00outside.txt',
  '/.secret',
])('%s gives nothing away', async (path) => {
  await using server = await makeTestApp({ studioFolder });
  const answer = await server.send('GET', path);
  expect(answer.statusCode).toBeGreaterThanOrEqual(400);
  expect(answer.body).not.toContain('canary');
});

test('before it is built there is a page that says so', async () => {
  await using server = await makeTestApp();
  const page = await server.send('GET', '/', undefined, HTML);
  expect(page.statusCode).toBe(503);
  expect(page.body).toContain('npm start');
  expect((await server.send('GET', '/api/v1/cluster')).statusCode).toBe(200);
});
