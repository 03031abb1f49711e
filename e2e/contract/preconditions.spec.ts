/**
 * `ETag`, `If-Match` and `If-None-Match`: when two clients replace the same version, one gets a conflict.
 */
import { keyPath } from '../drivers/raw-http.ts';
import { expect, test } from '../fixtures/shared-server-fixture.ts';
import { bodies, IF_NEW, ifMatch } from './conditional-requests.ts';

test.beforeEach(({ api }) => api.putFunction('tagged', 'export default () => 1'));

for (const [collection, bodyOf] of Object.entries(bodies)) {
  test(`${collection}: one of twenty concurrent writes wins, and the others get that version`, async ({
    api,
    unique,
  }) => {
    const path = `/api/v1/${collection}/${unique('raced')}`;
    const race = async (headers: Record<string, string>) => {
      const answers = await Promise.all(
        Array.from({ length: 20 }, (_, n) => api.http.send('PUT', path, bodyOf(n), headers)),
      );
      const now = await api.http.get(path);
      const winner = answers.findIndex(({ status }) => status < 300);
      expect(now.body).toMatchObject(bodyOf(winner));
      expect(ifMatch(answers[winner]!)).toEqual(ifMatch(now));
      for (const { status, headers: responseHeaders, body } of answers.toSpliced(winner, 1)) {
        expect([status, body.type, body['current']]).toEqual([412, 'version-conflict', now.body]);
        expect(responseHeaders.get('content-type')).toContain('application/problem+json');
      }
      return now;
    };
    await race(ifMatch(await race(IF_NEW)));
  });

  test(`${collection}: an old tag matches neither a changed nor a recreated resource`, async ({
    api,
    unique,
  }) => {
    const path = `/api/v1/${collection}/${unique('anew')}`;
    const first = await api.http.send('PUT', path, bodyOf(1));
    const second = await api.http.send(
      'PUT',
      path,
      (await api.http.get(path)).body,
      ifMatch(first),
    );
    expect(second.status).toBe(200);
    expect((await api.http.send('DELETE', path, undefined, ifMatch(first))).status).toBe(412);
    expect((await api.http.send('DELETE', path, undefined, ifMatch(second))).status).toBeLessThan(
      300,
    );
    expect((await api.http.send('PUT', path, bodyOf(2), { 'if-match': '*' })).body).toMatchObject({
      status: 412,
      current: null,
    });
    const tag = ifMatch(await api.http.send('PUT', path, bodyOf(1), IF_NEW))['if-match'];
    expect((await api.http.send('PUT', path, bodyOf(2), ifMatch(first))).status).toBe(412);
    expect((await api.http.send('PUT', path, bodyOf(2), { 'if-match': `W/${tag}` })).status).toBe(
      412,
    );
    expect(
      (await api.http.send('PUT', path, bodyOf(2), { 'if-match': `"other", ${tag}` })).status,
    ).toBe(200);
  });
}

test('what a function writes changes the tag, and a wide value is accepted as it came', async ({
  api,
  unique,
}) => {
  const key = unique('written');
  const before = await api.http.putKey(key, 1);
  await api.putFunction(key, 'export default (key, cloud) => cloud.put(key, Array(20000).fill(0))');
  await api.invokeFunction(key, { key }, { consistency: 'causal' });
  const refused = await api.http.send('PUT', keyPath(key), { value: 2 }, ifMatch(before));
  expect(refused.status).toBe(412);
  expect(
    (await api.http.send('PUT', keyPath(key), refused.body['current'], ifMatch(refused))).status,
  ).toBe(200);
});

test('a save follows a rename that its author has not seen', async ({ api, unique }) => {
  const [path, name] = [`/api/v1/functions/${unique('old')}`, unique('new')];
  const read = await api.http.send('PUT', path, bodies.functions(1));
  expect((await api.http.send('PATCH', path, { name }, { 'if-match': '"other"' })).status).toBe(
    412,
  );
  await api.http.send('PATCH', path, { name });
  expect((await api.http.send('PUT', path, bodies.functions(2), ifMatch(read))).body).toMatchObject(
    {
      name,
    },
  );
  expect((await api.invokeFunction(name)).result).toBe(2);
});

test('replacing a function names the DAGs that break', async ({ api, unique }) => {
  const [name, dag] = [unique('changing'), unique('user')];
  const breaks = async (parameters: string, query = '?dryRun=true') =>
    (
      await api.http.send('PUT', `/api/v1/functions/${name}${query}`, {
        source: `export default (${parameters}) => 1`,
      })
    ).body['breaks'];
  expect(await breaks('x', '')).toBeUndefined();
  await api.putDag(dag, {
    nodes: [
      { id: 'a', function: 'tagged' },
      { id: 'b', function: name },
    ],
    edges: [{ from: 'a', to: 'b', parameter: 'x' }],
  });
  expect(await breaks('cloud, x, more = 1')).toBeUndefined();
  expect(await breaks('x, needed')).toEqual([dag]);
  expect(await breaks('y')).toEqual([dag]);
  expect((await api.http.invokeDag(dag)).status).toBe(200);
  expect(await breaks('y', '')).toEqual([dag]);
  expect((await api.http.invokeDag(dag)).status).toBe(400);
  expect(await breaks('x', '')).toBeUndefined();
});
