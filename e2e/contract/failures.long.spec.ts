/**
 * Processes that die: a worker in the middle of a DAG, the server, everything at the same time.
 */
import { connect, type Socket } from 'node:net';
import { ApiDriver } from '../drivers/api-driver.ts';
import { expect, test } from '../fixtures/contract-fixture.ts';
import { HANG_MS, isAlive, ServerProcess, waitUntil } from '../drivers/server-process.ts';

const SLOW = `export default async (key, waits, before = 0, cloud) => {
  await cloud.merge(key, cloud.lattice.counter(1))
  while (waits && !(await cloud.get('go'))) await cloud.sleep(50)
  return before + 1
}`;

/** The scheduler waits this long for a worker that does not answer its probes. */
const ATTEMPT_TIMEOUT_MS = 4_000;
const BUSY_MS = 1.5 * ATTEMPT_TIMEOUT_MS;
const LIMITS = { timeoutMs: 120_000 };

/** The cluster once no process is starting any more. */
async function withReadySpare(api: ApiDriver) {
  await waitUntil('the spare is ready', HANG_MS, async () =>
    (await api.cluster()).spares.some(({ state }) => state === 'ready'),
  );
  return api.cluster();
}

test('a function that computes for seconds, or reads in a tight loop, runs once', async () => {
  await using server = await ServerProcess.start({
    env: { ATTEMPT_TIMEOUT_MS: String(ATTEMPT_TIMEOUT_MS) },
  });
  const api = new ApiDriver(server.url);
  const until = (act: string): string => `export default async (ms, cloud) => {
    const end = Date.now() + ms
    while (Date.now() < end) ${act}
    return 'done'
  }`;
  await api.putFunction('compute', until(';'), LIMITS);
  await api.putFunction('ask', until("await cloud.get('k')"), LIMITS);
  // Tracing is off because the function makes hundreds of thousands of reads.
  const options = { consistency: 'causal', trace: 'off', ...LIMITS } as const;
  const invoke = (name: string, ms: number) => api.http.invokeFunction(name, { ms }, options);
  for (const name of ['compute', 'ask']) {
    // A short call first, so that the worker does not expect the long one.
    await invoke(name, 0);
    expect((await invoke(name, BUSY_MS)).body).toMatchObject({ result: 'done', attempts: 1 });
  }
});

test('workers are killed, added and drained, and end with the server', async ({ ownServer }) => {
  const api = new ApiDriver(ownServer.url);

  await test.step('a worker is killed in the middle of a DAG: it runs again, and takes effect once', async () => {
    await api.putFunction('slow', SLOW, LIMITS);
    await api.putDag('chain', {
      nodes: [
        { id: 'a', function: 'slow' },
        { id: 'b', function: 'slow' },
      ],
      edges: [{ from: 'a', to: 'b', parameter: 'before' }],
    });
    const args = { a: { key: 'count', waits: false }, b: { key: 'count', waits: true } };
    const invocation = await api.startDag('chain', args, { consistency: 'causal' });

    const { worker } = await api.event(invocation, { kind: 'function.started', node: 'b' });
    const pid = (await api.cluster()).workers.find(({ id }) => id === worker)!.pid;
    const killed = await api.http.send('POST', `/api/v1/cluster/workers/${worker}/kill`);
    expect(killed.status).toBe(202);
    await waitUntil('the worker has ended', HANG_MS, () => !isAlive(pid));
    await api.putKey('go', true);

    const end = await api.awaitInvocation(invocation);
    expect(end).toMatchObject({ status: 'succeeded', result: 2 });
    expect(end.attempts).toBeGreaterThanOrEqual(2);
    expect((await api.key('count')).value).toBe(2);

    const events = await api.trace(invocation);
    const starts = events.filter(({ kind }) => kind === 'invocation.started');
    expect(starts.map(({ attempt }) => attempt)).toEqual(starts.map((_, index) => index + 1));
    expect(events.filter(({ kind }) => kind === 'invocation.finished')).toHaveLength(1);

    await waitUntil('the worker is replaced', HANG_MS, async () => {
      const { workers } = await api.cluster();
      return workers.filter(({ state }) => state === 'running').length === 2;
    });
    expect((await api.cluster()).workers.map((entry) => entry.pid)).not.toContain(pid);
  });

  await test.step('a worker is killed in the middle of a stream: that is broken, and writes nothing', async () => {
    const source = `export default async function* (cloud) {
      await cloud.put('streamed', 1); yield cloud.id.split('/')[0]; await cloud.recv() }`;
    await api.http.send('PUT', '/api/v1/functions/streams', { source, timeoutMs: 60_000 });
    const http = { method: 'GET', path: '/streams', auth: 'none', stream: true };
    const { body } = await api.http.send<{ readonly url: string }>(
      'PUT',
      '/api/v1/triggers/streams',
      {
        function: 'streams',
        http,
      },
    );
    const before = (await api.cluster()).workers.map(({ pid }) => pid);
    let text = '';
    for await (const part of (await fetch(body.url)).body!.pipeThrough(new TextDecoderStream())) {
      text += part;
      const worker = /^data: "(.+)"\n\n$/u.exec(text)?.[1];
      if (worker !== undefined)
        await api.http.send('POST', `/api/v1/cluster/workers/${worker}/kill`);
    }
    expect(text).toMatch(/^data: "\w+"\n\nevent: error\ndata: \{"type":"stream-broken",.*\n\n$/u);
    expect((await api.http.send('GET', '/api/v1/keys/streamed')).status).toBe(404);
    // A worker that is being replaced has the pid 0, which must not reach the next step's kill.
    await waitUntil('the worker is replaced', HANG_MS, async () => {
      const { workers } = await api.cluster();
      const areRunning = workers.every(({ state }) => state === 'running');
      return areRunning && workers.some(({ pid }) => !before.includes(pid));
    });
    await withReadySpare(api);
  });

  await test.step('a worker killed from outside is noticed and replaced', async () => {
    await api.putFunction('id', 'export default (x) => x');
    const [victim] = (await api.cluster()).workers;
    process.kill(victim!.pid, 'SIGKILL');
    await waitUntil('the worker is replaced', HANG_MS, async () => {
      const { workers } = await api.cluster();
      const running = workers.filter(({ state }) => state === 'running');
      return running.length === 2 && running.every(({ pid }) => pid !== victim!.pid);
    });
    const answers = await Promise.all(
      Array.from({ length: 8 }, (_, x) => api.http.invokeFunction('id', { x })),
    );
    expect(answers.map(({ body }) => body.result)).toEqual([0, 1, 2, 3, 4, 5, 6, 7]);
  });

  await test.step('a worker is added and drained', async () => {
    const added = await api.http.send<{ readonly id: string }>('POST', '/api/v1/cluster/workers');
    expect(added.status).toBe(201);
    const { id } = added.body;
    const stateOf = async () =>
      (await api.cluster()).workers.find((entry) => entry.id === id)?.state;
    await expect.poll(stateOf).toBe('running');
    expect((await api.http.send('DELETE', `/api/v1/cluster/workers/${id}`)).status).toBe(202);
    await expect.poll(stateOf).toBeUndefined();
  });

  await test.step('SIGINT ends the server and all its processes', async () => {
    await api.putKey('k', 1);
    const pids = ownServer.processes();
    ownServer.signal('SIGINT');
    await waitUntil('every process has ended', HANG_MS, () => !pids.some(isAlive));
    await ownServer.start();
    expect((await api.key('k')).value).toBe(1);
  });

  await test.step('no worker outlives the server', async () => {
    await api.putFunction('busy', 'export default () => { for (;;) {} }', LIMITS);
    await withReadySpare(api);
    await api.startFunction('busy', {}, LIMITS);
    await waitUntil('a worker computes', HANG_MS, async () =>
      (await api.cluster()).workers.some(({ thread }) => thread !== 'free'),
    );
    const reported = (await api.cluster()).workers.map(({ pid }) => pid);
    // The pool may have added a worker beside the busy one.
    expect(reported.length).toBeGreaterThanOrEqual(2);
    const pids = [...new Set([...reported, ...ownServer.processes()])];
    ownServer.signal('SIGKILL');
    await waitUntil('every process has ended', HANG_MS, () => !pids.some(isAlive));
    expect(pids.filter(isAlive)).toEqual([]);
  });
});

test('where no worker can be started, the cluster says why and tries again', async () => {
  const server = await ServerProcess.start({ openFilesMax: 80 });
  try {
    const api = new ApiDriver(server.url);
    await api.putFunction('id', 'export default (x) => x');
    const { workers, spares } = await withReadySpare(api);
    const idle: Socket[] = [];
    // Each process that ends frees descriptors, and those of all three would do for a new one.
    for (const { pid } of [...spares, ...workers]) {
      const sockets = Array.from({ length: 100 }, () =>
        connect(server.port, '127.0.0.1').on('error', () => undefined),
      );
      idle.push(...sockets);
      // The server closes the connections for which it has no descriptor.
      await new Promise((resolve) => {
        for (const socket of sockets) socket.resume().on('close', resolve);
      });
      process.kill(pid, 'SIGKILL');
      await waitUntil('the server has noticed', HANG_MS, async () => {
        const now = await api.cluster();
        const running = now.workers.filter(({ state }) => state === 'running');
        return [...running, ...now.spares].every((one) => one.pid !== pid);
      });
    }
    const failedStarts = async () => (await api.cluster()).failedStarts;
    await expect
      .poll(failedStarts)
      .toMatchObject({ reason: 'The system refused: too many open files' });
    expect(await api.http.get('/readyz')).toMatchObject({
      status: 503,
      body: { conditions: [{ type: 'worker-start-failed' }] },
    });
    expect(server.output).toContain('ulimit -n');
    for (const socket of idle) socket.destroy();
    await expect.poll(failedStarts).toBeUndefined();
    expect((await api.invokeFunction('id', { x: 7 })).result).toBe(7);
  } finally {
    await server.dispose();
  }
});

test('what was acknowledged survives the death of every process', async ({ ownServer }) => {
  const api = new ApiDriver(ownServer.url);
  await api.putFunction(
    'keep',
    `export default async (key, value, cloud) => {
      await cloud.get(key)
      await cloud.put(key, value)
      return value
    }`,
  );
  await api.putFunction(
    'add',
    'export default async (key, n, cloud) => { await cloud.merge(key, cloud.lattice.counter(n)) }',
  );
  const dag = { nodes: [{ id: 'a', function: 'keep' }], edges: [], layout: { a: { x: 8, y: 16 } } };
  await api.putDag('keeper', dag);
  await api.putKey('deleted', 1);
  await api.http.send('DELETE', '/api/v1/keys/deleted');
  const writes = Array.from({ length: 20 }, (_, n) => api.putKey(`http:${n}`, { n }));
  await Promise.all(writes);
  let session: string | undefined;
  for (const consistency of ['lww', 'causal'] as const) {
    const args = { a: { key: consistency, value: 'kept' } };
    ({ session } = await api.invokeDag('keeper', args, { consistency }));
    await api.invokeFunction('add', { key: 'sum', n: 21 }, { consistency });
  }
  const versions = await Promise.all(['lww', 'causal', 'sum', 'http:7'].map((key) => api.key(key)));
  // Kill every process right after the last acknowledgement.
  expect((await api.http.putKey('last', 'words')).status).toBe(200);
  await ownServer.killEverything();

  await ownServer.start();
  expect((await api.key('last')).value).toBe('words');
  for (const { version, dependencies: _, shares: _shares, ...kept } of versions) {
    const after = await api.key(kept.key);
    expect(after).toMatchObject(kept);
    // No cache survived, so storage may drop dependencies and old clock entries, and join shares.
    expect(Object.keys(after.version).length).toBeLessThanOrEqual(Object.keys(version).length);
    expect(after.dependencies).toEqual({});
  }
  expect((await api.key('sum')).value).toBe(42);
  for (let n = 0; n < 20; n += 1) expect((await api.key(`http:${n}`)).value).toEqual({ n });
  expect((await api.http.get('/api/v1/keys/deleted')).status).toBe(404);

  expect((await api.http.get('/api/v1/dags/keeper')).body).toMatchObject(dag);
  const args = { a: { key: 'causal', value: 'again' } };
  const answer = await api.invokeDag('keeper', args, { consistency: 'causal', session });
  expect(answer.result).toBe('again');
  expect(await api.key('causal')).toMatchObject({ value: 'again', siblings: [{ value: 'again' }] });
});
