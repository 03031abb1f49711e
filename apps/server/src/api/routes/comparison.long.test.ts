// Comparing two real runs. The rules of the comparison are tested beside `compareRuns`.
import { expect, test } from 'vitest';
import { discountOf, openTicketShop, startServerWithPast } from '../../testkit/test-past.ts';

test('two orders first differ at the read that matters, which names its writers', async () => {
  const server = await startServerWithPast();
  const { ok, run, define } = server;
  await openTicketShop(server);
  await define({ setDiscount: "(percent, cloud) => cloud.put('discount:EARLY', percent)" });
  const writerA = await run('functions/setDiscount', { percent: 10 });
  const a = await run('functions/hold', { seat: 'B297', code: 'EARLY' });
  const writerB = await run('functions/setDiscount', { percent: 40 });
  const b = await run('functions/hold', { seat: 'B116', code: 'EARLY' });
  const { rows, first } = await ok('GET', `/invocations/${a}/comparison?with=${b}`);
  expect(rows[first]).toMatchObject({
    node: 'hold/price[0]/discount',
    kind: 'read',
    state: 'differs',
    a: { name: 'discount:EARLY', preview: '10', writer: writerA },
    b: { name: 'discount:EARLY', preview: '40', writer: writerB },
  });
  expect(rows.filter(({ state }) => state === 'differs')).toHaveLength(1);
  expect(rows.at(-1)).toMatchObject({
    node: 'hold',
    kind: 'result',
    state: 'follows',
    cause: first,
    fields: [{ path: 'total', a: 5355, b: 3570 }],
  });
  expect(rows.find(({ a: side }) => side?.name === 'seat:B297')).toMatchObject({
    state: 'incidental',
    b: { name: 'seat:B116' },
  });
});

test('a change of an invoked function is the first difference', async () => {
  const server = await startServerWithPast();
  await openTicketShop(server);
  const a = await server.run('functions/hold', { seat: 'A1', code: 'CLUB' });
  await server.define({
    applyDiscount: discountOf("Math.min(20, await cloud.get('discount:' + code))"),
  });
  const b = await server.run('functions/hold', { seat: 'A2', code: 'CLUB' });
  const { rows, first } = await server.ok('GET', `/invocations/${a}/comparison?with=${b}`);
  expect(rows[first]).toMatchObject({
    kind: 'code',
    a: { name: 'applyDiscount', version: 1 },
    b: { version: 2 },
  });
});

test('long values are compared whole, and an untraced run is refused', async () => {
  const { ok, run, define, put, send } = await startServerWithPast();
  await define({ last: "async (cloud) => (await cloud.get('doc')).end" });
  await put('doc', { text: 'x'.repeat(500), end: 1 });
  const a = await run('functions/last');
  await put('doc', { text: 'x'.repeat(500), end: 2 });
  const b = await run('functions/last');
  const { rows, first } = await ok('GET', `/invocations/${a}/comparison?with=${b}`);
  expect(rows[first]).toMatchObject({ kind: 'read', fields: [{ path: 'end', a: 1, b: 2 }] });
  const untraced = await run('functions/last', {}, { trace: 'off' });
  expect(
    (await send('GET', `/api/v1/invocations/${a}/comparison?with=${untraced}`)).statusCode,
  ).toBe(409);
  expect((await send('GET', `/api/v1/invocations/${a}/comparison?with=none`)).statusCode).toBe(404);
});

test('merges compare their operands, and a change of env is one of code', async () => {
  const { ok, run } = await startServerWithPast();
  const source = "export default (tag, cloud) => cloud.merge('tags', cloud.lattice.set([tag]))";
  await ok('PUT', '/functions/add', { source });
  const a = await run('functions/add', { tag: 1 });
  await run('functions/add', { tag: 2 });
  await ok('PUT', '/functions/add', { source, env: { MODE: 'new' } });
  const b = await run('functions/add', { tag: 1 });
  const { rows } = await ok('GET', `/invocations/${a}/comparison?with=${b}`);
  expect(Object.fromEntries(rows.map(({ kind, state }) => [kind, state]))).toMatchObject({
    code: 'differs',
    write: 'same',
  });
});
