// A search finds what the list of runs shows.
import { randomBytes } from 'node:crypto';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { makeTestApp } from '../../testkit/test-app.ts';
import { startTestCluster } from '../../testkit/test-cluster.ts';

describe.each(['on disk', 'in memory'])('runs %s', (where) => {
  async function start() {
    const folder = await mkdtemp(join(tmpdir(), 'invocation-list-'));
    onTestFinished(() => rm(folder, { recursive: true }));
    const history = { path: join(folder, 'runs.db'), bytesMax: 64 * 1024 * 1024 };
    const server = await makeTestApp(where === 'on disk' ? { history } : {});
    const api = async (method: Parameters<typeof server.send>[0], path: string, body?: unknown) => {
      const answer = await server.send(method, `/api/v1${path}`, body);
      return answer.body === '' ? undefined : answer.json();
    };
    await api('PUT', '/functions/f', {
      source: `export default (user = 0, city = '', fail = '') => {
        if (fail) throw new Error(fail)
        return { city }
      }`,
    });
    const nodes = ['a', 'b'].map((id) => ({ id, function: 'f' }));
    const putDag = (name: string) => api('PUT', `/dags/${name}`, { nodes, edges: [] });
    const run = async (path: string, args = {}): Promise<string> =>
      (await api('POST', `${path}/invocations`, { arguments: args })).invocation;
    const find = async (query: Record<string, string>) =>
      (await api('GET', `/invocations?${new URLSearchParams(query).toString()}`)).invocations.map(
        ({ invocation }: { invocation: string }) => invocation,
      );
    return { api, putDag, run, find, [Symbol.asyncDispose]: server[Symbol.asyncDispose] };
  }

  test('are found by their row, by what was sent, and by their error', async () => {
    await using server = await start();
    const { run, find } = server;
    await server.putDag('d');
    const oslo = await run('/dags/d', { a: { user: 7 }, b: { user: 7, city: 'Oslo' } });
    const köln = await run('/functions/f', { user: 70, city: 'Köln İstanbul ΟΔΟΣΤΡΩΜΑ' });
    const path = await run('/functions/f', { city: 'C:\\temp\\a.csv' });
    const nested = await run('/functions/f', { user: { größe: 44, superuser: 7, to: ['a/b', 2] } });
    const quoted = await run('/functions/f', { city: 'say "hi"\n  twice' });
    const failed = await run('/functions/f', { fail: 'card \u001B[31mde\u001B[0mclined:\n"x".' });
    const whole = { wholeName: 'true', wholeNumber: 'true' };
    const cases: [Record<string, string>, string[]][] = [
      [{ argument: 'user: 7, city: "Oslo"' }, [oslo]],
      [{ argument: '{"user": 7, "city": "Oslo"}' }, [oslo]],
      [{ argument: 'user: 7, city: "Os…' }, [oslo]],
      [{ argument: 'city: oslo' }, [oslo]],
      [{ argument: '"Osl"' }, []],
      [{ argument: 'user:7' }, [nested, köln, oslo]],
      [{ argument: 'user: 7 ', ...whole }, [oslo]],
      [{ argument: '"user":7', wholeNumber: 'true' }, [oslo]],
      [{ argument: 'GRÖSSE: 44', ...whole }, [nested]],
      [{ argument: '"to": ["a\\/b", 2]' }, [nested]],
      [{ argument: 'C:\\temp' }, [path]],
      [{ argument: 'city: "C:\\\\temp\\\\a.csv"' }, [path]],
      [{ argument: 'city: say "hi" twice' }, [quoted]],
      [{ argument: 'Ko\u0308ln istanbul ΟΔΟΣ' }, [köln]],
      [{ argument: 'K\\u00f6ln' }, [köln]],
      [{ result: 'city: "Oslo"' }, [oslo]],
      [{ argument: 'größe: 44, superuser: 7, to: ["a/b", 2]' }, [nested]],
      [{ result: '"city": "C:\\temp' }, [path]],
      [{ result: 'city: Oslo' }, [oslo]],
      [{ result: 'Error: card declined: "x".' }, [failed]],
      [{ result: 'status' }, []],
    ];
    for (const [query, expected] of cases)
      expect.soft(await find(query), JSON.stringify(query)).toEqual(expected);
  });

  test('of a deleted DAG are found under each name that it had', async () => {
    await using server = await start();
    const { api, putDag, run, find } = server;
    await putDag('x');
    const first = await run('/dags/x');
    await api('PATCH', '/dags/x', { name: 'y' });
    const second = await run('/dags/y');
    await api('PATCH', '/dags/y', { name: 'z' });
    await api('DELETE', '/dags/z');
    for (const dag of ['x', 'y', 'z']) expect(await find({ dag }), dag).toEqual([second, first]);
    expect(await find({ dag: 'never' })).toEqual([]);
  });

  test('give the newest run of every DAG in one answer', async () => {
    await using server = await start();
    const { api, putDag, run } = server;
    for (const name of ['one', 'two', 'idle']) await putDag(name);
    await run('/dags/one');
    const [runOfOne, runOfTwo] = [
      await run('/dags/one'),
      await run('/dags/two', { a: { fail: 'no' } }),
    ];
    await api('PATCH', '/dags/two', { name: 'renamed' });
    const second = { dag: 'renamed', invocation: runOfTwo, status: 'failed' };
    expect((await api('GET', '/invocations/latest')).invocations).toMatchObject([
      { dag: 'one', invocation: runOfOne, status: 'succeeded' },
      second,
    ]);
    expect((await api('GET', '/invocations/latest?dag=idle,renamed')).invocations).toMatchObject([
      second,
    ]);
  });
});

test('groups, dismissals and retries outlive a restart, and go with their runs', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'invocation-list-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  const history = { path: join(folder, 'runs.db'), bytesMax: 1024 * 1024 };
  let server = await makeTestApp({ history });
  onTestFinished(() => server.app.close());
  const api = async (method: Parameters<typeof server.send>[0], path: string, body?: unknown) =>
    (await server.send(method, `/api/v1${path}`, body)).json();
  await api('PUT', '/functions/f', { source: `export default (x) => { throw new Error('No') }` });
  const fail = async (x = ''): Promise<string> =>
    (await api('POST', '/functions/f/invocations', { arguments: { x } })).invocation;
  const [dismissed, pinned] = [await fail(), await fail(), await fail()];
  await api('PATCH', `/invocations/${dismissed}`, { dismissed: true });
  await api('PATCH', `/invocations/${pinned}`, { pinned: true });
  await api('PATCH', '/functions/f', { name: 'g' });
  await api('PUT', '/dags/d', { nodes: [{ id: 'w', wait: {} }], edges: [] });
  const cancel = async (body = {}): Promise<string> => {
    const { invocation } = await api('POST', '/dags/d/invocations', body);
    await api('DELETE', `/invocations/${invocation}`);
    return invocation;
  };
  const retry = (invocation: string) => cancel({ rerun: { invocation } });
  const [retried, forgotten] = [await cancel(), await cancel()];
  const [retriedBy] = [await retry(retried), await retry(forgotten)];
  await api('PATCH', `/invocations/${retried}`, { pinned: true });
  const before = await api('GET', '/invocations/groups');
  expect(before).toMatchObject({ failed: 2, dismissed: 1, groups: [{ function: 'g', runs: 2 }] });

  await server.app.close();
  server = await makeTestApp({
    history,
    cluster: await startTestCluster({ restarts: server.cluster }),
  });
  expect(await api('GET', '/invocations/groups')).toEqual(before);
  for (let run = 0; run < 7; run += 1) {
    await fail(randomBytes(160_000).toString('base64'));
    await api('GET', '/invocations/groups');
  }
  const kept = await api('GET', '/invocations?status=failed');
  expect(kept.history.forgotten).toBeGreaterThan(2);
  const { invocations } = await api('GET', `/invocations/groups/${before.groups[0].id}`);
  expect(invocations).toEqual(kept.invocations.toReversed());
  expect(invocations[0].invocation).toBe(pinned);
  expect(await api('GET', '/invocations/groups')).toMatchObject({ failed: invocations.length });

  // The first retry of a start removes the links of forgotten runs.
  await retry(await cancel());
  await expect.poll(() => server.cluster.ownStore.load(`retried/${forgotten}`)).toBeUndefined();
  expect(await api('GET', `/invocations/${retried}`)).toMatchObject({ retriedBy });
});
