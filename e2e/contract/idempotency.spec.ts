/**
 * A request with an `Idempotency-Key` takes effect once, however often it is sent.
 */
import type { InvocationResult, Problem } from '@stormglass/client';
import { keyPath } from '../drivers/raw-http.ts';
import { expect, test } from '../fixtures/shared-server-fixture.ts';
import { ADD, FAIL, idempotent, READ } from './idempotent-requests.ts';

test('the same request is run once and answered the same', async ({ api, unique }) => {
  const [add, dag, count] = [unique('add'), unique('dag'), unique('count')];
  await api.putFunction(add, ADD);
  const first = await idempotent(api, add, { key: count, n: 2 }, unique('key'));
  expect(first.status).toBe(200);
  expect(first.headers.get('idempotent-replayed')).toBeNull();
  const key = unique('key');
  const second = await idempotent(api, add, { key: count, n: 3 }, key);
  const again = await idempotent(api, add, { n: 3, key: count }, `"${key}"`);
  expect(again.headers.get('idempotent-replayed')).toBe('true');
  expect(again.body).toEqual(second.body);
  expect(again.body.invocation).not.toBe(first.body.invocation);
  expect((await api.key(count)).value).toBe(5);

  await api.putDag(dag, {
    nodes: [
      { id: 'b', function: add },
      { id: 'a', function: add },
    ],
    edges: [],
  });
  const body = { arguments: { a: { key: count, n: 1 }, b: { key: count, n: 1 } } };
  const path = `/api/v1/dags/${dag}/invocations`;
  const headers = { 'idempotency-key': unique('key') };
  const ran = await api.http.send<InvocationResult>('POST', path, body, headers);
  expect(Object.keys(ran.body.results ?? {}).toSorted()).toEqual(['a', 'b']);
  // The response is replayed even after the DAG is deleted.
  await api.http.send('DELETE', `/api/v1/dags/${dag}`);
  expect((await api.http.send('POST', path, body, headers)).body).toEqual(ran.body);
  expect((await api.key(count)).value).toBe(7);
});

/**
 * In a cluster a duplicate may run on another machine, and the first commit counts. So a run that the key
 * `first` does not name waits for the commit of the one that it names.
 */
const ADD_IN_ORDER = `export default async (key, n, first, cloud) => {
  while ((await cloud.get(first)) !== cloud.invocation.id && !(await cloud.get(key)))
    await cloud.recv({ timeoutMs: 20 })
  await cloud.recv({ timeoutMs: 500 })
  await cloud.merge(key, cloud.lattice.counter(n))
}`;

test('a request that comes while the first one runs joins it', async ({ api, unique }) => {
  const [add, count, key] = [unique('add'), unique('count'), unique('key')];
  await api.putFunction(add, ADD_IN_ORDER);
  const args = { key: count, n: 1, first: unique('first') };
  const started = await idempotent(api, add, args, key, { prefer: 'respond-async' });
  expect(started.status).toBe(202);
  await api.putKey(args.first, started.body.invocation);
  const joined = await Promise.all([
    idempotent(api, add, args, key),
    idempotent(api, add, args, key),
    idempotent(api, add, args, key, { prefer: 'respond-async' }),
  ]);
  expect(joined.map(({ status }) => status)).toEqual([200, 200, 202]);
  expect(new Set(joined.map(({ body }) => body.invocation))).toEqual(
    new Set([started.body.invocation]),
  );
  expect((await api.key(count)).value).toBe(1);
  const other = await idempotent<Problem>(api, add, { ...args, n: 2 }, key);
  expect(other.status).toBe(422);
});

test('a key belongs to one request', async ({ api, unique }) => {
  const [add, read, count, key] = [unique('add'), unique('read'), unique('count'), unique('key')];
  await api.putFunction(add, ADD);
  await api.putFunction(read, READ);
  await idempotent(api, add, { key: count, n: 1 }, key);
  const other = await idempotent<Problem>(api, add, { key: count, n: 2 }, key);
  expect(other.status).toBe(422);
  expect(other.headers.get('content-type')).toContain('application/problem+json');
  expect(other.body).toMatchObject({ type: 'idempotency-key-reused', differs: ['arguments'] });
  const elsewhere = await idempotent<Problem>(api, read, { key: count }, key);
  expect(elsewhere.body).toMatchObject({ status: 422, differs: ['arguments', 'path'] });
  expect((await api.key(count)).value).toBe(1);
});

test('an invalid key is refused, and nothing runs', async ({ api, unique }) => {
  const [add, count] = [unique('add'), unique('count')];
  await api.putFunction(add, ADD);
  for (const key of ['', '""', 'two words', 'k'.repeat(256), 'ké', '"open']) {
    const answer = await idempotent<Problem>(api, add, { key: count, n: 1 }, key);
    expect({ key, status: answer.status }).toEqual({ key, status: 400 });
    expect(answer.body.type).toBe('invalid-idempotency-key');
  }
  expect((await api.http.get(`/api/v1/keys/${count}`)).status).toBe(404);
  expect((await idempotent(api, add, { key: count, n: 1 }, `"${'k'.repeat(255)}"`)).status).toBe(
    200,
  );
});

test('a failed invocation is replayed, a refused request is not', async ({ api, unique }) => {
  const [fail, late, count, key] = [unique('fail'), unique('late'), unique('count'), unique('key')];
  await api.putFunction(fail, FAIL, { consistency: 'lww' });
  const first = await idempotent<Problem>(api, fail, { key: count }, key);
  expect(first.body).toMatchObject({ status: 422, type: 'function-failed' });
  const again = await idempotent<Problem>(api, fail, { key: count }, key);
  expect(again.body).toEqual(first.body);
  expect((await api.key(count)).value).toBe(1);

  const other = unique('key');
  expect((await idempotent(api, late, { key: count, n: 1 }, other)).status).toBe(404);
  await api.putFunction(late, ADD);
  expect((await idempotent(api, late, { n: 1 }, other)).status).toBe(400);
  expect((await idempotent(api, late, { key: count, n: 1 }, other)).status).toBe(200);
});

test('a write that is refused may be sent again with the same key', async ({ api, unique }) => {
  const [add, count, name] = [unique('add'), unique('count'), unique('name')];
  await api.putFunction(add, ADD);
  await api.invokeFunction(add, { key: count, n: 1 });
  const put = () => api.http.send('PUT', keyPath(count), { value: 1 }, { 'idempotency-key': name });
  expect((await put()).body.type).toBe('lattice-mismatch');
  await api.http.send('DELETE', keyPath(count));
  expect((await put()).status).toBe((await api.http.putKey(count, 1)).status);
});
