// What a list tells of each run: what it did, and the first fields of a long input.
import { startMockService } from '@stormglass/outbound/testkit';
import { expect, test } from 'vitest';
import { startTestMachines } from '../../testkit/test-machines.ts';

test('a list has a run’s answers, first unsafe request and first committed key', async () => {
  const [machine] = await startTestMachines(1);
  await machine!.cluster.supervisor.addWorker();
  const service = await startMockService();
  const send = async (method, path: string, body?: unknown) =>
    (await machine!.send(method, `/api/v1/${path}`, body)).json();
  await send('PUT', 'outbound-hosts', { hosts: [service.host] });
  await send('PUT', 'functions/pay', {
    source: `export default async (order, cloud) => {
      await fetch('${service.url}/rate');
      await cloud.put('order:' + order.id, order.total);
      await cloud.put('last', order.id);
      await fetch('${service.url}/charge', { method: 'POST' });
      if (order.total < 0) throw new Error('No');
    }`,
  });
  await send('PUT', 'dags/shop', {
    nodes: [
      { id: 'approve', wait: { answer: 'yes-no' } },
      { id: 'pay', function: 'pay' },
    ],
    edges: [{ from: 'approve', to: 'pay', when: 'result.ok' }],
  });
  async function listed(order: object, ok: boolean) {
    const { invocation } = await send('POST', 'dags/shop/invocations', {
      arguments: { pay: { order } },
    });
    await send('POST', `invocations/${invocation}/resume`, { node: 'approve', value: { ok } });
    await send('GET', `invocations/${invocation}?wait=30000`);
    await machine!.cluster.whenLogged();
    return (await send('GET', 'invocations?dag=shop&with=summary&limit=1')).invocations[0];
  }
  const sent = { request: { method: 'POST', url: `${service.url}/charge` }, requests: 1 };

  const paid = await listed({ id: 7, lines: [1], total: 40, note: 'x'.repeat(20_000) }, true);
  expect(paid.summary).toEqual({
    ...{ answers: ['Yes'], ...sent },
    ...{ write: { key: 'order:7', operation: 'put' }, keys: 2 },
  });
  expect(paid).not.toHaveProperty('arguments');
  expect(Object.fromEntries(paid.inputFields)).toEqual({ id: 7, total: 40 });

  const failed = await listed({ id: 8, total: -1 }, true);
  expect(failed.summary).toEqual({ answers: ['Yes'], ...sent, keys: 0 });
  const refused = await listed({ id: 9, total: 1 }, false);
  expect(refused.summary).toEqual({ answers: ['No'], requests: 0, keys: 0 });
  expect((await send('GET', 'invocations?argument=id%208')).invocations).toMatchObject([
    { invocation: failed.invocation },
  ]);
  expect((await send('GET', 'invocations?limit=1')).invocations[0]).not.toHaveProperty('summary');
});
