/** The blocks' functions on a real server, against a service that records what it gets. */
import { getKey, invokeFunction, putOutboundHosts, putSecret, unwrap } from '@stormglass/client';
import { once } from 'node:events';
import { createServer, type IncomingHttpHeaders } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest';
import { startRealServer } from '../../base/backend/testkit/real-server.ts';
import type { Template } from '../../base/document/templates.ts';
import { SOURCES, SOURCES_WITH_FIELDS } from './block-sources.ts';
import { argumentsWith } from './block-texts.ts';

const { api } = await startRealServer();
const ledger: { url: string | undefined; headers: IncomingHttpHeaders; body: string }[] = [];
const service = createServer((request, response) => {
  void text(request).then((body) => {
    ledger.push({ url: request.url, headers: request.headers, body });
    return response.end();
  });
});
await once(service.listen(0, '127.0.0.1'), 'listening');
const host = `127.0.0.1:${(service.address() as AddressInfo).port}`;

beforeAll(async () => {
  await api.putFunction('request', SOURCES.request);
  await api.putFunction('put', SOURCES_WITH_FIELDS.put ?? '');
  await unwrap(putOutboundHosts(api.client, [host]));
  await unwrap(putSecret(api.client, 'PAY', { value: 'made-up', hosts: [host] }));
});
beforeEach(() => void ledger.splice(0));
afterAll(() => void service.close().closeAllConnections());

const field = (...path: string[]) => ({ port: 'fields', path });

/** Resolves to the error's detail, if the call fails. */
async function call(name: string, templates: Record<string, Template>, given: object) {
  const fixed = argumentsWith({ id: name, function: name }, new Map(Object.entries(templates)));
  const response = await invokeFunction(api.client, name, { arguments: { ...fixed, ...given } });
  return response.ok ? undefined : response.problem.detail;
}

const post = (templates: Record<string, Template>, given: object) =>
  call(
    'request',
    { url: { text: [`http://${host}/`] }, ...templates },
    { method: 'POST', ...given },
  );

const ODD = 'a"b/../c?d=&#\\ é';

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
  expect(await post(templates, { fields })).toBeUndefined();
  expect(ledger).toMatchObject([
    {
      url: `/orders/${encodeURIComponent(ODD)}?note=a%0D%0Ab`,
      headers: {
        authorization: 'Bearer made-up',
        'x-total': '5',
        'idempotency-key': expect.any(String),
      },
      body: JSON.stringify({
        odd: ODD,
        lines: 'a\r\nb',
        total: 5,
        none: null,
        tags: ['x'],
        label: 'no. 5',
      }),
    },
  ]);
});

test('a form is encoded as one', async () => {
  const headers = {
    members: [['Content-Type', { text: ['application/x-www-form-urlencoded'] }]],
  } as const;
  await post(
    { headers, body: { members: [['a', { text: [field('odd')] }]] } },
    { fields: { odd: ODD } },
  );
  await post({ headers, body: { text: ['a=', field('odd')] } }, { fields: { odd: ODD } });
  expect(ledger.map(({ body }) => [...new URLSearchParams(body)])).toEqual([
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
  [IN_PATH, '', 'cannot stand in a path'],
  [{ url: { text: [`http://${host}`, field('id')] } }, '/', 'part of the host'],
  [{ headers: { members: [['X-Id', { text: [field('id')] }]] } }, '1\r\nX-Other: 2', 'line end'],
  [{ body: { members: [['id', { text: [field('id')] }]] } }, undefined, 'is missing'],
  [{ body: { members: [['id', { text: [field('id', 'constructor')] }]] } }, {}, 'is missing'],
])('with %j, the id %j fails the node and sends nothing', async (templates, id, reason) => {
  expect(await post(templates, { fields: { id } })).toContain(reason);
  expect(ledger).toEqual([]);
});

test('data that looks like a template is sent as it is', async () => {
  const body = { $template: true, text: [{ secret: 'PAY' }] };
  await post({}, { body });
  expect(ledger.map((entry) => entry.body)).toEqual([JSON.stringify(body)]);
});

test('a key has its field as it is, and none is written without it', async () => {
  const key = { text: ['order:', field('id')] };
  expect(await call('put', { key }, { value: 1, fields: { id: 17 } })).toBeUndefined();
  expect(await unwrap(getKey(api.client, 'order:17'))).toMatchObject({ value: 1 });
  expect(await call('put', { key }, { value: 1, fields: {} })).toContain('is missing');
  expect(await call('put', { key }, { value: 1, fields: { id: '' } })).toContain('is empty');
});
