import { expect, test } from 'vitest';
import { makeTestApp } from '../../testkit/test-app.ts';
import { call, endpointsOf, postJson } from '../../testkit/test-endpoints.ts';

test("an endpoint's run records whether its caller got its response or 202, whatever the endpoint says later", async () => {
  await using server = await makeTestApp();
  const { serve, put, trigger } = endpointsOf(server.send);
  const base = await serve('echo', '(waits) => waits');
  await put('/dags/order', {
    nodes: [
      { id: 'echo', function: 'echo' },
      { id: 'pause', wait: { timeoutMs: 0 } },
    ],
    edges: [{ from: 'echo', to: 'pause', when: 'result' }],
  });
  const wasNot202: boolean[] = [];
  for (const target of [{ function: 'echo' }, { dag: 'order' }])
    for (const async of [false, true]) {
      await trigger('echo', { async }, target);
      for (const waits of [false, true]) {
        wasNot202.push((await call(`${base}/echo`, postJson({ waits }))).status !== 202);
        await server.settled();
      }
    }
  expect(wasNot202).toEqual([true, true, false, false, true, false, false, false]);
  const listed = async () => {
    const { invocations } = (await server.send('GET', '/api/v1/invocations?trigger=echo')).json();
    return invocations.map(({ wasAwaited }) => wasAwaited).toReversed();
  };
  await expect.poll(listed).toEqual(wasNot202);
});
