/**
 * Deploys a function of each form, calls it in every way, and fills the table of
 * docs/guides/other-platforms.md. With `--update-snapshots` it rewrites that table.
 */
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { get } from 'node:http';
import { json } from 'node:stream/consumers';
import * as sdk from '@stormglass/client';
import { ApiDriver } from '../drivers/api-driver.ts';
import { startCommand, writeFiles } from '../drivers/command-process.ts';
import { expect, test } from '../fixtures/contract-fixture.ts';

const PAGE = new URL('../../docs/guides/other-platforms.md', import.meta.url);
const HEAD = '| Platform | `form` | A function that echoes its input |';

const SAMPLES: readonly (readonly [platform: string, source: string])[] = [
  [
    'Hono, Workers, Deno, Bun',
    'export default { fetch: (request, env, context) => new Response(request.body) }',
  ],
  ['Lambda', 'export const anyName = async (event, context) => event.body ?? event'],
  [
    'Lambda, REST API',
    'exports.handler = (event, context, done) => done(null, event.httpMethod ? event.body : event)',
  ],
  ['OpenWhisk', 'function main({ name }) { return { name } }'],
  ['Google', 'exports.echo = (req, res) => res.json(req.body)'],
  [
    'Google',
    "import { http } from '@google-cloud/functions-framework'; http('echo', (req, res) => res.send(req.body))",
  ],
  [
    'Azure, model 3',
    'module.exports = async (context, req) => { context.res = { body: req.body } }',
  ],
  [
    'Azure, model 4',
    "require('@azure/functions').app.post('echo', async (request) => ({ body: await request.text() }))",
  ],
  [
    'OpenFaaS',
    'module.exports = async (event, context) => context.status(200).succeed(event.body)',
  ],
  ['Knative', 'export const handle = async (context, body) => ({ body })'],
];

/** The forms of the samples whose source does not show it. */
const STATED = {
  f1: 'lambda',
  f2: 'lambda-1.0',
  f3: 'openwhisk',
  f4: 'google',
  f6: 'azure',
  f8: 'openfaas',
  f9: 'knative',
  hook: 'lambda-1.0',
};

const endpoint = (name: string, path = `/${name}`) => ({
  function: name,
  http: { method: 'ANY', path, auth: 'none' },
});

const FOLDER: Record<string, string | object> = {
  'functions/person.js': "export default () => ({ name: 'Ada' })",
  'functions/app.js': `export default { fetch(request, env, { cloud, waitUntil }) {
    waitUntil(cloud.sleep(5).then(() => cloud.put('seen', env.SHOP)));
    return new Response(new URL(request.url).pathname);
  } }`,
  'triggers/app.json': endpoint('app', '/app/{rest+}'),
  'functions/aws.js': `export const other = (e) => 1;
    export const show = (e) => e.body && [e.body, e.isBase64Encoded, e.requestContext.http.sourceIp];`,
  'triggers/aws.json': endpoint('aws'),
  'functions/hook.js': `exports.handler = async ({ headers, multiValueHeaders }) =>
    ({ statusCode: 200, body: JSON.stringify([headers['X-GitHub-Event'], multiValueHeaders.Tag]) })`,
  'triggers/hook.json': endpoint('hook'),
  'functions/cached.js': "import { load } from '../lib/load.js'; export default { fetch: load }",
  'lib/load.js': '\nexport const load = (request) => caches.default.match(request)',
  'stormglass.json': {
    functions: {
      ...Object.fromEntries(Object.entries(STATED).map(([name, form]) => [name, { form }])),
      app: { env: { SHOP: 'tea' } },
      aws: { export: 'show', form: 'lambda' },
    },
  },
};

const portOf = (platform: string): string => (platform === 'OpenWhisk' ? 'params' : 'event');

for (const [at, [platform, source]] of SAMPLES.entries()) {
  const name = `f${at}`;
  FOLDER[`functions/${name}.js`] = source;
  FOLDER[`triggers/${name}.json`] = endpoint(name);
  FOLDER[`triggers/due-${name}.json`] = { function: name, schedule: { at: '2020-01-01T00:00Z' } };
  FOLDER[`dags/to-${name}.json`] = {
    nodes: [
      { id: 'person', function: 'person' },
      { id: name, function: name },
    ],
    edges: [{ from: 'person', to: name, parameter: portOf(platform) }],
  };
}

const SENT = '{"name":"Ada"}';
const textOf = (result: unknown): string =>
  typeof result === 'string' ? result : JSON.stringify(result);

async function rowOf(api: ApiDriver, url: string, at: number): Promise<string> {
  const [[platform, source], name] = [SAMPLES[at]!, `f${at}`];
  const init = { method: 'POST', headers: { 'content-type': 'application/json' }, body: SENT };
  const answered = await (await fetch(`${url}/${name}`, init)).text();
  const dueRuns = async () =>
    (await sdk.unwrap(sdk.listInvocations(api.client, { trigger: `due-${name}` }))).invocations;
  await expect.poll(dueRuns).toHaveLength(1);
  const due = await api.awaitInvocation((await dueRuns())[0]!.invocation);
  const invoked = await api.invokeFunction(name, { [portOf(platform)]: JSON.parse(SENT) });
  const inDag = await api.invokeDag(`to-${name}`, {});
  expect([answered, due.status, textOf(invoked.result), textOf(inDag.result)], source).toEqual([
    SENT,
    'succeeded',
    SENT,
    SENT,
  ]);
  const { runsAs } = await sdk.unwrap(sdk.getFunction(api.client, name));
  const cells = [platform, `\`${runsAs}\``, `\`${source}\``];
  return `| ${cells.join(' | ')} |`;
}

test.use({ serverEnv: { TRUSTED_PROXIES: '127.0.0.0/8', WORKERS: '1' } });

test('the functions of other platforms run unchanged', async ({ ownServer }) => {
  const api = new ApiDriver(ownServer.url);
  const folder = test.info().outputPath('folder');
  writeFiles(folder, FOLDER);
  const run = (...args: string[]) => startCommand(args, { STORMGLASS_URL: ownServer.url }).ended;
  const deployed = await run('deploy', folder);
  expect(deployed.code, deployed.stderr).toBe(0);
  expect(deployed.stderr.match(/.*warning: \w+/gu)).toEqual(['lib/load.js:2:34: warning: caches']);
  expect((await sdk.unwrap(sdk.getFunction(api.client, 'cached'))).warnings).toMatchObject([
    { file: '../lib/load.js', line: 2 },
  ]);
  const url = new URL((await sdk.unwrap(sdk.getTrigger(api.client, 'aws'))).url!).origin;

  await test.step('each form, called in each way', async () => {
    const rows = await Promise.all(SAMPLES.map((_, at) => rowOf(api, url, at)));
    const table = [HEAD, `${'|---'.repeat(3)}|`, ...rows, ''].join('\n');
    const page = readFileSync(PAGE, 'utf8');
    const shown = /^(?:\|.*\n)+/u.exec(page.slice(page.indexOf(HEAD)))?.[0] ?? '';
    if (test.info().config.updateSnapshots === 'changed')
      writeFileSync(
        PAGE,
        page.replace(shown, () => table),
      );
    else expect(shown).toBe(table);
  });

  await test.step('an app has all paths below its endpoint, its env and the state', async () => {
    for (const path of ['/app', '/app/a/b'])
      expect(await (await fetch(url + path)).text()).toBe(path);
    // The work of `waitUntil` commits after the response.
    await expect.poll(() => api.key('seen').catch(() => undefined)).toMatchObject({ value: 'tea' });
    expect((await fetch(`${url}/f0/below`)).status).toBe(200);
    expect((await fetch(`${url}/f1/below`)).status).toBe(404);
  });

  await test.step('a handler gets what API Gateway gives it', async () => {
    const headers = { 'x-forwarded-for': '192.0.2.1' };
    const form = await fetch(`${url}/aws`, {
      method: 'POST',
      headers,
      body: new URLSearchParams('a=1'),
    });
    expect(await form.json()).toEqual([btoa('a=1'), true, '192.0.2.1']);
    const nothing = await fetch(`${url}/aws`);
    expect([nothing.status, await nothing.text()]).toEqual([200, 'null']);
  });

  await test.step('format 1.0 has headers as they were sent, and answers with JSON', async () => {
    const sent = get(`${url}/hook`, { headers: { 'X-GitHub-Event': 'push', Tag: ['a', 'b'] } });
    const [response] = await once(sent, 'response');
    expect([response.headers['content-type'], await json(response)]).toEqual([
      'application/json',
      ['push', ['a', 'b']],
    ]);
  });

  await test.step('an action takes any parameters by name', async () => {
    expect((await api.invokeFunction('f3', { name: 'Ada', other: 1 })).result).toEqual({
      name: 'Ada',
    });
  });

  await test.step('a deploy prints each change of form, and refuses an ambiguous one', async () => {
    writeFiles(folder, { 'functions/person.js': 'export default (event, context) => 1' });
    expect((await run('deploy', folder)).stderr).toMatch(/person\.js.*State its "form"/u);
    writeFiles(folder, { 'functions/person.js': 'export default { fetch: () => new Response() }' });
    const { stderr } = await run('deploy', folder);
    expect(stderr).toContain('functions/person: its form changes from ports to fetch.');
  });

  await test.step('an export keeps `export` and `form`', async () => {
    const exported = test.info().outputPath('exported');
    await run('export', exported);
    const { functions } = JSON.parse(readFileSync(`${exported}/stormglass.json`, 'utf8'));
    expect([functions.aws, functions.f4]).toEqual([
      { export: 'show', form: 'lambda' },
      { form: 'google' },
    ]);
  });

  await test.step('an Azure authLevel at a public endpoint is refused', async () => {
    writeFiles(folder, {
      'functions/guarded.js':
        "require('@azure/functions').app.http('a', { authLevel: 'admin', handler() {} })",
      'triggers/guarded.json': endpoint('guarded'),
    });
    expect((await run('deploy', folder)).stderr).toContain('authLevel');
    expect(await api.http.get('/api/v1/triggers/guarded')).toMatchObject({ status: 404 });
  });
});
