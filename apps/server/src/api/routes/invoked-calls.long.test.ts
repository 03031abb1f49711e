// What `cloud.invoke` calls is recorded and counted like a direct call.
import { expect, test } from 'vitest';
import { discountOf, openTicketShop, startServerWithPast } from '../../testkit/test-past.ts';

test('a run has the versions and sources of what it invoked, and is behind when one of them changes', async () => {
  const server = await startServerWithPast();
  const { ok, run, define } = server;
  await openTicketShop(server);
  const before = await run('functions/hold', { seat: 'A1', code: 'CLUB' });
  await define({ applyDiscount: discountOf('20') });
  const after = await run('functions/hold', { seat: 'A2', code: 'CLUB' }, { trace: 'off' });
  const versions = { hold: 1, basePrice: 1, addTax: 1 };
  expect(await ok('GET', `/invocations/${before}`)).toMatchObject({
    functionVersions: { ...versions, applyDiscount: 1 },
    subDagVersions: { price: 1 },
    behind: 1,
  });
  expect(await ok('GET', `/invocations/${after}`)).toMatchObject({
    functionVersions: { ...versions, applyDiscount: 2 },
    behind: 0,
  });
  const program = await ok('GET', `/invocations/${before}/program`);
  expect(program.subDags).toMatchObject([{ name: 'price' }]);
  expect(program.functions.find(({ name }) => name === 'applyDiscount').source).toContain(
    'discount:',
  );
});

test('invoked calls count as traffic, and their runs are listed under the callee', async () => {
  const server = await startServerWithPast();
  const { ok, run, settled } = server;
  await openTicketShop(server);
  const direct = await run('dags/price', { discount: { code: 'EARLY' } });
  const first = await run('functions/hold', { seat: 'A1', code: 'CLUB' });
  // This one fails before it invokes anything.
  await run('functions/hold', { seat: 'A1', code: 'CLUB' });
  await settled();
  const listed = async (calls: string) =>
    (await ok('GET', `/invocations?calls=${calls}`)).invocations.map(
      ({ invocation }) => invocation,
    );
  expect(await listed('functions/addTax')).toEqual([first, direct]);
  expect(await listed('dags/price')).toEqual([first, direct]);
  const { functions, dags } = await ok('GET', '/traffic');
  expect(functions.find(({ name }) => name === 'addTax')).toMatchObject({ runs: 0, calls: 2 });
  expect(functions.find(({ name }) => name === 'hold')).toMatchObject({ runs: 2, calls: 2 });
  expect(dags).toMatchObject([{ name: 'price', runs: 1, calls: 2 }]);
});

test('a run that waits has the versions that each of its segments invoked', async () => {
  const { ok, run, define, settled } = await startServerWithPast();
  await define({
    early: '() => 1',
    late: '() => 2',
    first: "(cloud) => cloud.invoke('early')",
    second: "(x, cloud) => cloud.invoke('late')",
  });
  await ok('PUT', '/dags/ask', {
    nodes: [
      { id: 'first', function: 'first' },
      { id: 'ask', wait: {} },
      { id: 'second', function: 'second' },
    ],
    edges: [
      { from: 'first', to: 'ask' },
      { from: 'ask', to: 'second', parameter: 'x' },
    ],
  });
  const id = await run('dags/ask');
  await define({ late: '() => 3' });
  await ok('POST', `/invocations/${id}/resume`, { node: 'ask', value: true });
  await settled();
  expect(await ok('GET', `/invocations/${id}?wait=20000`)).toMatchObject({
    result: 2,
    functionVersions: { early: 1, late: 1 },
  });
});
