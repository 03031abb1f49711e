/**
 * The form `azure` beside releases 3 and 4 of `@azure/functions`: each request goes to both. Azure's host is
 * .NET and cannot run here, so this test gives the libraries its messages. adapters.test.ts has the routes,
 * which the host matches.
 */
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { compileFunction } from 'node:vm';
import { describe, expect, test } from 'vitest';
import {
  type Answer,
  answerOf,
  type Asked,
  deployed,
  form,
  HOST,
  json,
  type Loose,
  methodOf,
  ofRow,
  type Own,
  type Row,
  tableSource,
  typed,
} from './testkit/both-sides.ts';

/** Loads a release with the module that Azure's worker provides. */
function load(name: string) {
  const path = createRequire(import.meta.url).resolve(name);
  const found: Loose = { module: { exports: {} } };
  const core = {
    setProgrammingModel: (model: unknown) => void (found.model = model),
    registerFunction: (metadata: unknown) => void (found.metadata = metadata),
  };
  const require = (specifier: string) =>
    specifier === '@azure/functions-core' ? core : createRequire(path)(specifier);
  compileFunction(readFileSync(path, 'utf8'), ['module', 'require'])(found.module, require);
  return found;
}

async function askLibrary({ model, metadata }: Loose, asked: Asked, own: Own): Promise<Answer> {
  const url = new URL(`http://${HOST}/shop${asked.path ?? ''}`);
  const http = {
    method: methodOf(asked),
    url: url.href,
    headers: asked.headers,
    query: Object.fromEntries(url.searchParams),
    body: asked.body === undefined ? undefined : { bytes: Buffer.from(asked.body) },
  };
  const request = {
    invocationId: '1',
    inputData: [{ name: Object.keys(metadata.bindings)[0], data: { http } }],
  };
  const invocation = model.getInvocationModel({
    invocationId: '1',
    metadata,
    request,
    log: () => undefined,
  });
  const { context, inputs } = await invocation.getArguments();
  const result = await invocation.invokeFunction(context, inputs, own);
  const { returnValue, outputData } = await invocation.getResponse(context, result);
  const {
    statusCode,
    headers = {},
    body = {},
  } = (returnValue ?? outputData[0]?.data)?.http ?? { statusCode: 204 };
  const named = Object.entries(headers).map(([name, value]) => [name.toLowerCase(), value]);
  const bytes = Buffer.from(body.string ?? body.json ?? body.bytes ?? '');
  return answerOf(Number(statusCode ?? 200), Object.fromEntries(named), bytes);
}

/** Where the library names no type, the host chooses one. */
const asTheHostGetsIt = (answer: Answer, expected: Answer): Answer => ({
  ...answer,
  headers: {
    ...answer.headers,
    'content-type': expected.headers['content-type'] && answer.headers['content-type'],
  },
});

const MULTIPART = typed(
  'multipart/form-data; boundary=b',
  '--b\r\nContent-Disposition: form-data; name="a"; filename="a.txt"\r\nContent-Type: text/plain\r\n\r\n1\r\n--b--\r\n',
);

describe('model 3', async () => {
  const echo: Own = async (context, req) => void (context.res = { body: [req.body, req.rawBody] });
  const parts: Own = async (context, req) =>
    void (context.res = { body: [...req.parseFormBody()] });
  const rows: readonly Row[] = [
    ['JSON', json({ a: 'ö' }), echo],
    ['broken JSON', typed('application/json', '{'), echo],
    ['JSON as text', typed('text/plain', '[1]'), echo],
    ['bytes', typed('application/octet-stream', 'ab'), echo],
    ['a form', form('a=1&a=2'), parts],
    ['a multipart form', MULTIPART, parts],
    ['the address', { path: '/a?b=c' }, async ({ res }, req) => res.json([req.url, req.query])],
    ['fields', {}, async ({ res }) => void Object.assign(res, { status: 201, body: 'a' })],
    [
      'methods',
      {},
      async ({ res }) => void res.status(201).set('A', 'b').type('text/csv').send('a'),
    ],
    ['sendStatus', {}, async ({ res }) => void res.sendStatus(404)],
    ['a binding', {}, async ({ bindings }) => void (bindings.res = { status: '202', body: [1] })],
    ['a result', {}, async () => ({ res: { statusCode: 201, headers: { a: 1 } } })],
    ['done', {}, ({ done }) => void setImmediate(() => done(null, { res: { body: 'late' } }))],
    ['a late answer', {}, ({ res }) => void setImmediate(() => res.json({ a: 1 }))],
    ['no answer', {}, async () => undefined],
  ];
  const table = tableSource(rows, 'context, req', "req.headers['x-row']");
  const ours = await deployed(
    `module.exports = (context, req) => (context.done, ${table})(context, req)`,
    { form: 'azure' },
  );
  const library = load('azure-functions-3');
  library.module.exports.setup();
  const bindings = {
    req: { type: 'httpTrigger', direction: 'in' },
    res: { type: 'http', direction: 'out' },
  };

  test.each(rows)('[HOST31] %s', async (name, asked, own) => {
    const expected = await askLibrary({ ...library, metadata: { bindings } }, asked, own);
    expect(asTheHostGetsIt(await ours.ask(ofRow(name, asked)), expected)).toEqual(expected);
  });
});

describe('model 4', async () => {
  const rows: readonly Row[] = [
    ['JSON', json({ a: 'ö' }), async (request) => ({ jsonBody: await request.clone().json() })],
    ['a form', MULTIPART, async (request) => ({ body: (await request.formData()).get('a').name })],
    [
      'the address',
      { path: '/a?b=c' },
      (request) => ({ jsonBody: [request.url, request.clone().query.get('b')] }),
    ],
    [
      'the context',
      {},
      (request, context) => ({
        jsonBody: [request.user, context.functionName, context.extraInputs.get('a')],
      }),
    ],
    ['an object as the body', {}, () => ({ status: 201, headers: { A: 'b' }, body: { a: 1 } })],
    ['bytes', {}, () => ({ body: new Uint8Array([255]) })],
    ['not modified', {}, () => ({ status: 304, jsonBody: 1 })],
    ['no result', {}, () => undefined],
  ];
  const table = tableSource(rows, 'request, context', "request.headers.get('x-row')");
  const ours = await deployed(
    `require('@azure/functions').app.http('shop', { handler: ${table} })`,
  );
  const library = load('@azure/functions');
  library.module.exports.app.http('shop', { handler: () => undefined });

  test.each(rows)('[HOST31] %s', async (name, asked, own) => {
    expect(await ours.ask(ofRow(name, asked))).toEqual(await askLibrary(library, asked, own));
  });
});
