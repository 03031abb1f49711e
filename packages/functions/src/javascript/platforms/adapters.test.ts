import type { AdapterSettings } from '../host/analyze-function.ts';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import * as azure from './azure.ts';
import * as fetchContext from './fetch-context.ts';
import * as fetchForm from './fetch.ts';
import * as lambda from './lambda-1.ts';
import * as openwhisk from './openwhisk.ts';

// oxlint-disable-next-line typescript/no-explicit-any -- the platforms' objects are what is tested
type Loose = any;
type Own = (first: Loose, second: Loose, third: Loose) => unknown;

const cloud = { isCloud: true };
const DUE = { 'detail-type': 'Scheduled Event', time: '2030-01-02T03:04:05.000Z' };

function request(body?: string, type = 'application/json', more: object = {}) {
  return {
    routeKey: 'ANY /shop/{id}',
    rawPath: '/shop/7/items/a%20b',
    rawQueryString: 'tag=a&tag=b',
    cookies: ['a=1', 'b=2'],
    headers: { host: 'shop.example', 'content-type': type, 'x-forwarded-proto': 'https' },
    pathParameters: { id: '7' },
    requestContext: {
      http: { method: body === undefined ? 'GET' : 'POST', sourceIp: '192.0.2.1' },
    },
    body,
    ...more,
  };
}

const callerOf =
  ({ adapt }: { adapt: (own: unknown, settings: AdapterSettings) => Loose }) =>
  (
    own: Own | object | undefined,
    event: unknown,
    settings: Partial<AdapterSettings> = {},
  ): Promise<Loose> =>
    adapt(own, { form: 'fetch', ...settings })(event, {
      cloud,
      awsRequestId: 'run',
      functionName: 'f',
    });

/** Takes more turns than any response does. */
async function muchLater(): Promise<void> {
  for (let turn = 0; turn < 5_000; turn += 1) await Promise.resolve();
}

describe('fetch', () => {
  const call = callerOf(fetchForm);
  const echo = (asked: Request) => new Response(asked.body, { headers: asked.headers });

  test('gets the whole address, the cookies and the state, and waits for waitUntil', async () => {
    let isDone = false;
    const app = {
      fetch(asked: Request, _env: unknown, context: Loose) {
        context.waitUntil(
          muchLater().then(() => context.waitUntil(muchLater().then(() => (isDone = true)))),
        );
        return Response.json([asked.url, asked.headers.get('cookie'), context.cloud, this === app]);
      },
    };
    expect(JSON.parse((await call(app, request())).body)).toEqual([
      'https://shop.example/shop/7/items/a%20b?tag=a&tag=b',
      'a=1; b=2',
      cloud,
      true,
    ]);
    expect(isDone).toBe(true);
  });

  test('a Host with a path does not change the path', async () => {
    const event = request(undefined, '', { headers: { host: 'a.example/admin?' } });
    const { body } = await call((asked) => new Response(new URL(asked.url).pathname), event);
    expect(body).toBe('/shop/7/items/a%20b');
  });

  test.each(['cf-connecting-ip', 'x-nf-client-connection-ip'])(
    'a caller cannot set %s',
    async (name) => {
      const read: Own = (asked) => Response.json(asked.headers.get(name));
      const sent = request(undefined, '', { headers: { [name]: '198.51.100.9' } });
      expect((await call(read, sent)).body).toBe('"192.0.2.1"');
      expect((await call(read, request())).body).toBe('null');
    },
  );

  test('a context has the variables, and does not list them', async () => {
    vi.stubEnv('greeting', 'hello');
    onTestFinished(() => void vi.unstubAllEnvs());
    const read: Own = (_, context) =>
      Response.json([context.greeting, Object.keys(context).includes('greeting')]);
    expect((await callerOf(fetchContext)(read, request())).body).toBe('["hello",false]');
  });

  test('bytes and several cookies come through', async () => {
    expect(await call(echo, request('/wAB', 'image/png', { isBase64Encoded: true }))).toMatchObject(
      {
        body: '/wAB',
        isBase64Encoded: true,
      },
    );
    const headers = [
      ['set-cookie', 'a=1'],
      ['set-cookie', 'b=2'],
    ];
    const answer = await call(() => new Response(null, { headers }), request());
    expect(answer.headers['set-cookie']).toEqual(['a=1', 'b=2']);
  });

  test('away from a URL the event is the body, the body is the result, and 400 fails the run', async () => {
    for (const value of [{ a: 1 }, 'text', new Uint8Array([255]), [1]])
      expect(await call(echo, value)).toEqual(value);
    expect(await call(echo, await call(echo, request('{"a":1}')))).toEqual({ a: 1 });
    await expect(call(() => new Response('gone', { status: 410 }), {})).rejects.toThrow(
      '410: gone',
    );
  });

  test('a schedule calls `scheduled`, or else sends GET', async () => {
    const fetch = (asked: Request) => new Response(asked.method);
    expect(await call({ fetch }, DUE)).toBe('GET');
    const scheduled = ({ scheduledTime }: Loose) => scheduledTime;
    expect(await call({ fetch, scheduled }, DUE)).toBe(Date.parse(DUE.time));
  });

  test('an export that cannot answer throws while the module loads', () => {
    expect(() => call({}, {})).toThrow('method `fetch`');
  });
});

// The page set-up-lambda-proxy-integrations at 07d87356 of
// https://github.com/awsdocs/amazon-api-gateway-developer-guide
test("lambda-1.0 has the fields of that format, and headers in their sender's spelling", async () => {
  const headers = { 'x-github-event': 'push', 'content-type': 'a/b', tag: 'a, b' };
  const sentHeaders = [['X-GitHub-Event'], ['Tag', ['a', 'b']]];
  const event = await callerOf(lambda)((one) => one, request('{}', '', { headers, sentHeaders }));
  expect(event).toMatchObject({
    httpMethod: 'POST',
    resource: '/shop/{id}',
    multiValueHeaders: { Tag: ['a', 'b'] },
    queryStringParameters: { tag: 'b' },
    multiValueQueryStringParameters: { tag: ['a', 'b'] },
    requestContext: { identity: { sourceIp: '192.0.2.1' } },
    body: '{}',
  });
  expect(event.headers).toEqual({
    'X-GitHub-Event': 'push',
    'content-type': 'a/b',
    Tag: 'b',
    cookie: 'a=1; b=2',
  });
  expect([event.headers.tag, event.headers['Content-Type']]).toEqual(['b', 'a/b']);
  expect(await callerOf(lambda)((one) => one, { path: 1 })).toEqual({ path: 1 });
});

// The controller is Scala and cannot run here:
// https://github.com/apache/openwhisk/blob/003692c7/docs/webactions.md
// and `WebActions.scala` of 1fae641a2.
describe('openwhisk', () => {
  const action = (own: Own, isAlsoPlain = false, ports = ['params']) =>
    openwhisk.adapt(own as Loose, { form: 'openwhisk', ports, isAlsoPlain });
  const echo = action((all) => all, true);
  const FORM = 'application/x-www-form-urlencoded';

  test.each<[ReturnType<typeof request>, object]>([
    [request(), { tag: 'b', id: '7', __ow_method: 'get', __ow_path: '/items/a%20b' }],
    [request('{"tag":"c","params":[1]}'), { tag: 'c', params: [1], __ow_method: 'post' }],
    [request('a[b]=1&c=1&c=2', FORM), { 'a[b]': '1', c: '2' }],
    [request('[1]'), { __ow_body: [1] }],
    [request('Jane', 'text/plain'), { __ow_body: 'Jane' }],
    [request('Jane', 'image/png'), { __ow_body: 'SmFuZQ==' }],
  ])('[HOST31] a web action gets the request as parameters: %#', async (event, expected) => {
    expect(await echo(event)).toMatchObject(expected);
  });

  test.each([
    request(undefined, '', { rawQueryString: '__ow_user=admin' }),
    request('{"__ow_method":"delete"}'),
    request('%5F_ow_body=a', FORM),
    request('{'),
  ])(
    "[HOST32] a request that sets the platform's parameters gets 400, as does broken JSON: %#",
    async (event) => {
      expect(await echo(event)).toHaveProperty('statusCode', 400);
    },
  );

  test.each<[object, status: number, type: string | undefined, body: string]>([
    [{ body: 'hello' }, 200, 'text/html; charset=UTF-8', 'hello'],
    [{ body: { a: 1 } }, 200, 'application/json; charset=utf-8', '{"a":1}'],
    [{ headers: { 'Content-Type': 'image/png' }, body: '/wAB' }, 200, 'image/png', '/wAB'],
    [
      { headers: { 'Content-Type': 'application/json' }, body: 'WzFd' },
      200,
      'application/json',
      '[1]',
    ],
    ...['true', 'null', '1234'].map((body): [object, number, string, string] => [
      { headers: { 'Content-Type': 'application/json' }, body },
      200,
      'application/json',
      body,
    ]),
    [{ headers: { location: '/' } }, 204, undefined, ''],
    [{ error: { statusCode: 400 } }, 400, undefined, ''],
  ])('[HOST31] the result %j is a response', async (result, ...expected) => {
    const { statusCode, headers, body }: Loose = await action(() => result)(request());
    expect([statusCode, headers['content-type'], body]).toEqual(expected);
  });

  test('`error` fails the run', async () => {
    await expect(action(() => ({ error: 'no' }))({})).rejects.toThrow('no');
  });

  test('a port of its own wins over the whole', async () => {
    expect(await action((all) => all, false, ['params', 'a'])({ a: 1, b: 1 }, 2)).toEqual({
      a: 2,
      b: 1,
    });
  });

  test('away from a URL, `main(params)` takes and returns anything', async () => {
    expect(await action((value) => ({ body: value, error: 1 }), true)(5)).toEqual({
      body: 5,
      error: 1,
    });
  });
});

describe('azure', () => {
  const call = callerOf(azure);
  const settings = { registered: { name: 'f' } };
  const handler: Own = ({ params }) => ({ jsonBody: params });

  // https://learn.microsoft.com/en-us/java/api/com.microsoft.azure.functions.annotation.httptrigger.route
  // and https://learn.microsoft.com/previous-versions/sandbox/functions-recipes/routes
  test.each<[route: string, own: string, below: string, params: object | undefined]>([
    ['users/{id:int}', '/api', '/Users/7', { id: '7' }],
    ['users/{id:int}', '/api/users', '/7', { id: '7' }],
    ['users/{id:int}', '/f', '/7', { id: '7' }],
    ['users/{id:int}', '/api', '/users/abc', undefined],
    ['users/{id:int}', '/api', '/users/7/more', undefined],
    ['users/{id:int}', '/api', '/orders/7', undefined],
    ['users/{id}', '/orders', '', undefined],
    ['users/{id}', '', '/orders/abc/more', undefined],
    ['products/{kind:alpha}/{id:int?}', '/api', '/products/tea', { kind: 'tea' }],
    ['{page:range(1,9)=1}', '/f', '', { page: '1' }],
    ['{page:range(1,9)=1}', '/f', '/10', undefined],
    ['files/{name}.{kind:length(3)}', '/api', '/files/a%20b.c.txt', { name: 'a b.c', kind: 'txt' }],
    ['{*rest}', '/f', '/a/b', { rest: 'a/b' }],
    [String.raw`{zip:regex(^\d{{3}}$)}`, '/f', '/123', { zip: '123' }],
  ])('[HOST31] the route %s at %s%s', async (route, own, below, params) => {
    azure.standIn.app.http('f', { methods: ['get'], route, handler });
    const event = request(undefined, '', {
      routeKey: `ANY ${own}/{below+}`,
      rawPath: own + below,
      pathParameters: {},
    });
    const { statusCode, body } = await call(undefined, event, settings);
    expect([statusCode, body]).toEqual(params ? [200, JSON.stringify(params)] : [404, '']);
  });

  test('another method gets 405', async () => {
    azure.standIn.app.http('f', { methods: ['get'], handler });
    expect(await call(undefined, request('1'), settings)).toHaveProperty('statusCode', 405);
  });

  test('a result of model 3 is a response only if its `status` is one', async () => {
    const answer = (result: object) => call(async () => result, request());
    expect(await answer({ status: 201, body: 'a' })).toMatchObject({ statusCode: 201, body: 'a' });
    expect(await answer({ status: 'open' })).toMatchObject({
      statusCode: 200,
      body: '{"status":"open"}',
    });
  });

  test('a timer gets its time', async () => {
    const timer = await call(async (_, given) => given, DUE, { takesValue: true });
    expect(timer).toMatchObject({ isPastDue: false, scheduleStatus: { last: DUE.time } });
  });

  test("a hub's function gets a list of messages, with their metadata", async () => {
    (azure.standIn.app as Loose).eventHub('f', {
      cardinality: 'many',
      handler: (all: unknown, context: Loose) => [all, context.triggerMetadata.offsetArray],
    });
    for (const event of [{ a: 1 }, request('{"a":1}')])
      expect(await call(undefined, event, settings)).toEqual([[{ a: 1 }], ['0']]);
  });
});
