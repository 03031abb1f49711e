import type { AdapterSettings } from '../host/analyze-function.ts';
import { describe, expect, test } from 'vitest';
import * as azure from './azure.ts';
import * as fetchForm from './fetch.ts';
import * as google from './google.ts';
import * as knative from './knative.ts';
import * as lambda from './lambda-1.ts';
import * as openfaas from './openfaas.ts';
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

test('lambda-1.0 has the fields of that format, and headers in both spellings', async () => {
  const event = await callerOf(lambda)((one) => one, request('{}'));
  expect(event).toMatchObject({
    httpMethod: 'POST',
    resource: '/shop/{id}',
    queryStringParameters: { tag: 'b' },
    multiValueQueryStringParameters: { tag: ['a', 'b'] },
    requestContext: { identity: { sourceIp: '192.0.2.1' } },
    body: '{}',
  });
  expect([event.headers.cookie, event.headers['Content-Type']]).toEqual([
    'a=1; b=2',
    'application/json',
  ]);
  expect(await callerOf(lambda)((one) => one, { path: 1 })).toEqual({ path: 1 });
});

describe('openwhisk', () => {
  const action = (own: Own, isAlsoPlain = false, ports = ['params']) =>
    openwhisk.adapt(own as Loose, { form: 'openwhisk', ports, isAlsoPlain });

  test('a web action gets query, body and path as parameters, which cannot forge its own', async () => {
    const params = await action((all) => all)(request('{"tag":"c","__ow_method":"put"}'));
    expect(params).toMatchObject({
      tag: 'c',
      id: '7',
      __ow_method: 'post',
      __ow_path: '/items/a%20b',
    });
  });

  test('a result with only `headers` and `body` is a response, and `error` fails', async () => {
    const image = { headers: { 'content-type': 'image/png' }, body: '/wAB' };
    expect(await action(() => image)(request())).toMatchObject({ ...image, isBase64Encoded: true });
    expect(await action(() => ({ error: { statusCode: 400 } }))(request())).toHaveProperty(
      'statusCode',
      400,
    );
    await expect(action(() => ({ error: 'no' }))({})).rejects.toThrow('no');
  });

  test('a port of its own wins over the whole', async () => {
    expect(await action((all) => all, false, ['params', 'a'])({ a: 1, b: 1 }, 2)).toEqual({
      a: 2,
      b: 1,
    });
  });

  test('`main(params)` still takes a value for its port, and returns anything', async () => {
    const main = action((value) => ({ body: value, error: 1 }), true);
    expect(await main(request('{"params":[1]}'))).toEqual({ body: [1], error: 1 });
    expect(await main(5)).toEqual({ body: 5, error: 1 });
  });
});

describe('google', () => {
  const call = callerOf(google);

  test('`req` has the parsed body and the path below the endpoint', async () => {
    const own: Own = (req, res) =>
      res.json([req.path, req.query, req.body, req.get('Host'), req.cloud]);
    const { body } = await call(own, request('a=%C3%B6', 'application/x-www-form-urlencoded'));
    expect(JSON.parse(body)).toEqual([
      '/items/a%20b',
      { tag: ['a', 'b'] },
      { a: 'ö' },
      'shop.example',
      cloud,
    ]);
    expect(await call(own, request('{'))).toHaveProperty('statusCode', 400);
  });

  test.each<[Own, object]>([
    [(_, res) => res.status(204).send(''), { statusCode: 204, body: '' }],
    [(_, res) => res.redirect('/ö'), { statusCode: 302, headers: { location: '/%C3%B6' } }],
    [
      (_, res) => res.writeHead(201, { a: 1 }).write('x') && res.end('y'),
      { statusCode: 201, body: 'xy' },
    ],
    [(_, res) => void Promise.resolve().then(() => res.sendStatus(404)), { body: 'Not Found' }],
    [
      (_, res) => res.cookie('a', 'b c', { maxAge: 2000, httpOnly: true }).end(),
      { headers: { 'set-cookie': 'a=b%20c; Max-Age=2; Path=/; HttpOnly' } },
    ],
  ])('`res` answers: %s', async (own, expected) => {
    expect(await call(own, request())).toMatchObject(expected);
  });

  test('a registered function for events gets a CloudEvent', async () => {
    google.standIn.cloudEvent('on', (event: Loose) => [event.specversion, event.data]);
    expect(await call(undefined, { a: 1 }, { registered: { name: 'on' } })).toEqual([
      '1.0',
      { a: 1 },
    ]);
    expect(() => call(undefined, {}, { registered: { name: 'off' } })).toThrow('registers on.');
  });
});

describe('azure', () => {
  const call = callerOf(azure);

  test.each<Own>([
    async (context, req) => void (context.res = { status: 201, body: req.body }),
    async (context, req) => void Object.assign(context.res, { status: 201, body: req.body }),
    async (context, req) => void (context.bindings.res = { status: 201, body: req.body }),
    async (_, req) => ({ status: 201, body: req.body }),
    (context) => void Promise.resolve().then(() => context.res.status(201).json(context.req.body)),
    (context, req) =>
      void Promise.resolve().then(() =>
        context.done(null, { res: { status: 201, body: req.body } }),
      ),
  ])('model 3 answers: %s', async (own) => {
    const answer = await call(own, request('{"a":1}'), { takesCallback: true });
    expect(answer).toMatchObject({ statusCode: 201, body: '{"a":1}' });
  });

  test('model 4 has its methods, and the parameters of its route', async () => {
    const handler: Own = async (asked) => ({
      jsonBody: [asked.params, asked.query.get('tag'), await asked.json()],
    });
    azure.standIn.app.http('items', { methods: ['POST'], route: 'items/{item}', handler });
    const settings = { registered: { name: 'items' } };
    const { body } = await call(undefined, request('1'), settings);
    expect(JSON.parse(body)).toEqual([{ id: '7', item: 'a b' }, 'a', 1]);
    expect(await call(undefined, request(), settings)).toHaveProperty('statusCode', 405);
  });

  test('a timer gets its time', async () => {
    const timer = await call(async (_, given) => given, DUE, { takesValue: true });
    expect(timer).toMatchObject({ isPastDue: false, scheduleStatus: { last: DUE.time } });
  });
});

test.each<[Own, object]>([
  [
    async (event, context) => context.status(201).succeed(event.body),
    { statusCode: 201, body: '[1]' },
  ],
  [async (_, context) => context.status(403).fail('no'), { statusCode: 403, body: 'no' }],
  [
    (_, context) => void Promise.resolve().then(() => context.headers({ a: 1 }).succeed('x')),
    { headers: { a: '1' } },
  ],
  [async (event) => event.path, { statusCode: 200, body: '/items/a%20b' }],
])('openfaas answers: %s', async (own, expected) => {
  expect(await callerOf(openfaas)(own, request('[1]'))).toMatchObject(expected);
});

test.each<[Own, object]>([
  [(_, body) => ({ body, statusCode: 201 }), { statusCode: 201, body: '[1]' }],
  [
    (context) => ({ query: context.query }),
    { statusCode: 200, body: '{"query":{"tag":["a","b"]}}' },
  ],
  [() => undefined, { statusCode: 204 }],
  [
    () => Promise.reject(Object.assign(new Error('no'), { code: 451 })),
    { statusCode: 451, body: 'no' },
  ],
  [
    (context, body) => context.cloudEventResponse(body).type('echo').response(),
    { headers: { 'ce-type': 'echo' }, body: '[1]' },
  ],
])('knative answers: %s', async (handle, expected) => {
  expect(await callerOf(knative)({ handle }, request('[1]'))).toMatchObject(expected);
});

test('a parameter `cloud` gets the state wherever it stands', async () => {
  const own: Own = (_req, state, res) => res.json(state);
  expect(await callerOf(google)(own, {}, { cloudPosition: 1 })).toEqual(cloud);
});
