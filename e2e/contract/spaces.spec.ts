// Spaces on a real cluster: nothing of one is reachable from another.
import * as sdk from '@stormglass/client';
import { ApiDriver } from '../drivers/api-driver.ts';
import { expect, test } from '../fixtures/shared-server-fixture.ts';
import { publishedOperations } from '../drivers/published-api.ts';
import { RawStream } from '../drivers/raw-stream.ts';
import { fill, newSpace } from './space-requests.ts';

/** The import gives it an artifact. The host is not listed, so its run has a refusal as its response. */
const ASKING_SWAP = `import swap from './swap';
export default (cloud, key, value) => fetch('http://127.0.0.1:1').catch(() => swap(cloud, key, value));`;
/** The mark of the runtime's qualified names, which users must never see. */
const QUALIFIER = '\uFDD0';

const withPlaceholders = (path: string) =>
  path
    .replace(/\/key(?:\/history|-replicas)?$/u, '$&?name={key}')
    .replace(/\/reach$/u, '$&?key={key}')
    .replace(/\/comparison$/u, '$&?with={id}')
    // A DAG's first publish has the id of its first version.
    .replace('/publishes/{id}', '/publishes/{version}');

/** Calls each published operation of a space that addresses something that exists, with these names. */
async function walk(url: string, space: string, name: string, id: string, methods: RegExp) {
  const values: Record<string, string> = { space, name, id, key: name, version: '1', request: '1' };
  const answers: { route: string; status: number; text: string }[] = [];
  // Workers belong to no space, so every space may ask each of them.
  const { workers } = await new ApiDriver(url).cluster();
  const operations = (await publishedOperations(url)).flatMap(({ method, path }) =>
    path.includes('/workers/{id}')
      ? workers.map((worker) => ({ method, path: path.replace('{id}', worker.id) }))
      : [{ method, path: withPlaceholders(path) }],
  );
  for (const { method, path } of operations) {
    if (!path.includes('{space}/') || !methods.test(method)) continue;
    const patch = path.includes('{id}') ? { pinned: true } : { name: 'renamed' };
    const posts = {
      lookups: { keys: [{ key: name }] },
      '{id}/resume': { node: 'wait' },
      '{name}/resume': { name, node: 'wait' },
    };
    const post = Object.entries(posts).find(([end]) => path.endsWith(end))?.[1] ?? {};
    const body = { PATCH: patch, POST: post }[method];
    const response = await fetch(
      url + path.replaceAll(/\{(\w+)\}/gu, (_all, part) => values[part] ?? ''),
      {
        method,
        ...(body && {
          headers: { 'content-type': 'application/json' },
          body: JSON.stringify(body),
        }),
      },
    );
    const text = await response.text();
    // Other tests make the shared pool grow, and such a worker may be starting or have left.
    if (/\/workers\/(?!w[12]\/)/u.test(path) && text.includes('worker-not-found')) continue;
    answers.push({ route: `${method} ${path}`, status: response.status, text });
  }
  return answers;
}

for (const home of ['main', 'ann']) {
  test(`no route and no frame of another space shows anything of ${home}`, async ({
    server,
    unique,
  }) => {
    const { url } = server;
    const [name, other] = [unique('hidden'), unique('other')];
    const owner = home === 'main' ? new ApiDriver(url, home) : await newSpace(url, home);
    const outsider = await newSpace(url, other);
    using stream = await RawStream.open(url);
    stream.subscribe({ space: other, since: 0 });
    const { invocation } = await fill(owner, name, 'classified', ASKING_SWAP);
    await sdk.unwrap(sdk.putIndex(owner.client, name, { prefix: name, fields: ['$value'] }));

    const foreign = await walk(url, other, name, invocation, /GET|POST|PATCH|DELETE/u);
    expect(foreign.length).toBeGreaterThan(25);
    const leak = new RegExp(`classified|${name}|${invocation}`, 'u');
    for (const { route, status, text } of foreign) {
      // Deleting a key that does not exist succeeds.
      if (/^DELETE.*\{key\}/u.test(route)) continue;
      if (/\{(?:name|id|key)\}/u.test(route)) expect(status, route).toBe(404);
      else expect(text, route).not.toMatch(leak);
    }
    for (const { route, status, text } of await walk(url, home, name, invocation, /GET/u)) {
      // A blob belongs to a Python function, and these spaces have none.
      if (!route.includes('{sha256}')) expect(status, route).toBe(200);
      expect(text, route).not.toContain(QUALIFIER);
    }
    expect((await owner.key(name)).value).toBe('classified');

    const own = await fill(outsider, 'mine', 'plain');
    await stream.untilEvent('the end', ({ kind }) => kind === 'invocation.finished');
    stream.subscribe({ space: other, image: true });
    await stream.until('an image', ({ frames }) => frames.some(({ type }) => type === 'image'));
    expect(JSON.stringify(stream.frames)).not.toMatch(leak);
    expect(JSON.stringify(stream.frames)).not.toContain(QUALIFIER);
    expect(stream.events).toContainEqual(
      expect.objectContaining({ kind: 'cache.read', key: 'mine' }),
    );
    expect(stream.events.map(({ seq }) => seq)).toEqual(stream.events.map((_event, at) => at + 1));
    expect(await owner.http.get(`/api/v1/invocations/${own.invocation}`)).toMatchObject({
      status: 404,
    });
  });
}

test('a call that computes is seen and cancelled only in its own space', async ({
  server,
  api,
}) => {
  const [busy, idle] = [await newSpace(server.url, 'busy'), await newSpace(server.url, 'idle')];
  await busy.putFunction('spin', 'export default () => { for (;;); }');
  // The first status waits for the search for Python, which could outlast the call.
  await api.cluster();
  const id = await busy.startFunction('spin');
  await expect
    .poll(async () => JSON.stringify(await busy.cluster()), { intervals: [50] })
    .toContain(id);
  for (const outside of [idle, api]) {
    expect(JSON.stringify(await outside.cluster())).not.toContain(id);
    await sdk.cancelInvocation(outside.client, id);
  }
  expect(await busy.awaitInvocation(id)).toMatchObject({ error: { type: 'timeout' } });
});

test("the client's stream follows a space, even after it was emptied", async ({ server }) => {
  const api = new ApiDriver(server.url, 'class');
  const stream = new sdk.LiveStream({ url: server.url, space: 'class' });
  let seen = '';
  stream.subscribe((frame) => (seen += JSON.stringify(frame)));
  stream.open();
  try {
    for (const value of ['first', 'second']) {
      const { invocation } = await fill(api, 'shown', value);
      await expect.poll(() => seen).toContain(invocation);
      await sdk.unwrap(sdk.deleteSpace(api.client, 'class'));
    }
  } finally {
    stream.close();
  }
});

test('a space pins 20 runs', async ({ server }) => {
  const api = await newSpace(server.url, 'pins');
  await api.putFunction('one', 'export default () => 1');
  const pinNew = async () =>
    sdk.pinInvocation(api.client, (await api.invokeFunction('one')).invocation, true);
  for (let count = 0; count < 20; count += 1) await sdk.unwrap(pinNew());
  expect(await pinNew()).toMatchObject({ problem: { type: 'space-full', limit: 'pins' } });
});
