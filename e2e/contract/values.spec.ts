/**
 * Values arrive unchanged in every supported encoding, or the request is refused with a reason.
 */
import type { KeyDetail } from '@stormglass/client';
import type { ApiDriver } from '../drivers/api-driver.ts';
import { keyPath } from '../drivers/raw-http.ts';
import { expect, test } from '../fixtures/shared-server-fixture.ts';

const as = (type: string, body: string | Buffer) => ({
  headers: { 'content-type': type },
  body: new Uint8Array(Buffer.from(body)),
});

test('an integer that would lose digits is refused, as a value and as an argument', async ({
  api,
  unique,
}) => {
  const name = unique('digits');
  await api.putFunction(name, 'export default (x) => x');
  const answers = [
    await api.http.request(
      'PUT',
      keyPath(name),
      as('application/json', '{"value":{"id":7615917337495251231}}'),
    ),
    await api.http.request(
      'POST',
      `/api/v1/functions/${name}/invocations`,
      as('application/json', '{"arguments":{"x":-9007199254740993}}'),
    ),
  ];
  for (const { body } of answers)
    expect(body).toMatchObject({ status: 400, detail: expect.stringContaining('send it as text') });
});

test('slashes at the end, and other URL syntax, are part of a key', async ({ api, unique }) => {
  const name = unique('users');
  const paths = ['', '/', '//', '//a', ';a', '%252F', '%3F/', '+/', '/history/'].map(
    (end) => name + end,
  );
  for (const path of [...paths, `/${name}`, '/']) {
    expect(
      (await api.http.send<KeyDetail>('PUT', `/api/v1/keys/${path}?_a=/`, { value: path })).body
        .key,
    ).toBe(decodeURIComponent(path));
  }
  for (const path of paths.toReversed()) {
    expect((await api.http.get<KeyDetail>(`/api/v1/keys/${path}`)).body.value).toBe(path);
    await api.http.send('DELETE', `/api/v1/keys/${path}`);
    expect((await api.http.get(keyPath(decodeURIComponent(path)))).status).toBe(404);
  }
});

test('a reference to a key without a value names it, unless there is a default', async ({
  api,
  unique,
}) => {
  const name = unique('absent');
  await api.putFunction(name, 'export default (x, y = 5) => [x, y]');
  const path = `/api/v1/functions/${name}/invocations`;
  expect((await api.http.send('POST', path, { references: { x: name } })).body).toMatchObject({
    status: 400,
    type: 'missing-argument',
    key: name,
    parameter: 'x',
  });
  expect((await api.invokeFunction(name, { x: 1, y: { $ref: name } })).result).toEqual([1, 5]);
  await api.putKey(name, null);
  expect((await api.invokeFunction(name, { x: { $ref: name } })).result).toEqual([null, 5]);
});

test('a message to a function that has finished fails without Retry-After', async ({
  api,
  unique,
}) => {
  const name = unique('late');
  await api.putFunction(
    name,
    'export default (cloud, to = null) => to ? cloud.send(to, 1) : cloud.id',
  );
  const { headers, body } = await api.http.invokeFunction(name, {
    to: (await api.invokeFunction(name)).result,
  });
  expect(body).toMatchObject({ status: 422, type: 'receiver-gone' });
  expect(headers.has('retry-after')).toBe(false);
});

test('the order of fields means nothing in a set, that of items does', async ({ api, unique }) => {
  const name = unique('seats');
  await api.putFunction(
    name,
    `export default async (x, cloud) => { await cloud.merge('${name}', cloud.lattice.set([x])); return cloud.get('${name}') }`,
  );
  const add = async (x: unknown) => (await api.invokeFunction(name, { x })).result;
  await add({ name: 'Kim', seat: { row: 1, of: [1, 2, 3, 4] } });
  expect(await add({ seat: { of: [1, 2, 3, 4], row: 1 }, name: 'Kim' })).toHaveLength(1);
  await add({ name: 'Kim', seat: { row: 1, of: [1, 3, 2, 4] } });
  expect((await api.key(name)).value).toHaveLength(2);
});

test('a body is read with a byte order mark and as UTF-16; other forms are named', async ({
  api,
  unique,
}) => {
  const key = unique('saved');
  const put = async (body: string | Buffer) =>
    (await api.http.request('PUT', keyPath(key), as('application/json', body))).body;
  for (const encoding of ['utf8', 'utf16le'] as const) {
    await put(Buffer.from(`\uFEFF{"value":"Köln ${encoding}"}\r\n`, encoding));
    expect((await api.key(key)).value).toBe(`Köln ${encoding}`);
  }
  expect((await put(Buffer.from('{"value":"Köln"}', 'latin1'))).detail).toContain(
    'not UTF-8: line 1, column 12',
  );
  for (const empty of ['', '\uFEFF\r\n'])
    expect((await put(empty)).detail).toContain('value is missing: the body is empty');
});

test('a source file is taken as it is, and only for a function', async ({ api, unique }) => {
  const name = unique('file');
  const files = [
    as('text/javascript; charset=utf-8', '\uFEFFexport default (x) =>\r\n x + "ö"'),
    as('text/typescript', 'export default (x: string) => x + "ö"'),
  ];
  for (const file of files) {
    expect((await api.http.request('PUT', `/api/v1/functions/${name}`, file)).status).toBeLessThan(
      300,
    );
    expect((await api.invokeFunction(name, { x: 'a' })).result).toBe('aö');
    expect((await api.http.request('PUT', keyPath(name), file)).status).toBe(415);
  }
});

const operands = {
  counter: [5, 1],
  set: [['old'], ['new']],
  map: [{ old: 1 }, { new: 1 }],
  max: [5, 1],
};

/** Merges into `key` and into `others` further counters, then waits until the key `gate` exists. */
const gatedMerge = `export default async (
  kind, key, operand, cloud, gate = key, others = 0, flushes = false,
) => {
  if (flushes) { await cloud.merge(key + '/flushed', cloud.lattice.counter(1)); await cloud.flush(); }
  await cloud.merge(key, cloud.lattice[kind](operand));
  for (let n = 0; n < others; n += 1) await cloud.merge(key + '/' + n, cloud.lattice.counter(1));
  while ((await cloud.get(gate)) === undefined) await cloud.sleep(10);
}`;

async function deleteDuringMerge(
  api: ApiDriver,
  key: string,
  kind: keyof typeof operands,
  options: object,
) {
  const [old, operand] = operands[kind];
  const gate = `${key}/gate`;
  await api.putFunction(key, gatedMerge, { timeoutMs: 60_000 });
  await api.invokeFunction(key, { kind, key, operand: old });
  const id = await api.startFunction(
    key,
    { kind, key, operand, gate, ...options },
    { consistency: 'single-key-causal', timeoutMs: 60_000 },
  );
  await api.event(id, { key: gate });
  await api.http.send('DELETE', keyPath(key));
  await api.putKey(gate, true);
  return api.awaitInvocation(id);
}

for (const kind of ['counter', 'set', 'map', 'max'] as const) {
  test(`a delete leaves the merge into a ${kind} that commits after it`, async ({
    api,
    unique,
  }) => {
    for (const others of [0, 8]) {
      const key = unique('overtaken');
      expect((await deleteDuringMerge(api, key, kind, { others })).status).toBe('succeeded');
      expect((await api.key(key)).value).toEqual(operands[kind][1]);
      for (let n = 0; n < others; n += 1) expect((await api.key(`${key}/${n}`)).value).toBe(1);
    }
  });
}

test('after a flush a concurrent delete fails the run, without a retry', async ({
  api,
  unique,
}) => {
  const key = unique('flushed');
  expect((await deleteDuringMerge(api, key, 'counter', { flushes: true })).error).toMatchObject({
    type: 'key-deleted',
    key,
  });
  expect((await api.key(`${key}/flushed`)).value).toBe(1);
});

test('reading and deleting a counter loses no concurrent merge', async ({ api, unique }) => {
  const [key, take, gate] = [unique('taken'), unique('take'), unique('gate')];
  const source = `export default async (key, gate, cloud) => {
    const taken = await cloud.get(key);
    await cloud.delete(key);
    while ((await cloud.get(gate)) === undefined) await cloud.sleep(10);
    return taken;
  }`;
  await api.putFunction(take, source, { timeoutMs: 60_000 });
  await api.putFunction(key, gatedMerge);
  await api.invokeFunction(key, { kind: 'counter', key, operand: 5 });
  const id = await api.startFunction(
    take,
    { key, gate },
    { consistency: 'single-key-causal', timeoutMs: 60_000 },
  );
  await api.event(id, { key: gate });
  await api.invokeFunction(key, { kind: 'counter', key, operand: 1 });
  await api.putKey(gate, true);
  expect((await api.awaitInvocation(id)).result).toBe(6);
});
