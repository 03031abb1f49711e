/**
 * Requests whose work grows with what is stored leave the thread to others in between.
 */
import { dagList, invocationProgram, keyStates } from '@stormglass/contract';
import { expect, test, vi } from 'vitest';
import { makeTestApp, type TestApp } from '../../testkit/test-app.ts';
import { makeTestClass } from '../../testkit/test-class.ts';

const names = Array.from({ length: 30 }, (_, index) => `n${index + 10}`);

/** Sends a request under a clock by which every step is slow, and counts the turns of the event loop. */
async function sendSlowly(
  { send }: Pick<TestApp, 'send'>,
  ...request: Parameters<TestApp['send']>
) {
  // A turn of the queue that an earlier request has set would come before the counter, and go uncounted.
  await new Promise(setImmediate);
  let nowMs = performance.now();
  // Longer than the longest slice.
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => (nowMs += 300));
  let turns = 0;
  const count = (): void => {
    turns += 1;
    next = setImmediate(count);
  };
  let next = setImmediate(count);
  try {
    const body: unknown = (await send(...request)).json();
    return { body, turns };
  } finally {
    clearImmediate(next);
    clock.mockRestore();
  }
}

test('a lookup of keys in memory yields between them', async () => {
  await using server = await makeTestApp();
  for (const key of names) await server.send('PUT', `/api/v1/keys/${key}`, { value: 1 });
  const keys = names.map((key) => ({ key }));
  const { body, turns } = await sendSlowly(server, 'POST', '/api/v1/key-lookups', { keys });
  expect(keyStates.parse(body).states.map(({ key }) => key)).toEqual(names);
  expect(turns).toBeGreaterThanOrEqual(names.length);
});

test('a lookup refuses a set that is too large without sorting it', async () => {
  await using server = await makeTestApp();
  const source = `export default (cloud) => cloud.merge('s', cloud.lattice.set(
    Array.from({ length: 77 }, (_, id) => 'x'.repeat(120_000) + id)))`;
  await server.send('PUT', '/api/v1/functions/fill', { source });
  await server.send('POST', '/api/v1/functions/fill/invocations', {});
  expect((await server.send('GET', '/api/v1/keys/s')).json().value).toHaveLength(77);
  using sort = vi.spyOn(Array.prototype, 'toSorted');
  const answer = await server.send('POST', '/api/v1/key-lookups', { keys: [{ key: 's' }] });
  expect(answer.json()).toMatchObject({ type: 'value-too-large', key: 's' });
  const sortedItems = sort.mock.contexts.flat();
  expect(sortedItems.some((item) => typeof item === 'string' && item.length > 120_000)).toBe(false);
});

test('a large set is sorted in pieces, whoever writes or reads it', async () => {
  await using server = await makeTestApp();
  const size = 25_000;
  const source = `export default async (cloud) => {
    await cloud.merge('s', cloud.lattice.set(Array.from({ length: ${size} }, (_, id) => 'u' + id)));
    return (await cloud.get('s')).length;
  }`;
  await server.send('PUT', '/api/v1/functions/fill', { source });
  const sorted = Array.from({ length: size }, (_, id) => `u${id}`).toSorted();
  using sort = vi.spyOn(Array.prototype, 'toSorted');
  const filled = await server.send('POST', '/api/v1/functions/fill/invocations', {});
  expect(filled.json().result).toBe(size);
  expect((await server.send('GET', '/api/v1/keys/s')).json().value).toEqual(sorted);
  const lookup = await server.send('POST', '/api/v1/key-lookups', { keys: [{ key: 's' }] });
  expect(lookup.json().states[0].value).toEqual(sorted);
  expect(
    sort.mock.contexts.filter((list) => Array.isArray(list) && list.length === size).length,
  ).toBe(0);
});

test("the class's export yields between solutions", async () => {
  await using room = await makeTestClass();
  const work = { solution: 'level causal', verdict: 'broken', ways: 3 };
  for (const name of names) {
    const { send } = await room.join('follow', name);
    await send('PUT', '/lessons/a-cache-hit/mine', work);
  }
  const { body, turns } = await sendSlowly(room.owner, 'GET', '/class/export');
  expect(body).toMatchObject({
    solutions: names.map((name) => ({ lesson: 'a-cache-hit', name, ...work })),
  });
  expect(turns).toBeGreaterThanOrEqual(names.length);
});

test('the list of DAGs yields between them', async () => {
  await using server = await makeTestApp();
  expect((await server.send('GET', '/api/v1/dags')).json()).toEqual({ dags: [] });
  await server.send('PUT', '/api/v1/functions/f', { source: 'export default () => 1' });
  const nodes = [{ id: 'a', function: 'f' }];
  for (const name of names) await server.send('PUT', `/api/v1/dags/${name}`, { nodes });
  const { body, turns } = await sendSlowly(server, 'GET', '/api/v1/dags');
  expect(dagList.parse(body).dags.map(({ name }) => name)).toEqual(names);
  expect(turns).toBeGreaterThanOrEqual(2 * names.length);
});

test("an invocation's program yields between its functions", async () => {
  await using server = await makeTestApp();
  const source = 'export default () => 1';
  for (const name of names) await server.send('PUT', `/api/v1/functions/${name}`, { source });
  const nodes = names.map((name) => ({ id: name, function: name }));
  await server.send('PUT', '/api/v1/dags/wide', { nodes });
  const { invocation } = (await server.send('POST', '/api/v1/dags/wide/invocations', {})).json();
  const { body, turns } = await sendSlowly(
    server,
    'GET',
    `/api/v1/invocations/${invocation}/program`,
  );
  expect(invocationProgram.parse(body)).toMatchObject({
    dag: { name: 'wide', nodes },
    functions: names.map((name) => ({ name, source })),
  });
  expect(turns).toBeGreaterThanOrEqual(2 * names.length);
});
