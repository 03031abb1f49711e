/** The blocks' functions on a real server, against a service that records what it gets. */
import {
  getKey,
  invokeFunction,
  putOutboundHosts,
  putSecret,
  putTrigger,
  unwrap,
} from '@stormglass/client';
import { beforeAll, describe, expect, test } from 'vitest';
import { startRealServer } from '../../base/backend/testkit/real-server.ts';
import { formOfReleased } from '../../base/document/released-forms.ts';
import { RUN_KEY, type Template } from '../../base/document/templates.ts';
import { sourceOfCode } from './block-sources.ts';
import { startRecordingService } from './testkit/recording-service.ts';
import released from './testkit/recorded-blocks.json' with { type: 'json' };

const { api } = await startRealServer();
const { host, ledger } = await startRecordingService();

beforeAll(async () => {
  await api.putFunction('request', sourceOfCode('request'));
  await api.putFunction('put', sourceOfCode('put-by-fields'));
  await api.putFunction('add', sourceOfCode('add'));
  await api.putFunction('form-request', sourceOfCode('form-request'));
  await api.putFunction('form-put', sourceOfCode('form-put'));
  await api.putFunction('plain', sourceOfCode('plain-request'));
  await unwrap(putOutboundHosts(api.client, [host]));
  await unwrap(putSecret(api.client, 'PAY', { value: 'made-up', hosts: [host] }));
});

const field = (...path: string[]) => ({ port: 'fields', path });

const portsOf = (templates: Record<string, Template>, given: object) => ({
  ...Object.fromEntries(Object.keys(templates).map((port) => [port, { $template: true }])),
  ...(Object.keys(templates).length > 0 && { templates }),
  ...given,
});

/** The arguments of today's function for what those of the released one say. */
function asForm(block: string, { fields, ...fixed }: object) {
  const node = { id: block, function: block, arguments: { body: null, ...fixed } };
  const form = formOfReleased(node, block, {
    edges: [{ from: 'request', to: block, parameter: 'fields' }],
  });
  return { form: { ...form, from: ['request'] }, from1: fields };
}

function callsOf(kind: 'released' | 'form') {
  /** Resolves to the error's detail, if the call fails. */
  async function call(block: string, templates: Record<string, Template>, given: object) {
    const ports = portsOf(templates, given);
    const [name, args] = kind === 'form' ? [`form-${block}`, asForm(block, ports)] : [block, ports];
    const response = await invokeFunction(api.client, name, { arguments: args });
    return response.ok ? undefined : response.problem.detail;
  }
  const post = (templates: Record<string, Template>, given: object) =>
    call(
      'request',
      { url: { text: [`http://${host}/`] }, ...templates },
      { method: 'POST', ...given },
    );
  return { call, post };
}

const { call, post } = callsOf('released');

const ODD = 'a"b/../c?d=&#\\ é';

describe.each(['released', 'form'] as const)('a %s block', (kind) => {
  const block = callsOf(kind);

  test('a field is encoded in a URL, and keeps its type in JSON', async () => {
    const fields = { odd: ODD, lines: 'a\r\nb', total: 5, none: null, buyer: { tags: ['x'] } };
    const names = ['odd', 'lines', 'total', 'none'].map(
      (name) => [name, { text: [field(name)] }] as const,
    );
    const templates = {
      url: { text: [`http://${host}/orders/`, field('odd'), '?note=', field('lines')] },
      headers: {
        members: [
          ['Authorization', { text: ['Bearer ', { secret: 'PAY' }] }],
          ['X-Total', { text: [field('total')] }],
        ],
      },
      body: {
        members: [
          ...names,
          ['tags', { text: [field('buyer', 'tags')] }],
          ['label', { text: ['no. ', field('total')] }],
        ],
      },
    } as const;
    expect(await block.post(templates, { fields })).toBeUndefined();
    expect(ledger).toMatchObject([
      {
        url: `/orders/${encodeURIComponent(ODD)}?note=a%0D%0Ab`,
        headers: {
          authorization: 'Bearer made-up',
          'x-total': '5',
          'idempotency-key': expect.any(String),
        },
        body: Buffer.from(
          JSON.stringify({
            odd: ODD,
            lines: 'a\r\nb',
            total: 5,
            none: null,
            tags: ['x'],
            label: 'no. 5',
          }),
        ),
      },
    ]);
  });

  test('a form is encoded as one', async () => {
    const headers = {
      members: [['Content-Type', { text: ['application/x-www-form-urlencoded'] }]],
    } as const;
    await block.post(
      { headers, body: { members: [['a', { text: [field('odd')] }]] } },
      { fields: { odd: ODD } },
    );
    await block.post({ headers, body: { text: ['a=', field('odd')] } }, { fields: { odd: ODD } });
    expect(ledger.map(({ body }) => [...new URLSearchParams(String(body))])).toEqual([
      [['a', ODD]],
      [['a', ODD]],
    ]);
  });

  const IN_PATH = { url: { text: [`http://${host}/orders/`, field('id')] } };

  test.each<[Record<string, Template>, unknown, string]>([
    [IN_PATH, undefined, 'The field id is missing'],
    [IN_PATH, null, 'no text or number'],
    [IN_PATH, { a: 1 }, 'no text or number'],
    [IN_PATH, '..', 'cannot stand in a path'],
    [IN_PATH, '', 'The field id is '],
    [{ url: { text: [`http://${host}`, field('id')] } }, '/', 'part of the host'],
    [{ headers: { members: [['X-Id', { text: [field('id')] }]] } }, '1\r\nX-Other: 2', 'line end'],
    [{ body: { members: [['id', { text: [field('id')] }]] } }, undefined, 'is missing'],
    [{ body: { members: [['id', { text: [field('id', 'constructor')] }]] } }, {}, 'is missing'],
  ])('with %j, the id %j fails the node and sends nothing', async (templates, id, reason) => {
    expect(await block.post(templates, { fields: { id } })).toContain(reason);
    expect(ledger).toEqual([]);
  });

  test('data that looks like a template is sent as it is', async () => {
    const body = { $template: true, text: [{ secret: 'PAY' }] };
    await block.post({}, { body });
    expect(ledger.map((entry) => String(entry.body))).toEqual([JSON.stringify(body)]);
  });

  test('a key has its field as it is, and none is written without it', async () => {
    const key = { text: ['order:', field('id')] };
    expect(await block.call('put', { key }, { value: 1, fields: { id: 17 } })).toBeUndefined();
    expect(await unwrap(getKey(api.client, 'order:17'))).toMatchObject({ value: 1 });
    expect(await block.call('put', { key }, { value: 1, fields: {} })).toContain('is missing');
    expect(await block.call('put', { key }, { value: 1, fields: { id: '' } })).toContain(
      'is empty',
    );
  });

  test('a field stands at any depth of a list, and stays data', async () => {
    const message = { members: [['content', { text: ['Sum up: ', field('odd')] }]] } as const;
    const lists = { items: [message, { items: [{ text: [field('total')] }, { value: null }] }] };
    await block.post(
      { body: { members: [['messages', lists]] } },
      { fields: { odd: ODD, total: 5 } },
    );
    expect(JSON.parse(String(ledger[0]?.body))).toEqual({
      messages: [{ content: `Sum up: ${ODD}` }, [5, null]],
    });
  });

  test('each run has a key of its own', async () => {
    const headers = { members: [['PayPal-Request-Id', { text: [RUN_KEY] }]] } as const;
    await block.post({ headers }, {});
    await block.post({ headers }, {});
    const keys = ledger.map((one) => one.headers['paypal-request-id']);
    expect(keys).toEqual(ledger.map((one) => one.headers['idempotency-key']));
    expect(new Set(keys).size).toBe(2);
  });
});

const JSON_TYPE = 'application/json';
const latin = (text: string) => Buffer.from(text, 'latin1');

const BODIES: readonly (readonly [type: string, bytes: Buffer, result: unknown])[] = [
  [
    JSON_TYPE,
    latin('{"id":7615917337495251231,"n":[1.5,-3]}'),
    { id: '7615917337495251231', n: [1.5, -3] },
  ],
  [JSON_TYPE, latin('[1e21,9007199254740991]'), [1e21, 9_007_199_254_740_991]],
  [JSON_TYPE, Buffer.from('\uFEFF{"a":"é"}'), { a: 'é' }],
  [`${JSON_TYPE}; charset=ISO-8859-15`, latin('"K\u00F6ln \u00A4"'), 'Köln €'],
  [`${JSON_TYPE}; charset=ISO-8859-1`, Buffer.from('"Köln"'), 'Köln'],
  ['text/plain; charset=utf-16', Buffer.from([0xfe, 0xff, 0, 0xe9]), 'é'],
  ['text/csv; charset=utf8mb4', Buffer.from('é,1'), 'é,1'],
  ['image/png', latin('\u0089PNG\0'), { $bytes: 'iVBORwA=' }],
  ['text/plain', latin('K\u00F6ln'), { $bytes: 'S/Zsbg==' }],
];

async function resultOf(name: string, type: string, bytes: Buffer) {
  const url = `http://${host}/?${new URLSearchParams({ type, answer: bytes.toString('hex') })}`;
  const answer = await unwrap(
    invokeFunction(api.client, name, { arguments: { url, method: 'POST' } }),
  );
  return 'result' in answer ? answer.result : undefined;
}

test.each([
  ...BODIES,
  [JSON_TYPE, latin('OK'), 'OK'],
  [JSON_TYPE, latin(''), ''],
  ['application/x-amz-json-1.1', latin('{"a":1}'), { a: 1 }],
  ['application/csv', latin('a,1'), 'a,1'],
  ['text/plain; charset=unknown', latin('\u00F6'), { $bytes: '9g==' }],
] as const)('a response of %s with %j loses nothing', async (type, bytes, result) => {
  expect(await resultOf('request', type, bytes)).toEqual(result);
  expect(await resultOf('plain', type, bytes)).toEqual(result);
});

test('a response has a long id as a string, even if a number would print the same digits', async () => {
  expect(await resultOf('request', JSON_TYPE, latin('[17841405822304914]'))).toEqual([
    '17841405822304914',
  ]);
});

test('an endpoint reads those bodies alike', async () => {
  await api.putFunction('echo', 'export default (request) => [request.body]');
  const http = { method: 'POST', path: '/echo', auth: 'none' } as const;
  const { url = '' } = await unwrap(
    putTrigger(api.client, 'echo', { function: 'echo', edition: 2027, http }),
  );
  for (const [type, bytes, result] of BODIES) {
    const sent = { method: 'POST', headers: { 'content-type': type }, body: new Uint8Array(bytes) };
    expect(await (await fetch(url, sent)).json(), type).toEqual([result]);
  }
});

test('bytes are sent as they are, and never as an object', async () => {
  const bytes = { $bytes: 'iVBORwA=' };
  await post({}, { body: bytes });
  expect(ledger).toMatchObject([
    { headers: { 'content-type': 'application/octet-stream' }, body: latin('\u0089PNG\0') },
  ]);
  expect(await post({}, { body: { picture: bytes } })).toContain('picture has bytes');
});

test('a sum rounds no id', async () => {
  expect(await call('add', {}, { number: '7615917337495251231', amount: 1 })).toContain('rounding');
  expect(await call('add', {}, { number: '41', amount: 1 })).toBeUndefined();
});

const FORM = { 'Content-Type': 'application/x-www-form-urlencoded' };

test.each<[string, object]>([
  ['plain-request', {}],
  ['plain-request', { body: { a: [1, 'é'] } }],
  ['request', { body: null }],
  [
    'request',
    { body: 'a', headers: { 'Idempotency-Key': 'k', Authorization: 'Basic YTpi', 'X-N': 1 } },
  ],
  ['request', { body: { a: { b: [1, null] }, c: true }, headers: FORM }],
  ['request', { body: 5, headers: [['Content-Type', 'text/plain']] }],
])('the successor of %s sends what the released code sent for %j', async (code, given) => {
  await api.putFunction(
    'released',
    released.find((one) => one.code === code)?.lines.join('\n') ?? '',
  );
  for (const name of ['released', code === 'request' ? code : 'plain'])
    await call(name, {}, { url: `http://${host}/a`, method: 'POST', ...given });
  const [before, after] = ledger.map(({ headers, ...rest }) => ({
    ...rest,
    headers: { ...headers, 'idempotency-key': headers['idempotency-key']?.length },
  }));
  expect(ledger).toHaveLength(2);
  expect(after).toEqual(before);
});
