/**
 * Invocations with a draft, dry runs, kept results, and the preconditions of a bundle.
 */
import { expect, test, vi } from 'vitest';
import { makeTestApp, type TestApp } from '../../testkit/test-app.ts';
import { startTestMachines } from '../../testkit/test-machines.ts';

const RUN = '/api/v1/dags/composition/invocations';
const args = { inc: { x: 3 } };
const square = (source: string) => ({ functions: [{ name: 'square', source }] });
const get = async (server: TestApp, path: string) =>
  (await server.send('GET', `/api/v1${path}`)).json();
const resultOf = async (server: TestApp, path: string, body: object) =>
  (await server.send('POST', path, body)).json().result;

test('a draft runs in place of the published code, for its request alone', async () => {
  await using server = await makeTestApp();
  await server.registerComposition();
  const drafts = [square('export default (x) => -x'), square('export default (x) => x + 0.5')];
  const results = await Promise.all(
    [...drafts, undefined, ...drafts].map((draft) =>
      resultOf(server, RUN, { arguments: args, draft }),
    ),
  );
  expect(results).toEqual([-4, 4.5, 16, -4, 4.5]);
  expect(await get(server, '/functions/square')).toMatchObject({ version: 1 });

  const { invocations } = await get(server, '/invocations?dag=composition');
  const published = invocations.filter(
    (invocation: { isDraft?: true }) => invocation.isDraft === undefined,
  );
  expect(published).toHaveLength(1);
  const latest = await get(server, '/invocations/latest');
  expect(latest.invocations).toMatchObject([{ invocation: published[0].invocation }]);
  expect(invocations[0]).not.toHaveProperty('draft');
});

test('a draft may have a long source', async () => {
  await using server = await makeTestApp();
  await server.registerComposition();
  const draft = square(`${'// A line of comment.\n'.repeat(500)}export default (x) => -x`);
  expect(await resultOf(server, RUN, { arguments: args, draft })).toBe(-4);
});

test('[SCHED41] concurrent invocations are real runs that overlap, so they can lose an update', async () => {
  await using server = await makeTestApp();
  const source =
    "export default async (cloud) => cloud.put('n', ((await cloud.get('n')) ?? 0) + 1)";
  const draft = {
    dag: { nodes: [{ id: 'count', function: 'count' }] },
    functions: [{ name: 'count', source }],
  };
  const answer = await server.send('POST', '/api/v1/dags/new/concurrent-invocations', {
    draft,
    consistency: 'lww',
  });
  expect(new Set(answer.json().invocations).size).toBe(2);
  expect(await get(server, '/keys/n')).toMatchObject({ value: 1 });
  const checked = { draft, count: 3, consistency: 'serializable' };
  await server.send('POST', '/api/v1/dags/new/concurrent-invocations', checked);
  expect(await get(server, '/keys/n')).toMatchObject({ value: 4 });
});

test('runs that start together do not wait for one that a limit has refused', async () => {
  await using server = await makeTestApp();
  const source = "export default (cloud) => cloud.update('n', (n = 0) => n + 1)";
  await server.send('PUT', '/api/v1/functions/count', { source });
  const dag = { nodes: [{ id: 'count', function: 'count' }], edges: [] };
  await server.send('PUT', '/api/v1/dags/count', { ...dag, limits: [{ concurrent: 2 }] });
  const onAbandon = vi.spyOn(server.cluster.gateway, 'abandon');
  const answer = await server.send('POST', '/api/v1/dags/count/concurrent-invocations', {
    count: 3,
  });
  const { invocations, refused } = answer.json();
  expect([invocations.length, refused.type]).toEqual([2, 'too-many-runs']);
  expect(onAbandon).toHaveBeenCalledOnce();
  expect(invocations).not.toContain(onAbandon.mock.lastCall?.[0]);
  expect(await get(server, '/keys/n')).toMatchObject({ value: 2 });
});

test('a machine other than the controller runs a draft that was read with its etag', async () => {
  const [controller, machine] = await startTestMachines(2, { hasHistory: false });
  await machine!.cluster.supervisor.addWorker();
  const path = '/api/v1/functions/square';
  await machine!.send('PUT', path, { source: 'export default (x) => x * x' });
  const { etag } = (await machine!.send('GET', path)).json();
  const draft = { functions: [{ name: 'square', source: 'export default (x) => -x', etag }] };
  const answer = await machine!.send('POST', `${path}/invocations`, { arguments: { x: 3 }, draft });
  expect(answer.json()).toMatchObject({ result: -3, invocation: expect.stringContaining('m2') });

  // Only the controller has the past runs that a dry run may be answered from.
  await controller!.cluster.supervisor.addWorker();
  const held = await machine!.send('POST', `${path}/invocations?dryRun=hold`, {
    arguments: { x: 3 },
  });
  expect(held.json()).toMatchObject({ result: 9, invocation: expect.stringMatching(/m1$/u) });
});

test('an accepted draft of a DAG that does not exist opens with its graph and code', async () => {
  await using server = await makeTestApp();
  await server.registerComposition();
  const draft = {
    dag: {
      nodes: [
        { id: 'inner', dag: 'composition' },
        { id: 'outer', function: 'viaCloud' },
      ],
      edges: [{ from: 'inner', to: 'outer', parameter: 'x' }],
    },
    functions: [
      { name: 'square', source: 'export default (x) => -x' },
      {
        name: 'viaCloud',
        source: "export default (x, cloud) => cloud.invoke('square', { x: 2 * x })",
      },
    ],
  };
  const body = { arguments: { inner: { x: 3 } }, draft };
  const accepted = await server.send('POST', '/api/v1/dags/fresh/invocations', body, {
    prefer: 'respond-async',
  });
  const run = `/invocations/${accepted.json().invocation}`;
  const status = await get(server, `${run}?wait=30000`);
  expect(status).toMatchObject({ dag: 'fresh', result: 8, isDraft: true, dagVersion: 0 });
  expect(status.draft).toEqual(draft);
  expect(status).not.toHaveProperty('deleted');
  expect(status.functionVersions).toEqual({ viaCloud: 0, increment: 1, square: 0 });
  const program = await get(server, `${run}/program`);
  expect(program.dag).toMatchObject(draft.dag);
  expect(program.functions).toContainEqual(expect.objectContaining(draft.functions[0]));
  expect((await get(server, `${run}/trace`)).nodes).toEqual(draft.dag.nodes);
  expect((await server.send('GET', '/api/v1/dags/fresh')).statusCode).toBe(404);
  expect((await server.send('GET', '/api/v1/functions/viaCloud')).statusCode).toBe(404);

  await server.send('PUT', '/api/v1/dags/fresh', { nodes: [{ id: 'a', function: 'square' }] });
  expect((await get(server, '/invocations?dag=fresh')).invocations).toHaveLength(1);
});

test('a draft is refused like a PUT, and leaves no run', async () => {
  await using server = await makeTestApp();
  await server.registerComposition();
  const refusalOf = async (draft: object) =>
    (await server.send('POST', RUN, { arguments: args, draft })).json();
  expect(await refusalOf(square('export default (x) => {'))).toMatchObject({
    type: expect.stringContaining('syntax-error'),
    function: 'square',
  });
  expect((await refusalOf(square('export default (y) => y'))).type).toContain('unknown-parameter');
  expect((await refusalOf({ dag: { nodes: [] } })).type).toContain('dag-empty');
  const unknown = await refusalOf({ dag: { nodes: [{ id: 'inc', function: 'nothing' }] } });
  expect(unknown.problems).toMatchObject([{ type: 'unknown-function', node: 'inc' }]);
  expect((await get(server, '/invocations')).invocations).toEqual([]);
});

test.each(['lww', 'causal', 'serializable'])(
  'at %s a dry run writes nothing',
  async (consistency) => {
    await using server = await makeTestApp();
    const source = `export default async (cloud) => {
    await cloud.put('n', ((await cloud.get('n')) ?? 0) + 1);
    ${consistency === 'serializable' ? '' : 'await cloud.flush();'}
    return cloud.get('n');
  }`;
    await server.send('PUT', '/api/v1/functions/count', { source });
    const path = '/api/v1/functions/count/invocations';
    const key = { 'idempotency-key': 'once' };
    const dry = (await server.send('POST', `${path}?dryRun=true`, { consistency }, key)).json();
    expect(dry.result).toBe(1);
    expect((await server.send('GET', '/api/v1/keys/n')).statusCode).toBe(404);
    const trace = await get(server, `/invocations/${dry.invocation}/trace`);
    expect(trace).toMatchObject({ isDryRun: true, status: 'succeeded' });
    expect(trace.events).toContainEqual(expect.objectContaining({ kind: 'cache.write', key: 'n' }));
    expect((await server.send('POST', path, { consistency }, key)).json().type).toContain('reused');

    const results = await Promise.all(
      ['?dryRun=true', '', '?dryRun=true'].map((query) =>
        resultOf(server, path + query, { consistency, session: dry.session }),
      ),
    );
    expect(results[1]).toBe(1);
    expect((await get(server, '/keys/n')).value).toBe(1);
  },
);

test('keepResults keeps up to 256 KB of each result and argument', async () => {
  await using server = await makeTestApp();
  await server.send('PUT', '/api/v1/functions/twice', { source: 'export default (x) => x + x' });
  const lengthsOf = async (keepResults: boolean) => {
    const body = { arguments: { x: 'x'.repeat(20_000) }, keepResults };
    const answer = await server.send('POST', '/api/v1/functions/twice/invocations', body);
    const { events } = await get(server, `/invocations/${answer.json().invocation}/trace`);
    return events.flatMap(
      (event: { result?: string; arguments?: { x: string } }) =>
        (event.result ?? event.arguments?.x)?.length ?? [],
    );
  };
  expect(await lengthsOf(false)).toEqual([2_000, 2_000]);
  expect(await lengthsOf(true)).toEqual([20_002, 40_002]);
});

test('a bundle whose ifMatch is outdated changes nothing', async () => {
  await using server = await makeTestApp();
  await server.registerComposition();
  const { etag } = await get(server, '/functions/square');
  const functions = ['square', 'cube'].map((name) => ({ name, source: 'export default (x) => 0' }));
  const publish = async (ifMatch: object) => {
    const body = { stormglass: 1, functions, onConflict: 'replace', ifMatch };
    return (await server.send('POST', '/api/v1/bundles', body)).statusCode;
  };
  expect(await publish({ 'functions/square': '0-old' })).toBe(412);
  expect(await publish({ 'functions/square': etag, 'dags/composition': null })).toBe(412);
  expect(await publish({ square: etag })).toBe(400);
  expect((await get(server, '/functions')).functions).toMatchObject([
    { version: 1 },
    { version: 1 },
  ]);
  expect(await publish({ 'functions/square': etag, 'functions/cube': null })).toBe(200);
});
