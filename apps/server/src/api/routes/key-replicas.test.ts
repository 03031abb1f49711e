// The routes of replicas, on three machines that share an engine in memory.
import { keyDetail, keyList, keyReplicas } from '@stormglass/contract';
import { expect, test, vi } from 'vitest';
import { startTestMachines, type TestMachine } from '../../testkit/test-machines.ts';

const KEY = '/api/v1/keys/likes';
const REPLICAS = '/api/v1/key-replicas/likes';
const source = `export default (cloud) => cloud.merge('likes', cloud.lattice.counter(1))`;

const like = ({ send }: TestMachine, headers = {}) =>
  send('POST', '/api/v1/functions/like/invocations', { consistency: 'causal' }, headers);

test('C15, C16: replicas count exactly while a machine leaves, and a delete brings nothing back', async () => {
  const machines = await startTestMachines(3, { hasHistory: false });
  const { send } = machines[0]!;
  const replicas = async () => keyReplicas.parse((await send('GET', REPLICAS)).json());
  const value = async () => keyDetail.parse((await send('GET', KEY)).json()).value;
  await Promise.all(machines.map(({ cluster }) => cluster.supervisor.addWorker()));
  await send('PUT', '/api/v1/functions/like', { source });
  expect((await send('PUT', REPLICAS, { count: 3 })).json()).toMatchObject({
    type: 'key-not-found',
  });
  await like(machines[0]!);
  for (const count of [0, 1.5, 4, '2', undefined])
    expect((await send('PUT', REPLICAS, { count })).json()).toMatchObject({
      type: 'invalid-request',
    });
  expect(await replicas()).toMatchObject({ replicas: [{}], why: 'Nobody has asked for replicas.' });
  const fixed = await send('PUT', '/api/v1/key-replicas?name=likes', { count: 3 });
  expect(fixed.json()).toMatchObject({ count: 3, tier: 'memory', replicas: [{}, {}, {}] });

  const likeOn = (some: readonly TestMachine[], name: string) =>
    Promise.all(
      some.map(async (machine, at) => {
        for (let round = 0; round < 20; round += 1) {
          const once = round % 2 === 0 ? { 'idempotency-key': `${name}-${at}-${round}` } : {};
          expect((await like(machine, once)).statusCode).toBe(200);
        }
      }),
    );
  await likeOn(machines, 'all');
  expect((await send('GET', '/api/v1/bundle?data=true')).json()).toMatchObject({
    data: [{ key: 'likes', value: 61 }],
  });
  const atOwners = machines.reduce((sum, { cluster }) => sum + cluster.merges.owner, 0);
  expect(atOwners).toBeLessThanOrEqual(30);
  await Promise.all([likeOn(machines.slice(0, 2), 'two'), machines[2]!.end()]);
  await vi.waitFor(async () =>
    expect((await replicas()).replicas.map(({ preview }) => preview)).toEqual([
      '101',
      '101',
      '101',
    ]),
  );
  expect((await send('GET', `${KEY}?replica=any`)).json()).toMatchObject({ value: 101 });
  expect(keyList.parse((await send('GET', '/api/v1/keys')).json()).keys).toHaveLength(1);

  await like(machines[1]!);
  expect((await send('DELETE', KEY)).statusCode).toBe(200);
  expect((await send('GET', REPLICAS)).statusCode).toBe(404);
  await send('PUT', KEY, { value: 'text' });
  expect(await replicas()).toMatchObject({ replicas: [{}] });
  await send('PUT', REPLICAS, { count: 3 });
  expect((await like(machines[1]!)).statusCode).toBeGreaterThanOrEqual(400);
  expect(await value()).toBe('text');
  expect((await send('PUT', KEY, { value: 'old' }, { 'if-match': '"other"' })).statusCode).toBe(
    412,
  );
  expect((await send('DELETE', REPLICAS)).json()).toMatchObject({
    replicas: [{ preview: '"text"' }],
  });
});
