// A drawn endpoint answers 400 for a field of the request that it cannot use, and 500 for any other fault.
import { listRunGroups, putKey, putOutboundHosts, putTrigger, unwrap } from '@stormglass/client';
import { beforeAll, expect, test } from 'vitest';
import { startRealServer } from '../../base/backend/testkit/real-server.ts';
import { toDagBody } from '../../base/document/document.ts';
import { startRecordingService } from '../library/testkit/recording-service.ts';
import { Drawer, FUNCTIONS } from './testkit/drawer.ts';

const { api } = await startRealServer();
const { client } = api;
const { host } = await startRecordingService();

beforeAll(async () => {
  for (const { name, source } of FUNCTIONS) await api.putFunction(name, source);
  await unwrap(putOutboundHosts(client, [host]));
  await unwrap(putKey(client, 'price', 'confidential'));
});

const [id, total] = [{ $field: 'request.id' }, { $field: 'request.total' }];
const price = { $field: 'b0' };
const when = (left: object, name: string, right: unknown) => ({
  block: 'if',
  match: 'all',
  conditions: [{ left, test: name, right }],
});
const GET = { block: 'get', key: 'price' };
const PUT = { block: 'put', key: { $text: ['order:', id] }, value: 1 };
const send = (method: string) => ({ block: 'request', method, url: `http://${host}/` });
const lacks = (name: string) => `The request lacks the field ${name}.`;
const unfit = (name: string) =>
  `The field ${name} has a type or a value that this endpoint does not take.`;

let count = 0;

async function called(cards: readonly object[], body: object) {
  const [drawer, name] = [new Drawer(), `d${(count += 1)}`];
  for (const [at, card] of cards.entries()) {
    drawer.add(`b${at}`, card, at === 0 ? undefined : `b${at - 1}`);
    // An edit of the form adds the node that gives the headers.
    if ('block' in card) drawer.change(`b${at}`, card);
  }
  await api.putDag(name, toDagBody(drawer.sketch.document));
  const http = { method: 'POST', path: `/${name}`, auth: 'none' } as const;
  const { url } = await unwrap(putTrigger(client, name, { dag: name, http }));
  const headers = { 'content-type': 'application/json' };
  const response = await fetch(url, { method: 'POST', headers, body: JSON.stringify(body) });
  const { detail, invocation } = await response.json();
  await api.settled(invocation);
  const { groups } = await unwrap(listRunGroups(client, { dag: name, needsPerson: true }));
  const previewed = [
    ...(await drawer.play({ body }, { read: () => 'confidential' })).cards.values(),
  ];
  expect(previewed.some(({ error }) => error?.isOfCaller === true)).toBe(response.status === 400);
  return { status: response.status, detail, toDo: groups.length };
}

test.each([
  ['a key', [PUT], {}, lacks('id')],
  ['a key, with null', [PUT], { id: null }, lacks('id')],
  [
    'a URL, with an empty string',
    [{ ...send('GET'), url: { $text: [`http://${host}/?id=`, id] } }],
    { id: '' },
    lacks('id'),
  ],
  ['a key, with a list', [PUT], { id: [1] }, unfit('id')],
  [
    'a key, which it makes too long',
    [{ block: 'merge', lattice: 'counter', key: { $text: ['n:', total, ':', id] }, amount: 1 }],
    { total: 'x'.repeat(1_020), id: 'abc' },
    unfit('total'),
  ],
  ['a key, with half of a character', [PUT], { id: '\uD800' }, unfit('id')],
  ['a key, after a put', [{ ...PUT, key: 'k' }, PUT], { id: null }, lacks('id')],
  ['a key, after a GET', [send('GET'), PUT], { id: null }, lacks('id')],
  ['a key, after a POST that is never sent', [send('POST'), PUT], {}, lacks('id')],
  ['a key, before a wait', [PUT, { wait: { answer: 'yes-no' } }], {}, lacks('id')],
  ['a condition', [when(total, '>', 500)], { total: '900' }, unfit('total')],
  ['a sum', [{ block: 'add', number: 1, amount: total }], { total: 'x' }, unfit('total')],
  [
    'a header',
    [{ ...PUT, key: { $field: 'request-parts.headers.x-shop' } }],
    {},
    lacks('headers.x-shop'),
  ],
])('only the caller is notified of its field in %s', async (_, cards, body, detail) => {
  expect(await called(cards, body)).toEqual({ status: 400, detail, toDo: 0 });
});

test('a run that has sent something by then needs attention too', async () => {
  expect(await called([send('POST'), PUT], { id: null })).toMatchObject({ status: 400, toDo: 0 });
  expect(await called([send('POST'), PUT], { id: [1] })).toEqual({
    status: 400,
    detail: unfit('id'),
    toDo: 1,
  });
});

test.each([
  ['lacks a field of the same name', { ...PUT, key: { $field: 'b0.id' } }],
  ['is no number', when(total, '>', price)],
  ['has another type', when(total, 'is', price)],
])('a stored value that %s is not the caller’s fault', async (_, card) => {
  expect(await called([GET, card], { id: 1, total: 5 })).toEqual({
    status: 500,
    detail: expect.not.stringContaining('confidential'),
    toDo: 1,
  });
});
