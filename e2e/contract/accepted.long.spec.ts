/**
 * `Prefer: respond-async`: an invocation accepted with 202 takes effect once and can be looked up, even
 * if every process is killed in between.
 */
import type { InvocationStatus } from '@stormglass/client';
import { ApiDriver } from '../drivers/api-driver.ts';
import { expect, test } from '../fixtures/contract-fixture.ts';
import { waitUntil } from '../drivers/server-process.ts';

const ADD = `export default async (n, waits = false, cloud) => {
  await cloud.merge('count', cloud.lattice.counter(n))
  while (waits && !(await cloud.get('go'))) await cloud.sleep(50)
  return n
}`;
const LIMITS = { timeoutMs: 120_000 };
const WAIT_MS = 60_000;

const accept = async (
  api: ApiDriver,
  args: Readonly<Record<string, unknown>>,
  headers: Readonly<Record<string, string>> = {},
): Promise<string> => {
  const path = '/api/v1/functions/add/invocations';
  const body = { arguments: args };
  const all = { prefer: 'respond-async', ...headers };
  const answer = await api.http.send<{ invocation: string }>('POST', path, body, all);
  expect(answer.status).toBe(202);
  return answer.body.invocation;
};

const stateOf = async (api: ApiDriver, id: string, waitMs = 0): Promise<InvocationStatus> =>
  (await api.http.get<InvocationStatus>(`/api/v1/invocations/${id}?wait=${waitMs}`)).body;

test('an invocation interrupted by a crash runs again, and takes effect once', async ({
  ownServer,
}) => {
  const api = new ApiDriver(ownServer.url);
  await api.putFunction('add', ADD, LIMITS);
  const [plain, idempotent] = [
    await accept(api, { n: 1, waits: true }),
    await accept(api, { n: 10, waits: true }, { 'idempotency-key': 'ten' }),
  ];
  for (const id of [plain, idempotent]) await api.event(id, { kind: 'cache.read', key: 'go' });
  const before = await stateOf(api, plain);
  expect(before.status).toBe('running');
  await ownServer.killEverything();
  await ownServer.start();
  expect(await stateOf(api, plain)).toEqual(before);
  expect(await accept(api, { n: 10, waits: true }, { 'idempotency-key': 'ten' })).toBe(idempotent);
  await api.putKey('go', true);
  expect(await stateOf(api, plain, WAIT_MS)).toMatchObject({ status: 'succeeded', result: 1 });
  expect(await stateOf(api, idempotent, WAIT_MS)).toMatchObject({
    status: 'succeeded',
    result: 10,
  });
  expect((await api.key('count')).value).toBe(11);
});

test('the outcome of an accepted invocation survives restarts', async ({ ownServer }) => {
  const api = new ApiDriver(ownServer.url);
  await api.putFunction('add', ADD, LIMITS);
  const ids = [
    await accept(api, { n: 2 }),
    // This invocation fails: a counter takes only numbers.
    await accept(api, { n: 'two' }),
    await accept(api, { n: 4, waits: true }),
  ];
  await api.http.send('DELETE', `/api/v1/invocations/${ids[2]}`);
  const states = () => Promise.all(ids.map((id) => stateOf(api, id, WAIT_MS)));
  const before = await states();
  expect(before.map(({ status }) => status)).toEqual(['succeeded', 'failed', 'cancelled']);
  for (let restarts = 0; restarts < 2; restarts += 1) {
    await ownServer.killEverything();
    await ownServer.start();
    expect(await states()).toEqual(before);
  }
  const listed = await api.http.get<{ invocations: readonly InvocationStatus[] }>(
    '/api/v1/invocations',
  );
  expect(listed.body.invocations.map(({ invocation }) => invocation)).toEqual(ids.toReversed());
  expect((await api.key('count')).value).toBe(2);
});

test('after a crash under load every accepted invocation takes effect once', async ({
  ownServer,
}) => {
  const api = new ApiDriver(ownServer.url);
  await api.putFunction('add', ADD, LIMITS);
  const accepted: string[] = [];
  let sent = 0;
  const acceptUntilDown = async (): Promise<void> => {
    for (;;) {
      sent += 1;
      const id = await accept(api, { n: 1 }).catch(() => undefined);
      if (id === undefined) return;
      accepted.push(id);
    }
  };
  const clients = Array.from({ length: 20 }, acceptUntilDown);
  await waitUntil('some are accepted', WAIT_MS, () => accepted.length > 100);
  await ownServer.killEverything();
  await Promise.all(clients);
  await ownServer.start();
  const ended = await Promise.all(accepted.map((id) => stateOf(api, id, WAIT_MS)));
  expect(new Set(ended.map(({ status }) => status))).toEqual(new Set(['succeeded']));
  const count = (await api.key('count')).value;
  expect(count).toBeGreaterThanOrEqual(accepted.length);
  expect(count).toBeLessThanOrEqual(sent);
});
