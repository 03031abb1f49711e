/**
 * Saving, renaming, bundling and copying DAGs with conditions and sub-DAGs, over HTTP.
 */
import { expect, test } from 'vitest';
import { makeTestApp, type TestApp } from '../../testkit/test-app.ts';
import { code } from '../../testkit/test-bundle.ts';
import { startWithHotel } from '../../testkit/test-hotel.ts';

const inner = { nodes: [{ id: 'add', function: 'add', arguments: { by: 1 } }], edges: [] };
const middle = { nodes: [{ id: 'one', dag: 'inner' }], edges: [] };
const outer = {
  nodes: [
    { id: 'a', function: 'add', timeoutMs: 50, retry: { maxRetries: 2, when: 'error' } },
    { id: 'b', dag: 'middle', each: 'x', concurrency: 2, continueOnError: true },
    { id: 'c', function: 'add', arguments: { by: { $ref: 'k' } }, repeat: { while: 'error' } },
  ],
  edges: [
    { from: 'a', to: 'b', parameter: 'x', when: 'result.ok', value: 'result.list' },
    { from: 'a', to: 'b', parameter: 'x', when: 'else' },
    { from: 'b', to: 'c', when: 'error' },
  ],
};
/** The outermost comes first, so an import has to sort them. */
const BUNDLE = {
  stormglass: 1,
  functions: [code('add', '(x, by) => x + by')],
  dags: Object.entries({ outer, middle, inner }).map(([name, body]) => ({ name, ...body })),
};

async function start(options?: Parameters<typeof makeTestApp>[0]) {
  const app = await makeTestApp(options);
  const call: (...request: Parameters<TestApp['send']>) => Promise<Record<string, never>> = async (
    method,
    path,
    ...rest
  ) => (await app.send(method, `/api/v1/${path}`, ...rest)).json();
  return { ...app, call, imported: await call('POST', 'bundles', BUNDLE) };
}

test('a flow is returned as it was saved, and each mistake gets its problem', async () => {
  await using server = await start();
  expect(await server.call('GET', 'dags/outer')).toMatchObject({ ...outer, sinks: ['b', 'c'] });
  const node = (fields: object) => ({ nodes: [{ id: 'a', function: 'add', ...fields }] });
  const edge = (fields: object) => ({ ...outer, edges: [{ from: 'a', to: 'c', ...fields }] });
  const invalid = (text: string) => ({
    type: 'invalid-request',
    detail: expect.stringContaining(text),
  });
  const twice = { from: 'a', to: 'b', parameter: 'x' };
  for (const [body, problem] of [
    [edge({ when: 'result.a =' }), { type: 'invalid-condition', status: 400, edge: 0, at: 9 }],
    [edge({ value: 'error.name' }), { type: 'invalid-condition', edge: 0, field: 'value' }],
    [node({ repeat: { while: 'else' } }), { type: 'invalid-condition', node: 'a', at: 0 }],
    [
      { ...outer, edges: [twice, twice] },
      { type: 'parameter-bound-twice', node: 'b' },
    ],
    [node({ each: 'y' }), { type: 'unknown-parameter', node: 'a', parameter: 'y' }],
    [node({ arguments: { y: 1 } }), { type: 'unknown-parameter', parameter: 'y' }],
    [node({ repeat: { while: 'result', into: 'y' } }), { type: 'unknown-parameter' }],
    [{ nodes: [{ id: 'a', dag: 'middle', each: 'y' }] }, { type: 'unknown-parameter' }],
    [{ nodes: [{ id: 'a', dag: 'none' }] }, { type: 'unknown-dag', node: 'a', dag: 'none' }],
    [edge({ wen: 'error' }), invalid('edges/0/wen: there is no such field')],
    [node({ arguments: { x: ['\uD800'] } }), invalid('well-formed')],
    [node({ dag: 'inner' }), invalid('exactly one of "function", "dag" and "wait"')],
    [node({ each: 'x', repeat: { while: 'result' } }), invalid('either "each" or "repeat"')],
    [node({ retry: { maxRetries: 101 } }), invalid('nodes/0/retry/maxRetries')],
    [node({ arguments: { x: { $ref: 1 } } }), invalid('"$ref" takes a key')],
    [{ nodes: [{ id: 'a', wait: { timeoutMs: -1 } }] }, invalid('nodes/0/wait/timeoutMs')],
    [node({ repeat: { while: 'result', waitMs: -1 } }), invalid('nodes/0/repeat/waitMs')],
  ] as const) {
    expect(await server.call('PUT', 'dags/new', body), JSON.stringify(body)).toMatchObject(problem);
  }
  expect(
    await server.call('PUT', 'dags/inner', { nodes: [{ id: 'a', dag: 'outer' }] }),
  ).toMatchObject({
    type: 'dag-cycle',
    cycle: ['inner', 'outer', 'middle'],
  });
  expect(await server.call('DELETE', 'dags/inner')).toMatchObject({
    type: 'dag-in-use',
    status: 409,
  });
  expect(await server.call('GET', 'dags/inner')).toMatchObject({ ...inner, version: 1 });
  const long = node({ arguments: { x: 'x'.repeat(5_000) } });
  expect(await server.call('PUT', 'dags/new', long)).toMatchObject(long);
});

test('sub-DAGs nest 16 deep, even when the innermost grows later', async () => {
  await using server = await start();
  const around = (dag: string) => ({ nodes: ['a', 'b', 'c'].map((id) => ({ id, dag })) });
  const dags = Array.from({ length: 17 }, (_, at) => ({
    name: `d${at}`,
    ...(at === 0 ? inner : around(`d${at - 1}`)),
  }));
  expect(await server.call('POST', 'bundles', { stormglass: 1, dags })).toHaveProperty('created');
  const tooDeep = { type: 'invalid-request', detail: expect.stringContaining('deep') };
  expect(await server.call('PUT', 'dags/d17', around('d16'))).toMatchObject(tooDeep);
  await server.call('PUT', 'dags/d0', middle);
  expect(await server.call('POST', 'dags/d16/invocations', {})).toMatchObject(tooDeep);
});

test('nodes follow renames, and a change of parameters names the DAGs that it breaks', async () => {
  await using server = await start();
  await server.call('PATCH', 'dags/inner', { name: 'core' });
  await server.call('PATCH', 'functions/add', { name: 'plus' });
  expect(await server.call('GET', 'dags/middle')).toMatchObject({ nodes: [{ dag: 'core' }] });
  expect(await server.call('GET', 'dags/core')).toMatchObject({
    nodes: [{ function: 'plus', arguments: { by: 1 } }],
  });
  expect(await server.call('PUT', 'dags/again', middle)).toMatchObject({
    nodes: [{ dag: 'core' }],
  });
  const source = 'export default (x, step = 1) => x + step';
  expect(await server.call('PUT', 'functions/plus', { source })).toMatchObject({
    breaks: ['middle', 'outer', 'core', 'again'],
  });
  expect(await server.call('POST', 'dags/middle/invocations', {})).toMatchObject({
    type: 'unknown-parameter',
    dag: 'core',
    node: 'one/add',
    parameter: 'by',
  });
});

test("a DAG's bundle has its sub-DAGs, and copies name each other", async () => {
  await using server = await start();
  const bundle = await server.call('GET', 'dags/outer/bundle');
  expect(bundle).toMatchObject({ dag: outer, dags: [inner, middle], functions: [{ name: 'add' }] });
  expect(await server.call('POST', 'bundles', bundle)).toMatchObject({ created: [], updated: [] });
  await server.call('PUT', 'dags/inner', { nodes: [{ ...inner.nodes[0], arguments: { by: 2 } }] });
  expect(await server.call('POST', 'bundles', { ...bundle, onConflict: 'copy' })).toMatchObject({
    created: ['dags/inner-2', 'dags/middle-2', 'dags/outer-2'],
  });
  expect(await server.call('GET', 'dags/middle-2')).toMatchObject({ nodes: [{ dag: 'inner-2' }] });
  const swapped = { ...outer, name: 'outer', edges: outer.edges.toReversed() };
  expect(await server.call('POST', 'bundles', { stormglass: 1, dags: [swapped] })).toMatchObject({
    type: 'names-taken',
  });
});

test('a copy into a space takes the sub-DAGs along', async () => {
  await using room = await startWithHotel();
  await room.owner.send('POST', '/spaces/class/bundles', BUNDLE);
  const from = { space: 'class', dag: 'outer' };
  await room.copy({ from });
  expect((await room.copy({ from })).json()).toMatchObject({
    dag: 'outer-2',
    subDags: ['inner-2', 'middle-2'],
    functions: ['add-2'],
  });
  expect((await room.send('GET', '/dags/middle-2')).json().nodes).toEqual([
    { id: 'one', dag: 'inner-2' },
  ]);
});

const STEPS = [
  code('pass', '(x = null) => x'),
  code(
    'fail',
    `(code = 'BUSY') => { throw Object.assign(new Error('Later.'), { name: 'Busy', code }); }`,
  ),
];

async function startWithSteps() {
  const server = await start();
  await server.call('POST', 'bundles', { stormglass: 1, functions: STEPS });
  const run = (dag: string, body: object = {}) =>
    server.call('POST', `dags/${dag}/invocations`, body);
  return { ...server, run };
}

const step = (id: string, x?: unknown) => ({
  id,
  function: 'pass',
  ...(x !== undefined && { arguments: { x } }),
});

/** `ship` comes after `charge`, which fails and is handled, and after `pack`. */
const shipping = (required?: boolean) => ({
  nodes: [{ id: 'charge', function: 'fail' }, step('pack'), step('ship', 1), step('release', 2)],
  edges: [
    { from: 'charge', to: 'ship', required },
    { from: 'pack', to: 'ship', required },
    { from: 'charge', to: 'release', when: 'error' },
  ],
});

test('[EDGE1] a required edge keeps its node from running, wherever the node stands', async () => {
  await using server = await startWithSteps();
  const { call, run } = server;
  await call('PUT', 'dags/shipping', shipping(false));
  expect((await run('shipping')).results).toEqual({ ship: 1, release: 2 });
  await call('PUT', 'dags/shipping', shipping(true));
  const first = await run('shipping', { keepResults: true });
  expect(first.results).toEqual({ release: 2 });
  expect((await call('GET', `invocations/${first.invocation}/trace`)).events).toContainEqual(
    expect.objectContaining({ node: 'ship', because: 'required-edge-not-taken', from: 'charge' }),
  );
  const rerun = { invocation: first.invocation, from: ['pack'] };
  expect((await run('shipping', { rerun })).results).toEqual({ release: 2 });
  expect((await run('shipping', { mockResults: { charge: 0 } })).results).toEqual({ ship: 1 });
  await call('PUT', 'dags/around', { nodes: [{ id: 'inside', dag: 'shipping' }] });
  expect((await run('around')).result).toBe(2);

  const waits = ['legal', 'finance'];
  await call('PUT', 'dags/paying', {
    nodes: [...waits.map((id) => ({ id, wait: {} })), step('pay', 1)],
    edges: waits.map((from) => ({ from, to: 'pay', when: 'result.ok', required: true })),
  });
  for (const [ok, result] of [
    [false, undefined],
    [true, 1],
  ] as const) {
    const path = `invocations/${(await run('paying')).invocation}`;
    await call('POST', `${path}/resume`, { node: 'legal', value: { ok } });
    await call('POST', `${path}/resume`, { node: 'finance', value: { ok: true } });
    const ended = await call('GET', `${path}?wait=20`);
    expect([ended.status, ended.result]).toEqual(['succeeded', result]);
  }
});

test('[EDGE2] [EDGE3] conditions see the code of an error, and cannot order a string and a number', async () => {
  await using server = await startWithSteps();
  const { call, run } = server;
  const runOf = async (node: object, edges: readonly object[] = [{ when: 'error' }]) => {
    const saved = await call('PUT', 'dags/d', {
      nodes: [{ id: 'a', ...node }, step('b')],
      edges: edges.map((edge) => ({ from: 'a', to: 'b', parameter: 'x', ...edge })),
    });
    return 'detail' in saved ? saved : run('d');
  };
  const large = [{ when: 'result > 500' }, { when: 'else' }, { when: 'error' }];
  const mixed = (node: string, text: string) => ({
    type: 'invalid-condition',
    node,
    detail: expect.stringContaining(`> 500\` compares the text "${text}" with the number 500`),
  });
  expect(await runOf(step('a', 900), large)).toMatchObject({ result: 900 });
  expect(await runOf(step('a', '900'), large)).toMatchObject(mixed('a', '900'));
  await call('PUT', 'dags/order', await call('GET', 'dags/d'));
  const retry = { maxRetries: 1, delayMs: 0 };
  expect(await runOf({ dag: 'order', retry })).toMatchObject(mixed('a/a', '900'));
  const items = { dag: 'order', each: 'x', arguments: { x: ['900'] }, continueOnError: true };
  expect(await runOf(items)).toMatchObject(mixed('a[0]/a', '900'));
  const repeat = { while: 'result > 500' };
  expect(await runOf({ ...step('a', '900'), repeat })).toMatchObject(mixed('a[0]', '900'));
  const unlimited = [{ when: "result === 'unlimited' || result > 500" }];
  expect(await runOf(step('a', 'unlimited'), unlimited)).toMatchObject({ result: 'unlimited' });

  const retriesWith = async (condition: string) => {
    const { invocation } = await runOf({ function: 'fail', retry: { ...retry, when: condition } });
    const { events } = await call('GET', `invocations/${invocation}/trace`);
    return JSON.stringify(events).split('function.retried').length - 1;
  };
  expect(await retriesWith("error.code == 'BUSY'")).toBe(1);
  expect(await retriesWith("error.code != 'BUSY'")).toBe(0);
  const caught = await runOf({ function: 'fail' }, [{ when: "error.code == 'BUSY'" }]);
  expect(caught).toMatchObject({ result: { name: 'Busy', code: 'BUSY' } });
  const rerun = { invocation: caught.invocation, from: ['b'] };
  expect(await run('d', { rerun })).toMatchObject({ result: { code: 'BUSY' } });
  const rounds = { function: 'fail', repeat: { while: 'error', max: 2 } };
  const message = expect.stringContaining('The last error was Busy: Later.');
  expect(await runOf(rounds)).toMatchObject({
    result: { name: 'too-many-rounds', code: 'BUSY', message },
  });
  expect(await runOf(rounds, [])).toMatchObject({ error: { cause: { name: 'Busy' } } });
  const edges = [{ from: 'a', to: 'b', when: "error.status == 429 || error.name == 'Busy'" }];
  const nodes = [{ id: 'a', function: 'fail' }, step('b', 1)];
  const refusal = {
    type: 'ineffective-declaration',
    detail: expect.stringContaining('Errors have no `status`'),
  };
  expect(await call('PUT', 'dags/busy', { nodes, edges })).toMatchObject(refusal);
  const dags = [{ name: 'moved', nodes, edges }];
  expect(await call('POST', 'bundles', { stormglass: 1, dags })).toMatchObject(refusal);
  const escaped = [{ when: String.raw`result == 'caf\u00e9\n'` }];
  expect(await runOf(step('a', 'café\n'), escaped)).toMatchObject({ result: 'café\n' });
});

test('[WAIT5] saving warns of what would not run as drawn, and times are kept or refused', async () => {
  await using server = await startWithSteps();
  const { call, run } = server;
  const linesOf = async (path: string, body: object): Promise<readonly string[]> => {
    const { warning = '', ...rest } = await call('PUT', path, body);
    expect(rest).not.toHaveProperty('detail');
    return warning.split('\n').filter(Boolean);
  };
  const says = (...all: readonly string[]) => all.map((words) => expect.stringContaining(words));
  const outvoted = 'ship can run although the edge charge → ship is not taken, since pack → ship';
  expect((await call('PUT', 'dags/shipping', shipping())).detail).toContain(outvoted);
  for (const required of [true, false])
    expect(await linesOf('dags/shipping', shipping(required))).toEqual([]);

  const alerting = {
    nodes: [{ id: 'ask', wait: {} }, step('main'), step('alert')],
    edges: [
      { from: 'ask', to: 'main' },
      { from: 'ask', to: 'alert', when: 'result.total > 500' },
    ],
  };
  const around = { nodes: [{ id: 'part', dag: 'part', timeoutMs: 1_500 }] };
  await linesOf('dags/part', { nodes: [step('main'), step('alert')] });
  expect(await linesOf('dags/around', around)).toEqual([]);
  expect(await linesOf('dags/part', alerting)).toEqual(says('In the DAG around'));
  expect(await linesOf('dags/around', around)).toEqual(says('does not count the waits'));
  const using = {
    nodes: [{ id: 'part', dag: 'part' }, step('next')],
    edges: [{ from: 'part', to: 'next', parameter: 'x' }],
  };
  expect((await call('PUT', 'dags/using', using)).detail).toContain('two possible shapes');
  const dags = Object.entries({ around }).map(([name, dag]) => ({
    name,
    ...dag,
  }));
  const { dagWarnings } = await call('POST', 'bundles?dryRun=true', { stormglass: 1, dags });
  expect(dagWarnings).toMatchObject([{ dag: 'around' }]);
  for (const { plain, detail } of dagWarnings) expect(plain ?? detail).not.toContain('"');

  const functions = [
    code('pair', '(key, value) => value'),
    code('takes', '(change) => change'),
    code(
      'starts',
      `(cloud, third) => cloud.start('pass', {}, third === 'date' ? new Date() : third)`,
    ),
  ];
  await call('POST', 'bundles', { stormglass: 1, functions });
  const watching = (name: string, prefix: string) =>
    linesOf('triggers/t', { function: name, key: { prefix } });
  expect(await watching('takes', 'order:')).toEqual([]);
  const { detail } = await call('PUT', 'triggers/t', {
    function: 'pair',
    key: { prefix: 'order:*' },
  });
  expect(detail).toMatch(/not a pattern[^]*key of pair, value of pair/u);

  const year = new Date().getUTCFullYear();
  const starting = (third: unknown) =>
    call('POST', 'functions/starts/invocations', { arguments: { third } });
  for (const third of [60_000, 'date', `${year}-01-31T12:00:00Z`])
    expect((await starting(third)).detail).toContain('the third argument must be an object');
  expect(await starting({ at: `${year}-01-31T12:00:00+0100` })).toHaveProperty('result');
  const until = `${year + 3}-01-31T12:00:00+0100`;
  const { invocation } = await run('part', { arguments: { ask: { until } } });
  expect(await call('GET', `invocations/${invocation}`)).toMatchObject({
    waits: [{ until: `${year + 3}-01-31T11:00:00.000Z` }],
  });
});
