/** The blocks' functions on a real server, against a service that records what it gets. */
import {
  getKey,
  invokeDag,
  putDag,
  putOutboundHosts,
  putSecret,
  putTrigger,
  replayRuns,
  unwrap,
} from '@stormglass/client';
import { beforeAll, expect, test } from 'vitest';
import { startRealServer } from '../../base/backend/testkit/real-server.ts';
import type { BlockCode } from '../../base/document/block-versions.ts';
import { sourceOfCode } from './block-sources.ts';
import { startRecordingService } from './testkit/recording-service.ts';

const { api } = await startRealServer();
const { host, ledger } = await startRecordingService();

beforeAll(async () => {
  for (const block of ['request', 'put', 'add'] as const)
    await api.putFunction(block, sourceOfCode(`form-${block}`));
  await unwrap(putOutboundHosts(api.client, [host]));
  await unwrap(putSecret(api.client, 'PAY', { value: 'made-up', hosts: [host] }));
});

const field = (path: string) => ({ $field: `request.${path}` });
const text = (...parts: unknown[]) => ({ $text: parts });

async function invoke(block: string, form: object, fields?: object) {
  const own = { form: { block, ...form, from: ['request'] } };
  await unwrap(
    putDag(api.client, 'one', { nodes: [{ id: 'n', function: block, arguments: own }] }),
  );
  return invokeDag(api.client, 'one', { arguments: { n: { from1: fields } } });
}

/** Resolves to the error's detail, if the call fails. */
async function call(block: string, form: object, fields?: object) {
  const response = await invoke(block, form, fields);
  return response.ok ? undefined : response.problem.detail;
}

const post = (form: object, fields?: object) =>
  call('request', { method: 'POST', url: `http://${host}/`, ...form }, fields);

const ODD = 'a"b/../c?d=&#\\ é';

test('a field is encoded in a URL, and keeps its type in JSON', async () => {
  const plain = { odd: ODD, lines: 'a\r\nb', total: 5, none: null };
  const form = {
    url: text(`http://${host}/orders/`, field('odd'), '?note=', field('lines')),
    headers: { Authorization: text('Bearer ', { $secret: 'PAY' }), 'X-Total': field('total') },
    body: {
      ...Object.fromEntries(Object.keys(plain).map((name) => [name, field(name)])),
      tags: field('buyer.tags'),
      label: text('no. ', field('total')),
    },
  };
  expect(await post(form, { ...plain, buyer: { tags: ['x'] } })).toBeUndefined();
  expect(ledger).toMatchObject([
    {
      url: `/orders/${encodeURIComponent(ODD)}?note=a%0D%0Ab`,
      headers: {
        authorization: 'Bearer made-up',
        'x-total': '5',
        'idempotency-key': expect.any(String),
      },
      body: Buffer.from(JSON.stringify({ ...plain, tags: ['x'], label: 'no. 5' })),
    },
  ]);
});

const SMALL = { match: 'all', conditions: [{ left: field('n'), test: '<', right: 10 }] };
const STORED = { id: 'keep', block: 'put', key: 'replayed:row', value: 1 };

test.each<[string, object, object]>([
  ['put', { key: 'replayed:a', value: field('n') }, { ttlMs: 60_000 }],
  ['get', { key: 'replayed:a' }, { key: 'replayed:absent' }],
  ['find', { prefix: 'replayed:a', limit: { atMost: 5 } }, { prefix: field('absent') }],
  ['merge', { key: 'replayed:set', lattice: 'set', item: field('n') }, { item: field('absent') }],
  ['delete', { key: 'replayed:a' }, { key: 'replayed:b' }],
  ['add', { number: field('n'), amount: 1 }, { amount: 2 }],
  ['make', { name: 'made', value: field('n') }, { value: 0 }],
  ['request', { method: 'POST', url: `http://${host}/`, body: { n: 1 } }, { body: { n: 2 } }],
  ['if', SMALL, { conditions: [{ left: field('n'), test: '>', right: 10 }] }],
  ['each', { list: [1, 2], match: 'all', conditions: [] }, { list: [1] }],
  ['row', { row: [STORED] }, { row: [{ ...STORED, value: 2 }] }],
  ['respond', { status: 200, body: field('n') }, { status: 201 }],
  ['resume', { dag: 'one', name: 'nobody', wait: 'ask', answer: 1 }, { answer: field('absent') }],
])(
  'a run of the block %s is replayed, and differs with another form',
  async (block, form, change) => {
    const name = `replayed-${block}`;
    await api.putFunction(name, sourceOfCode(`form-${block}` as BlockCode));
    const dagOf = (changed: object) => ({
      nodes: [
        {
          id: 'n',
          function: name,
          arguments: { form: { block, ...form, ...changed, from: ['request'] } },
        },
      ],
    });
    await unwrap(putDag(api.client, name, dagOf({})));
    await invokeDag(api.client, name, { arguments: { n: { from1: { n: 3 } } } });
    await api.settled();
    const replayWith = async (changed: object) =>
      (await unwrap(replayRuns(api.client, { draft: { dags: [{ name, ...dagOf(changed) }] } })))
        .runs;
    expect(await replayWith({})).toMatchObject([{ verdict: 'same' }]);
    expect(await replayWith(change)).toMatchObject([{ verdict: 'differs' }]);
  },
);

test('a form is encoded as one', async () => {
  const headers = { 'Content-Type': 'application/x-www-form-urlencoded' };
  await post({ headers, body: { a: field('odd') } }, { odd: ODD });
  await post({ headers, body: text('a=', field('odd')) }, { odd: ODD });
  expect(ledger.map(({ body }) => [...new URLSearchParams(String(body))])).toEqual([
    [['a', ODD]],
    [['a', ODD]],
  ]);
});

const IN_PATH = { url: text(`http://${host}/orders/`, field('id')) };

test.each<[object, unknown, string]>([
  [IN_PATH, undefined, 'The field id is missing'],
  [IN_PATH, null, 'no text or number'],
  [IN_PATH, { a: 1 }, 'no text or number'],
  [IN_PATH, '..', 'cannot stand in a path'],
  [IN_PATH, '', 'The field id is '],
  [{ url: text(`http://${host}`, field('id')) }, '/', 'part of the host'],
  [{ headers: { 'X-Id': field('id') } }, '1\r\nX-Other: 2', 'line end'],
  [{ body: { id: field('id') } }, undefined, 'is missing'],
  [{ body: { id: field('id.constructor') } }, {}, 'is missing'],
])('with %j, the id %j fails the node and sends nothing', async (form, id, reason) => {
  expect(await post(form, { id })).toContain(reason);
  expect(ledger).toEqual([]);
});

test('data that looks like a chip is sent as it is', async () => {
  const data = text({ $secret: 'PAY' });
  await post({ body: field('data') }, { data });
  expect(ledger.map((entry) => String(entry.body))).toEqual([JSON.stringify(data)]);
});

test('a key has its field as it is, and none is written without it', async () => {
  const form = { key: text('order:', field('id')), value: 1 };
  expect(await call('put', form, { id: 17 })).toBeUndefined();
  expect(await unwrap(getKey(api.client, 'order:17'))).toMatchObject({ value: 1 });
  expect(await call('put', form, {})).toContain('is missing');
  expect(await call('put', form, { id: '' })).toContain('is empty');
});

test('a field stands at any depth of a list, and stays data', async () => {
  const messages = [{ content: text('Sum up: ', field('odd')) }, [field('total'), null]];
  await post({ body: { messages } }, { odd: ODD, total: 5 });
  expect(JSON.parse(String(ledger[0]?.body))).toEqual({
    messages: [{ content: `Sum up: ${ODD}` }, [5, null]],
  });
});

test('each run has a key of its own', async () => {
  const headers = { 'PayPal-Request-Id': { $run: 'key' } };
  await post({ headers });
  await post({ headers });
  const keys = ledger.map((one) => one.headers['paypal-request-id']);
  expect(keys).toEqual(ledger.map((one) => one.headers['idempotency-key']));
  expect(new Set(keys).size).toBe(2);
});

const JSON_TYPE = 'application/json';
const latin = (letters: string) => Buffer.from(letters, 'latin1');

const BODIES: readonly (readonly [type: string, bytes: Buffer, result: unknown])[] = [
  [
    JSON_TYPE,
    latin('{"id":7615917337495251231,"n":[1.5,-3]}'),
    { id: '7615917337495251231', n: [1.5, -3] },
  ],
  [JSON_TYPE, latin('[1e21,9007199254740991]'), [1e21, 9_007_199_254_740_991]],
  [JSON_TYPE, Buffer.from('\uFEFF{"a":"é"}'), { a: 'é' }],
  [`${JSON_TYPE}; charset=ISO-8859-15`, latin('"K\u00F6ln \u00A4"'), 'Köln €'],
  ['text/plain; charset=utf-16', Buffer.from([0xfe, 0xff, 0, 0xe9]), 'é'],
  ['image/png', latin('\u0089PNG\0'), { $bytes: 'iVBORwA=' }],
];

async function resultOf(type: string, bytes: Buffer) {
  const url = `http://${host}/?${new URLSearchParams({ type, answer: bytes.toString('hex') })}`;
  const answer = await unwrap(invoke('request', { url, method: 'POST' }));
  return 'result' in answer ? answer.result : undefined;
}

test.each([
  ...BODIES,
  // An endpoint refuses this one, since its sender can state the charset.
  ['text/plain', latin('K\u00F6ln'), { $bytes: 'S/Zsbg==' }],
  [JSON_TYPE, latin('OK'), 'OK'],
  [JSON_TYPE, latin(''), ''],
  ['application/x-amz-json-1.1', latin('{"a":1}'), { a: 1 }],
  ['application/csv', latin('a,1'), 'a,1'],
  ['text/plain; charset=unknown', latin('\u00F6'), { $bytes: '9g==' }],
] as const)('a response of %s with %j loses nothing', async (type, bytes, result) => {
  expect(await resultOf(type, bytes)).toEqual(result);
});

test('a response has a long id as a string, even if a number would print the same digits', async () => {
  expect(await resultOf(JSON_TYPE, latin('[17841405822304914]'))).toEqual(['17841405822304914']);
});

test('an endpoint reads those bodies alike', async () => {
  await api.putFunction('echo', 'export default (request) => [request.body]');
  const http = { method: 'POST', path: '/echo', auth: 'none' } as const;
  const { url = '' } = await unwrap(putTrigger(api.client, 'echo', { function: 'echo', http }));
  for (const [type, bytes, result] of BODIES) {
    const sent = { method: 'POST', headers: { 'content-type': type }, body: new Uint8Array(bytes) };
    expect(await (await fetch(url, sent)).json(), type).toEqual([result]);
  }
});

test('bytes are sent as they are, and never as an object', async () => {
  const bytes = { $bytes: 'iVBORwA=' };
  await post({ body: field('bytes') }, { bytes });
  expect(ledger).toMatchObject([
    { headers: { 'content-type': 'application/octet-stream' }, body: latin('\u0089PNG\0') },
  ]);
  expect(await post({ body: { picture: field('bytes') } }, { bytes })).toContain(
    'picture has bytes',
  );
});

test('a sum rounds no id', async () => {
  expect(await call('add', { number: '7615917337495251231', amount: 1 })).toContain('no number');
  expect(await call('add', { number: 41, amount: 1 })).toBeUndefined();
});
