// Runs that `cloud.start` or a change of a key leads to, through the API.
import { SPACE_LIMITS, START_LIMITS } from '@stormglass/core';
import { expect, onTestFinished, test } from 'vitest';
import { makeTestApp } from '../../testkit/test-app.ts';
import { makeTestClass } from '../../testkit/test-class.ts';
import { startTestCluster } from '../../testkit/test-cluster.ts';

const STARTING = `export default async (cloud, name, values, at = undefined, times = 1) => {
  await cloud.put('written', 'before');
  const ids = Array.from({ length: times }, () => cloud.start(name, values, { at }));
  return (await Promise.all(ids)).at(-1);
}`;
/** A run for the value `held` continues until the key `free` is written. */
const MIRRORING = `export default async (cloud, change) => {
  while (change.value === 'held' && !(await cloud.get('free'))) await cloud.sleep(1);
  return change;
}`;

async function start(restarts?, prepare?) {
  const cluster = await startTestCluster({ restarts });
  prepare?.(cluster);
  const server = await makeTestApp({ cluster });
  onTestFinished(() => server.app.close());
  const send = async (method, path: string, body?: unknown) => {
    const answer = await server.send(method, `/api/v1/${path}`, body);
    return { code: answer.statusCode, ...(answer.body === '' ? {} : answer.json()) };
  };
  const put = async (path: string, body: unknown) =>
    expect(await send('PUT', path, body)).not.toHaveProperty('detail');
  if (restarts === undefined) {
    await put('functions/starter', { source: STARTING });
    await put('functions/reads', { source: `export default (cloud, key) => cloud.get(key)` });
    // At `serializable` a held run would restart when it is freed, and get its key's newest value.
    await put('functions/mirror', { source: MIRRORING, consistency: 'lww' });
  }
  /** Oldest first. */
  const runsOf = async (trigger: string) =>
    (await send('GET', `invocations?trigger=${trigger}`)).invocations.toReversed();
  return {
    ...{ cluster, server, send, put, runsOf },
    invoke: (args: object) => send('POST', 'functions/starter/invocations', { arguments: args }),
    /** For the time when a run blocks, and the server cannot settle. */
    untilStatuses: (trigger: string, statuses: readonly string[]) =>
      expect
        .poll(async () => (await runsOf(trigger)).map(({ status }) => status), {
          interval: 5,
        })
        .toEqual(statuses),
    expectStatuses: async (trigger: string, statuses: readonly string[]) => {
      await server.settled();
      expect((await runsOf(trigger)).map(({ status }) => status)).toEqual(statuses);
    },
  };
}

test('a started run is found immediately, names its starter, and can be cancelled until its time', async () => {
  const { send, put, invoke } = await start();
  const nodes = [{ id: 'n', function: 'reads' }];
  await put('dags/d', { nodes, edges: [], consistency: 'causal' });
  const values = { key: 'written' };
  const { invocation: startedBy, result: id } = await invoke({ name: 'd', values });
  expect(await send('GET', `invocations/${id}?wait=30000`)).toMatchObject({
    ...{ startedBy, dag: 'd', consistency: 'causal' },
    ...{ status: 'succeeded', result: 'before' },
  });
  expect((await invoke({ name: 'reads', values: {} })).detail).toMatch(/needs a value for key/u);

  const at = new Date(Date.now() + 3_600_000).toISOString();
  const { result: later } = await invoke({ name: 'reads', values, at });
  expect(await send('GET', `invocations/${later}`)).toMatchObject({
    status: 'suspended',
    waits: [],
  });
  expect(await send('DELETE', `invocations/${later}`)).toMatchObject({ status: 'cancelled' });
});

test('changes during a key’s run become one further run, also over restarts', async () => {
  const first = await start();
  await first.put('triggers/t', { function: 'mirror', key: { prefix: 'order:' } });
  await first.put('keys/order:1', { value: 'held' });
  await first.untilStatuses('t', ['running']);
  await first.server.app.close();
  const second = await start(first.cluster);
  await second.put('keys/order:1', { value: 'held' });
  await second.put('keys/order:2', { value: 'other' });
  await second.untilStatuses('t', ['running', 'succeeded']);
  // A stop ends the wait for the recovered run, which must not let the waiting change in.
  await second.server.app.close();
  const { put, send, runsOf, untilStatuses, expectStatuses } = await start(second.cluster);
  await put('keys/order:2', { value: 'another' });
  await untilStatuses('t', ['running', 'succeeded', 'succeeded']);
  for (const value of [1, 2, 3]) await put('keys/order:1', { value });
  await send('DELETE', 'keys/order:2');
  await untilStatuses('t', ['running', 'succeeded', 'succeeded', 'succeeded']);
  await put('keys/free', { value: true });
  await expectStatuses('t', ['succeeded', 'succeeded', 'succeeded', 'succeeded', 'succeeded']);
  expect((await runsOf('t')).map(({ result }) => result)).toEqual([
    { key: 'order:1', value: 'held' },
    { key: 'order:2', value: 'other' },
    { key: 'order:2', value: 'another' },
    { key: 'order:2' },
    { key: 'order:1', value: 3 },
  ]);
});

test('a trigger that changes its own key ends with trigger-loop', async () => {
  const { put, runsOf, expectStatuses } = await start();
  const source = `export default (cloud, change) => cloud.put(change.key, change.value + 1)`;
  await put('functions/loop', { source });
  await put('triggers/t', { function: 'loop', key: { prefix: 'n' } });
  await put('keys/n', { value: 0 });
  const chain = Array.from({ length: START_LIMITS.depthMax }, () => 'succeeded');
  await expectStatuses('t', [...chain, 'failed']);
  const [last, failed] = (await runsOf('t')).slice(-2);
  expect(failed).toMatchObject({ startedBy: last.invocation, error: { type: 'trigger-loop' } });
});

test('a chain grows no longer by a note that comes twice before its run is accepted', async () => {
  const { put, expectStatuses } = await start(undefined, ({ client: { notes } }) => {
    const take = notes.take.bind(notes);
    notes.take = async (node, cursor) => {
      const page = await take(node, cursor);
      return {
        ...page,
        notes: page.notes.flatMap((note) => (note.depth === 1 ? [note, note] : note)),
      };
    };
  });
  // The flush and the sleep bring the next note while the copy still waits.
  const source = `export default async (cloud, change) => {
    await cloud.put(change.key, change.value + 1);
    await cloud.flush();
    await cloud.sleep(10);
  }`;
  await put('functions/loop', { source, consistency: 'lww' });
  await put('triggers/t', { function: 'loop', key: { prefix: 'n' } });
  await put('keys/n', { value: 0 });
  const chain = Array.from({ length: START_LIMITS.depthMax }, () => 'succeeded');
  await expectStatuses('t', [...chain, 'failed']);
});

test('a function that starts itself 40 times on two levels has 1,600 leaves', async () => {
  const { put, send, server } = await start();
  const source = `export default async (cloud, level) => {
    if (level === 2) return cloud.merge('leaves', cloud.lattice.counter(1));
    for (let part = 0; part < 40; part += 1) await cloud.start('split', { level: level + 1 });
  }`;
  await put('functions/split', { source });
  await send('POST', 'functions/split/invocations', { arguments: { level: 0 } });
  await server.settled();
  expect(await send('GET', 'keys/leaves')).toMatchObject({ value: 1_600 });
});

test('[NOTE6] a trigger’s own put of the value that the key has starts no run of it', async () => {
  const { put, runsOf, expectStatuses } = await start();
  const source = `export default (cloud, change) => cloud.put(change.key, change.value.toUpperCase())`;
  await put('functions/shout', { source });
  await put('triggers/t', { function: 'shout', key: { prefix: 'm' } });
  await put('keys/m', { value: 'hi' });
  await expectStatuses('t', ['succeeded', 'succeeded']);
  await put('triggers/other', { function: 'mirror', key: { prefix: 'm' } });
  await put('keys/m', { value: 'HI' });
  await expectStatuses('t', ['succeeded', 'succeeded', 'succeeded']);
  const [, , { invocation: by }] = await runsOf('t');
  expect((await runsOf('other')).at(-1)?.result).toEqual({ key: 'm', value: 'HI', by });
  expect((await runsOf('t')).map(({ startedBy }) => startedBy !== undefined)).toEqual([
    false,
    true,
    false,
  ]);
});

test('a disabled trigger misses its changes, and a bundle carries the prefix', async () => {
  const { put, send, runsOf, expectStatuses } = await start();
  const body = { function: 'mirror', key: { prefix: 'a' } };
  const both = { ...body, schedule: { everyMs: 1_000 } };
  expect(await send('PUT', 'triggers/t', both)).toMatchObject({ type: 'invalid-request' });
  await put('triggers/t', body);
  await put('triggers/t', { ...body, enabled: false });
  await put('keys/a1', { value: 1 });
  const triggers = [{ ...body, name: 't', key: { prefix: 'b' }, enabled: true }];
  const bundle = { stormglass: 1, triggers, onConflict: 'replace', enableTriggers: true };
  expect(await send('POST', 'bundles', bundle)).not.toHaveProperty('detail');
  expect(await send('GET', 'triggers/t')).toMatchObject({ key: { prefix: 'b' }, enabled: true });
  for (const key of ['a2', 'b1']) await put(`keys/${key}`, { value: 1 });
  await expectStatuses('t', ['succeeded']);
  expect(await runsOf('t')).toMatchObject([{ result: { key: 'b1' } }]);
});

test('in a space, starts count as calls, and one that finds no room is a failed run', async () => {
  const { owner, settled } = await makeTestClass();
  await owner.send('PUT', '/spaces/team', {});
  await owner.send('PUT', '/spaces/team/functions/starter', { source: STARTING });
  await owner.send('PUT', '/spaces/team/functions/idle', { source: 'export default () => 1' });
  const at = new Date(Date.now() + 3_600_000).toISOString();
  const invoke = (times: number) =>
    owner.json('POST', '/spaces/team/functions/starter/invocations', {
      arguments: { name: 'idle', values: {}, at, times },
    });
  expect(await invoke(SPACE_LIMITS.calls + 1)).toMatchObject({ limit: 'calls' });
  await invoke(SPACE_LIMITS.suspendedRuns + 3);
  const statuses = async (status: string) =>
    (await owner.json('GET', `/spaces/team/invocations?status=${status}&function=idle`))[
      'invocations'
    ];
  await settled();
  expect(await statuses('suspended')).toHaveLength(SPACE_LIMITS.suspendedRuns);
  expect(await statuses('failed')).toMatchObject(
    Array.from({ length: 3 }, () => ({ error: { limit: 'suspended' } })),
  );
});
