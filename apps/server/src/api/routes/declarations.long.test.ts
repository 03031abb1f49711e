// What a deploy says of changed settings and of declarations without effect, and the indexes of a rollback.
import { expect, test } from 'vitest';
import { makeTestApp } from '../../testkit/test-app.ts';
import { code } from '../../testkit/test-bundle.ts';

async function start() {
  const server = await makeTestApp();
  const ask = async (method, path: string, body?: object) =>
    (await server.send(method, `/api/v1/${path}`, body)).json();
  const deploy = (lists: object, query = '') =>
    ask('POST', `bundles${query}`, {
      stormglass: 2,
      deploy: true,
      onConflict: 'replace',
      enableTriggers: true,
      project: 'shop',
      ...lists,
    });
  return { ...server, ask, deploy };
}

const work = code('work', '(items = []) => items');
const flow = (node: object = {}) => ({
  name: 'flow',
  nodes: [{ id: 'work', function: 'work', ...node }],
});
const http = { method: 'POST', path: '/hook/{id}' };
const trigger = (fields: object) => ({
  dags: [flow()],
  triggers: [{ name: 't', dag: 'flow', ...fields }],
});
const index = (prefix: string, field: string) => ({
  indexes: [{ name: 'i', prefix, fields: [field] }],
});

test('each declaration that can never take effect stops a deploy, an import and a PUT', async () => {
  await using space = await start();
  const cases: [string, Record<string, object[]>][] = [
    ['unreadable-path', index('order:', '-at')],
    ['unreadable-path', { dags: [flow({ each: 'items', eachKey: '$.id' })] }],
    [
      'unreadable-path',
      { functions: [{ ...work, limits: [{ key: 'items[*].id', concurrent: 1 }] }] },
    ],
    ['unreadable-path', trigger({ http: { ...http, idempotencyKey: 'request.body.events[-1]' } })],
    [
      'invalid-condition',
      { dags: [flow({ retry: { maxRetries: 1, when: 'error.status == 500' } })] },
    ],
    [
      'invalid-condition',
      { dags: [flow({ retry: { maxRetries: 1, when: "error.type == 'TypeError'" } })] },
    ],
    ['pattern-as-prefix', index('order:*', 'at')],
    ['pattern-as-prefix', trigger({ key: { prefix: 'order:*' } })],
    [
      'invalid-until',
      {
        dags: [{ name: 'flow', nodes: [{ id: 'w', wait: {}, arguments: { until: 'tomorrow' } }] }],
      },
    ],
    ['ignored-time-zone', { functions: [{ ...work, env: { TZ: 'Europe/Berlin' } }] }],
    ['misplaced-setting', { functions: [{ ...work, annotations: 'ignore' }] }],
    ['misplaced-setting', trigger({ schedule: { cron: '@yearly' }, open: '*' })],
    ['unknown-port', trigger({ http, open: ['work.item'] })],
    ['unknown-port', trigger({ http: { ...http, idempotencyKey: 'request.params.order' } })],
    [
      'unfilled-port',
      { functions: [code('work', '(items) => items')], ...trigger({ key: { prefix: '' } }) },
    ],
  ];
  for (const [id, own] of cases) {
    const lists = { functions: [work], ...own };
    const refused = await space.deploy(lists);
    expect(refused, id).toMatchObject({
      type: 'ineffective-declaration',
      detail: expect.stringContaining(`[${id}]`),
    });
    // An import loads no function, and so takes milliseconds.
    const preview = await space.ask('POST', 'bundles?dryRun=true', {
      stormglass: 2,
      ...lists,
    });
    expect(preview.detail, id).toContain(`[${id}]`);
  }
  expect(await space.ask('GET', 'bundle')).toEqual({
    stormglass: 2,
    functions: [],
    dags: [],
    triggers: [],
    secrets: [],
  });
  for (const [id, own] of cases) {
    const answers = [];
    for (const [list, all] of Object.entries({ functions: [work], ...own }))
      for (const { name, ...body } of all)
        answers.push(await space.ask('PUT', `${list}/${name}`, body));
    expect(answers.at(-1).detail, id).toContain(`[${id}]`);
  }
});

test('what may still take effect is only a warning', async () => {
  await using space = await start();
  await space.ask('PUT', 'keys/order:1', { value: { at: 1 } });
  const answer = await space.deploy({
    functions: [{ ...work, env: { TZ: 'UTC' } }, code('alarm', '(failure) => failure')],
    dags: [flow()],
    triggers: [{ name: 'alarm', function: 'alarm', failure: { function: 'work' } }],
    ...index('order:', 'time'),
  });
  expect(answer).toMatchObject({
    triggerWarnings: [
      { trigger: 'alarm', detail: expect.stringContaining('not the runs of the DAG flow') },
    ],
    indexWarnings: [
      { index: 'i', detail: expect.stringContaining('No key under "order:" has a value at time') },
    ],
  });
  expect(answer.warnings).toBeUndefined();
});

test('a deploy and its dry run list each setting that changes, and no default that is only stated', async () => {
  await using space = await start();
  const alarm = { name: 'alarm', function: 'work' };
  const stated = { rollbackOn4xx: false, rollbackOn5xx: false };
  await space.deploy({
    functions: [{ ...work, timeoutMs: 500, onMismatch: 'stop', env: { STAGE: 'test' } }],
    dags: [{ ...flow(), onMismatch: 'send' }],
    triggers: [
      {
        name: 't',
        dag: 'flow',
        http: { ...http, ...stated },
        open: 'defaults',
        publicAddress: true,
      },
      { ...alarm, failure: { status: 'failed' } },
    ],
  });
  const next = {
    functions: [work],
    dags: [{ ...flow(), consistency: 'causal' }],
    triggers: [
      { name: 't', dag: 'flow', http },
      { ...alarm, failure: {} },
    ],
  };
  for (const query of ['?dryRun=true', ''])
    expect((await space.deploy(next, query)).settingChanges).toEqual([
      { name: 'functions/work', setting: 'timeoutMs', from: 500, to: 10_000 },
      { name: 'functions/work', setting: 'env.STAGE', from: 'test' },
      { name: 'dags/flow', setting: 'consistency', to: 'causal' },
      { name: 'dags/flow', setting: 'onMismatch', from: 'send', to: 'stop' },
      { name: 'triggers/t', setting: 'rollbackOn5xx', from: false, to: true },
      { name: 'triggers/t', setting: 'rollbackOn4xx', from: false },
      { name: 'triggers/t', setting: 'open', from: 'defaults', to: [] },
      { name: 'triggers/alarm', setting: 'failure.status', from: 'failed' },
    ]);
  expect(await space.deploy(next)).toMatchObject({ created: [], updated: [] });
});

test.each(['by-sku', 'by-time'])(
  'a rollback brings back its index, after %s has taken its place',
  async (name) => {
    await using space = await start();
    await space.ask('PUT', 'keys/order:1', { value: { at: 1, items: [{ sku: 'tea' }] } });
    await space.ask('PUT', 'keys/order:2', { value: { at: 2, items: [{ sku: 'mug' }] } });
    const version = (used: string, field: string) => ({
      functions: [
        code(
          'list',
          `async (cloud) => (await cloud.query({ index: '${used}' })).rows.map(({ key }) => key) // ${field}`,
        ),
      ],
      indexes: [{ name: used, prefix: 'order:', fields: [field] }],
    });
    const listed = async () => (await space.ask('POST', 'functions/list/invocations', {})).result;
    await space.deploy(version('by-time', 'at'));
    await space.send('DELETE', '/api/v1/indexes/by-time');
    await space.deploy(version(name, 'items[0].sku'));
    expect(await listed()).toEqual(['order:2', 'order:1']);
    const outcome = name === 'by-time' ? 'updated' : 'created';
    expect((await space.ask('POST', 'bundles/rollback?dryRun=true'))[outcome]).toContain(
      'indexes/by-time',
    );
    expect(await listed()).toEqual(['order:2', 'order:1']);
    await space.ask('POST', 'bundles/rollback');
    expect(await listed()).toEqual(['order:1', 'order:2']);
  },
);
