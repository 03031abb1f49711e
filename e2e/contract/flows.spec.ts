/**
 * The DAG of docs/guides/flows.md takes each of its paths on real workers.
 */
import type { DagBody } from '@stormglass/client';
import { sectionOf } from '../drivers/manual-page.ts';
import { expect, test } from '../fixtures/shared-server-fixture.ts';

const SOURCES = {
  takeOrder: '(total, items) => ({ total, items })',
  review: '(order) => ({ ok: order.total < 2000, message: "too much" })',
  reserve: '(item) => item.toUpperCase()',
  charge: `async (reserved, currency, key, cloud) => {
    await cloud.merge(key, cloud.lattice.counter(1));
    if (cloud.invocation.retry === 0) throw Object.assign(new Error('later'), { name: 'Busy' });
    if (reserved.includes('STOLEN')) throw new Error('declined');
    return reserved.join() + ' in ' + currency;
  }`,
  label: '(payment, cloud) => cloud.invocation.node + ": " + payment',
  release: '(why) => "released: " + why.message',
};

test('an order is shipped, refused or released, and failed calls leave nothing', async ({
  api,
  unique,
}) => {
  const names = new Map(Object.keys(SOURCES).map((name) => [name, unique(name)]));
  for (const [name, source] of Object.entries(SOURCES))
    await api.putFunction(names.get(name)!, `export default ${source}`);
  const [name, shipping, key] = [unique('order'), unique('shipping'), unique('charges')];
  await api.putDag(shipping, { nodes: [{ id: 'label', function: names.get('label')! }] });
  const { blocks } = sectionOf('guides/flows', 'A whole example');
  const shown: DagBody = JSON.parse(blocks.find(({ code }) => code.includes('"nodes"'))!.code);
  const nodes = shown.nodes.map((node) =>
    node.dag === undefined
      ? { ...node, function: names.get(node.function)! }
      : { ...node, dag: shipping },
  );
  await api.putDag(name, { ...shown, nodes });
  const inputs = (total: number, items: unknown) => ({ take: { total, items }, charge: { key } });
  const run = (total: number, items: unknown) => api.invokeDag(name, inputs(total, items));

  const shipped = 'ship/label: TEA,POT in EUR';
  expect(await run(30, ['tea', 'pot'])).toMatchObject({
    result: shipped,
    results: { ship: shipped },
  });
  expect((await run(600, ['tea', 'pot'])).result).toBe(shipped);
  expect((await run(5_000, ['tea'])).results).toEqual({ release: 'released: too much' });
  const declined = await run(30, ['stolen']);
  expect(declined.result).toBe('released: declined');
  expect((await api.key(key)).value, 'two of six charges succeeded').toBe(2);

  const status = await api.http.get(`/api/v1/invocations/${declined.invocation}`);
  expect(status.body.subDagVersions).toEqual({ [shipping]: 1 });
  const refused = await api.http.send('POST', `/api/v1/dags/${name}/invocations`, {
    arguments: inputs(30, 'tea'),
  });
  expect(refused.body).toMatchObject({ status: 422, type: 'not-a-list', node: 'reserve' });
});
