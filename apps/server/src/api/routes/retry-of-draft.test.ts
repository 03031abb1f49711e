import { expect, test } from 'vitest';
import { makeTestApp } from '../../testkit/test-app.ts';

const draftWith = (id: string) => ({
  dag: {
    nodes: [
      { id, function: 'pay' },
      { id: 'saved', wait: { timeoutMs: 0 } },
      { id: 'close', function: 'close' },
    ],
    edges: [
      { from: id, to: 'saved' },
      { from: 'saved', to: 'close' },
    ],
  },
});

test.each([
  ['is refused if a committed node has another id', 'charge', undefined, 'retry-does-not-fit'],
  ['succeeds with "renamed"', 'charge', { take: 'charge' }, 'succeeded'],
  ['succeeds if the ids are the same', 'take', undefined, 'succeeded'],
])('the retry of a draft run %s, and pays once', async (_, id, renamed, expected) => {
  await using server = await makeTestApp();
  const { send, settled } = server;
  const putFunction = (name: string, code: string) =>
    send('PUT', `/api/v1/functions/${name}`, { source: `export default ${code}` });
  const outcomeOf = async (body: object) => {
    const answer = await send('POST', '/api/v1/dags/order/invocations', body, {
      prefer: 'respond-async',
    });
    if (answer.statusCode !== 202) return { status: answer.json().type };
    const path = `/api/v1/invocations/${answer.json().invocation}`;
    const load = async () => (await send('GET', path)).json();
    await expect.poll(async () => (await load()).durationMs).toBeDefined();
    await settled();
    return load();
  };
  await putFunction(
    'pay',
    "async (cloud) => void (await cloud.merge('paid', cloud.lattice.counter(1)))",
  );
  await putFunction('close', "() => { throw new Error('Planned.'); }");
  const { invocation, status } = await outcomeOf({ draft: draftWith('take') });
  expect(status).toBe('failed');
  await putFunction('close', '() => 1');
  const retry = await outcomeOf({ draft: draftWith(id), rerun: { invocation, renamed } });
  const paid = (await send('GET', '/api/v1/keys/paid')).json().value;
  expect([retry.status, paid]).toEqual([expected, 1]);
});
