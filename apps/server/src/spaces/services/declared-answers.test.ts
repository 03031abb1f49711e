// Waits that declare their answer, and edges for timeouts, through every way to resume.
import { expect, onTestFinished, test } from 'vitest';
import { makeTestApp } from '../../testkit/test-app.ts';
import { call, postJson } from '../../testkit/test-endpoints.ts';

const QUESTION = { total: 600 };

/** The wait `ask`, and for each condition a sink of that name, which returns the wait's result. */
const dagOf = (ask: object, whens: Readonly<Record<string, string | undefined>>) => ({
  nodes: [
    { id: 'ask', arguments: { question: QUESTION }, ...ask },
    ...Object.keys(whens).map((id) => ({ id, function: 'echo', arguments: { name: id } })),
  ],
  edges: Object.entries(whens).map(([to, when]) => ({ from: 'ask', to, parameter: 'value', when })),
});
const BRANCHES = { yes: 'result.ok', no: 'else', late: 'timeout' };
const YES_NO = { wait: { answer: 'yes-no' } };

async function start() {
  const server = await makeTestApp();
  onTestFinished(() => server.app.close());
  const send = async (method, path: string, body?: unknown, headers?) => {
    const answer = await server.send(method, `/api/v1/${path}`, body, headers);
    return { code: answer.statusCode, ...answer.json() };
  };
  const save = async (path: string, body: object) =>
    expect(await send('PUT', path, body)).not.toHaveProperty('detail');
  await save('functions/echo', { source: 'export default (name, value) => [name, value]' });
  const endOf = (id: string) => send('GET', `invocations/${id}?wait=30000`);
  const begin = async (dag?: object, body: object = {}): Promise<string> => {
    if (dag !== undefined) await save('dags/d', dag);
    return (await send('POST', 'dags/d/invocations', body)).invocation;
  };
  return {
    ...{ send, save, begin, endOf },
    settled: server.settled,
    resume: (id: string, value?: unknown, node = 'ask') =>
      send('POST', `invocations/${id}/resume`, { node, value }),
    openWait: async (id: string) => (await send('GET', `invocations/${id}/waits`)).open[0],
    /** The results of the sinks that have run. */
    sinksOf: async (id: string) => {
      const { result, results, error } = await endOf(id);
      return error?.type ?? (results === undefined ? [result] : Object.values(results));
    },
  };
}

const NO_ANSWERS = [
  { ok: 'false' },
  { ok: 'rejected' },
  { ok: 1 },
  {},
  null,
  true,
  'yes',
  [true],
  { ok: true, question: 1 },
  { ok: true, note: 1 },
  { choice: 'yes' },
];

test('the API, the link and cloud.resume refuse all but the answers, and the wait stays open', async () => {
  const { send, save, begin, resume, openWait, sinksOf, settled } = await start();
  await save('functions/hook', {
    source: "export default (id, value, cloud) => cloud.resume(id, 'ask', value)",
  });
  const id = await begin(dagOf(YES_NO, BRANCHES));
  const { link, answers, onTimeout } = await openWait(id);
  expect(answers).toMatchObject([
    { value: { ok: true }, runs: ['yes'] },
    { value: { ok: false }, runs: ['no'] },
  ]);
  expect(onTimeout).toMatchObject({ outcome: 'takes-edge', runs: ['late'], skips: ['yes', 'no'] });
  for (const value of NO_ANSWERS) {
    expect(await resume(id, value)).toMatchObject({
      code: 400,
      detail: expect.stringContaining('true or false'),
    });
    expect((await call(link, postJson(JSON.stringify(value)))).status).toBe(400);
  }
  for (const body of ['ok=rejected', 'ok=true&ok=false', 'note=hi', 'ok=true&more=1', ''])
    expect((await call(link, { method: 'POST', body: new URLSearchParams(body) })).status).toBe(
      400,
    );
  const { invocation } = await send('POST', 'functions/hook/invocations', {
    arguments: { id, value: { ok: 'false' } },
  });
  await settled();
  expect((await send('GET', `invocations/${invocation}/trace`)).events).toContainEqual(
    expect.objectContaining({
      level: 'warn',
      text: expect.stringContaining('Its "ok" is "false"'),
    }),
  );
  const form = new URLSearchParams({ ok: 'false', note: 'true' });
  expect((await call(link, { method: 'POST', body: form })).status).toBe(202);
  expect(await sinksOf(id)).toEqual([['no', { ok: false, note: 'true', question: QUESTION }]]);
  expect(await resume(id, 'late')).toMatchObject({ type: 'already-resumed' });
});

test('choices are buttons on the link’s page, and an early answer is checked and kept', async () => {
  const { begin, resume, openWait, sinksOf } = await start();
  const dag = dagOf(
    { wait: { answer: ['true', '<later>'] } },
    { go: "result.choice == 'true'", other: 'else' },
  );
  const asked = await begin(dag);
  const { link } = await openWait(asked);
  expect((await call(link, { headers: { accept: 'text/html' } })).text).toMatch(
    /<button name="choice" value="true"[^]*value="&\S+later/u,
  );
  await call(link, { method: 'POST', body: new URLSearchParams({ choice: 'true', note: '' }) });
  expect(await sinksOf(asked)).toEqual([['go', { choice: 'true', question: QUESTION }]]);

  const early = await begin({
    nodes: [{ id: 'first', wait: {} }, ...dag.nodes],
    edges: [{ from: 'first', to: 'ask' }, ...dag.edges],
  });
  expect((await resume(early, { choice: 'never' })).code).toBe(400);
  expect((await resume(early, { choice: '<later>' })).code).toBe(202);
  await resume(early, null, 'first');
  expect(await sinksOf(early)).toEqual([['other', { choice: '<later>', question: QUESTION }]]);
});

test('a timeout takes its edge and no other, also in a sub-DAG, a loop, a dry run and a rerun', async () => {
  const { send, save, begin, resume, sinksOf } = await start();
  const all = { ...BRANCHES, always: undefined, negated: '!result.ok' };
  const atOnce = { wait: { answer: 'yes-no', timeoutMs: 0 } };
  const late = [['late', { question: QUESTION }]];
  const first = await begin(dagOf(atOnce, all));
  expect(await sinksOf(first)).toEqual(late);
  expect(
    await sinksOf(await begin(undefined, { rerun: { invocation: first, from: Object.keys(all) } })),
  ).toEqual(late);
  expect(
    await sinksOf(await begin(dagOf({ ...atOnce, repeat: { while: '!result.ok' } }, all))),
  ).toEqual(late);
  await save('dags/inner', dagOf(atOnce, all));
  expect(await sinksOf(await begin({ nodes: [{ id: 'sub', dag: 'inner' }] }))).toEqual(late);
  await save('dags/d', dagOf(YES_NO, all));
  expect(
    await sinksOf((await send('POST', 'dags/d/invocations?dryRun=true', {})).invocation),
  ).toEqual(late);

  expect(await sinksOf(await begin(dagOf({ wait: { timeoutMs: 0 } }, all)))).toEqual([
    ['late', null],
  ]);
  const resumed = await begin(dagOf({ wait: {} }, BRANCHES));
  await resume(resumed, { ok: false });
  expect(await sinksOf(resumed)).toEqual([['no', { ok: false }]]);
});

test('a timeout still decides the edges of a node that runs after a later wait', async () => {
  const { send, begin, resume, sinksOf } = await start();
  const dag = dagOf({ wait: { answer: 'yes-no', timeoutMs: 0 } }, BRANCHES);
  const id = await begin({
    nodes: [...dag.nodes, { id: 'other', wait: {} }],
    edges: [...dag.edges, ...['no', 'late'].map((to) => ({ from: 'other', to }))],
  });
  await expect
    .poll(() => send('GET', `invocations/${id}`))
    .toMatchObject({ waits: [{ node: 'other' }] });
  await resume(id, null, 'other');
  expect(await sinksOf(id)).toEqual([['late', { question: QUESTION }]]);
});

test('without that edge the wait fails with timeout, and a retry asks again', async () => {
  const { save, begin, resume, openWait, sinksOf } = await start();
  const whens = { yes: 'result.ok', no: 'else' };
  const atOnce = { wait: { answer: 'yes-no', timeoutMs: 0 } };
  const caught = await begin(dagOf(atOnce, { ...whens, caught: "error.type == 'timeout'" }));
  expect(await sinksOf(caught)).toMatchObject([['caught', { type: 'timeout', node: 'ask' }]]);
  const failed = await begin(dagOf(atOnce, whens));
  expect(await sinksOf(failed)).toBe('timeout');
  await save('dags/d', dagOf(YES_NO, whens));
  const retry = await begin(undefined, { rerun: { invocation: failed } });
  expect((await openWait(retry)).onTimeout).toMatchObject({ outcome: 'fails', runs: [] });
  await resume(failed, { ok: true });
  expect(await sinksOf(retry)).toEqual([['yes', { ok: true, question: QUESTION }]]);
});

test('saving refuses an invalid answer', async () => {
  const { send } = await start();
  for (const answer of ['yes', [], ['a', 'a'], ['']])
    expect((await send('PUT', 'dags/d', dagOf({ wait: { answer } }, {}))).detail).toContain(
      'answer',
    );
});

test('a node that lacks a value after No is said to be skipped, whatever else it gets', async () => {
  const { begin, openWait, send } = await start();
  const nodes = [
    { id: 'first', function: 'echo', arguments: { name: 1, value: 2 } },
    { id: 'ask', ...YES_NO },
    { id: 'pay', function: 'echo' },
  ];
  const edges = [
    { from: 'first', to: 'ask', parameter: 'question' },
    { from: 'first', to: 'pay', parameter: 'name' },
    { from: 'ask', to: 'pay', parameter: 'value', when: 'result.ok', value: 'result.question' },
  ];
  const kept = { '!after-no pay ask': { x: 0, y: 0 } };
  const layout = { ...kept, '!after-no gone ask': { x: 0, y: 0 } };
  expect((await openWait(await begin({ nodes, edges, layout }))).answers).toMatchObject([
    { label: 'Yes', runs: ['pay'], mayRun: [], skips: [] },
    { label: 'No', runs: [], mayRun: [], skips: ['pay'] },
  ]);
  expect((await send('GET', 'dags/d')).layout).toEqual(kept);
});
