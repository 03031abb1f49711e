// A repeat behind more answers than there is room for.
import { expect, test } from 'vitest';
import { makeTestApp } from '../../testkit/test-app.ts';
import { startTestCluster } from '../../testkit/test-cluster.ts';
import { call, endpointsOf, postJson } from '../../testkit/test-endpoints.ts';

/** Only the newest answer of each budget stays. */
const answerBudgets = { smallBytes: 0, mainBytes: 1, spaceBytes: 1, allSpacesBytes: 2 };
const PAY = `async (cloud) => { await cloud.merge('paid', cloud.lattice.counter(1)); return 'thanks'; }`;
const keyed = (key: string) => ({ 'idempotency-key': key });

test('[STO50] no call, accepted run, webhook or put runs again when its answer has gone', async () => {
  await using server = await makeTestApp({
    cluster: await startTestCluster({ tuning: { answerBudgets } }),
  });
  const { send, settled } = server;
  const { serve, trigger } = endpointsOf(send);
  const base = await serve('pay', PAY);
  await trigger('queued', { async: true }, { function: 'pay' });
  const invoke = (headers) => send('POST', '/api/v1/functions/pay/invocations', {}, headers);
  const sendAll = async (name: string) => {
    const answers = [
      await invoke(keyed(`call-${name}`)),
      await invoke({ ...keyed(`accepted-${name}`), prefer: 'respond-async' }),
      await settled().then(() =>
        send('PUT', '/api/v1/keys/k', { value: name }, keyed(`put-${name}`)),
      ),
    ].map((answer) => ({ status: answer.statusCode, json: answer.json() }));
    const hooks = [
      await call(`${base}/pay`, postJson({}, keyed(name))),
      await call(`${base}/queued`, postJson({}, keyed(name))),
    ];
    await settled();
    return [...answers, ...hooks];
  };
  const [called, accepted, , hook, queued] = await sendAll('first');
  await sendAll('other');
  const expectedResponse = (invocation?: string) => ({
    status: 409,
    json: { type: 'answer-not-kept', ...(invocation && { invocation }) },
  });
  expect(await sendAll('first')).toMatchObject([
    expectedResponse(called.json.invocation),
    expectedResponse(accepted.json.invocation),
    expectedResponse(),
    {
      ...expectedResponse(hook.headers['x-invocation-id']),
      headers: { 'idempotent-replayed': 'true' },
    },
    { status: 202, json: queued.json },
  ]);
  const valueOf = async (key: string) => (await send('GET', `/api/v1/keys/${key}`)).json().value;
  expect([await valueOf('paid'), await valueOf('k')]).toEqual([8, 'other']);
  const run = await send('GET', `/api/v1/invocations/${accepted.json.invocation}`);
  expect(run.json()).toMatchObject({ status: 'succeeded', result: 'thanks' });
});
