// Warnings in the log of a run that succeeds, and that does not enter To do.
import { expect, test } from 'vitest';
import { startShop } from '../../testkit/test-shop.ts';

async function start() {
  const shop = await startShop();
  const warningsOf = async (id: string): Promise<string[]> => {
    expect(await shop.find(id)).toMatchObject({ status: 'succeeded' });
    expect(await shop.find(id)).not.toHaveProperty('needsPerson');
    const { events } = await shop.send('GET', `invocations/${id}/trace`);
    return events.filter(({ level }) => level === 'warn').map(({ text }) => text);
  };
  return { ...shop, warningsOf };
}

test('a full default page of cloud.list warns unless the run continues it', async () => {
  const { define, put, accept, warningsOf } = await start();
  await define(
    'fill',
    "async (cloud) => { for (let n = 0; n < 150; n++) await cloud.put('k:' + n, n) }",
  );
  await accept('functions/fill');
  const UNREAD = [expect.stringContaining('cloud.list("k:") returned a full page of 100 names')];
  const FIRST = "const page = await cloud.list('k:');";
  const run = async (code: string, consistency = 'lww') => {
    await define('list', `async (cloud) => { ${code} }`);
    return warningsOf(await accept('functions/list', {}, { consistency }));
  };
  expect(await run(FIRST)).toEqual(UNREAD);
  expect(await run(FIRST, 'serializable')).toEqual(UNREAD);
  expect(await run(`${FIRST} await cloud.list('k:1')`)).toEqual(UNREAD);
  expect(await run(`${FIRST} await cloud.list('k:', { after: page.at(-1) })`)).toEqual([]);
  expect(await run("await cloud.list('k:', { limit: 100 })")).toEqual([]);
  expect(await run("await cloud.list('k:1')")).toEqual([]);

  await define('list', "(cloud) => cloud.list('k:')");
  await define('more', "(page, cloud) => cloud.list('k:', { after: page.at(-1) })");
  await define('count', '(page) => page.length');
  for (const [next, expected] of [
    ['more', []],
    ['count', UNREAD],
  ] as const) {
    await put('dags/pages', {
      nodes: [
        { id: 'list', function: 'list' },
        { id: 'next', function: next },
      ],
      edges: [{ from: 'list', to: 'next', parameter: 'page' }],
    });
    expect(await warningsOf(await accept('dags/pages'))).toEqual(expected);
  }

  const deleteAll = `for (let page; (page = await cloud.list('k:')).length > 0;)
    for (const key of page) await cloud.delete(key)`;
  expect(await run(deleteAll)).toEqual([]);
});

test('a resume that is dropped as a duplicate says if its value differs', async () => {
  const { define, put, accept, warningsOf } = await start();
  await define('open', '(room) => room');
  await define('tell', "(to, value, cloud) => cloud.resume(to, 'said', value)");
  await put('dags/room', {
    nodes: [
      { id: 'open', function: 'open' },
      { id: 'said', wait: {} },
    ],
    edges: [{ from: 'open', to: 'said' }],
    runName: 'open.room',
  });
  const id = await accept('dags/room', { open: { room: 'r1' } });
  const tell = async (to: unknown, value: unknown) =>
    warningsOf(await accept('functions/tell', { to, value }));
  expect(await tell(id, { a: 1, b: 2 })).toEqual([]);
  for (const to of [id, { dag: 'room', name: 'r1' }]) {
    expect(await tell(to, { b: 2, a: 1 })).toEqual([expect.not.stringContaining('differs')]);
    expect(await tell(to, 'second')).toEqual([
      expect.stringContaining(`its value differs from the one that resumed the run ${id}`),
    ]);
  }
});
