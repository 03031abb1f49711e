import { expect, test } from 'vitest';
import { callOf } from './endpoint-call.ts';
import {
  FIRST_BODY,
  fittedTo,
  headersError,
  headersOf,
  queryOf,
  queryText,
  requestIn,
} from './request-example.ts';

const withBody = (body: unknown) => requestIn(JSON.stringify({ body }));

test('a GET has its fields in the query, as texts, and they return to a body', () => {
  const get = fittedTo(withBody({ n: 7, tags: ['a'] }), { method: 'GET', path: '/find' });
  expect(get).toMatchObject({ body: null, query: { n: '7', tags: '["a"]' } });
  expect(fittedTo(get, { method: 'PUT', path: '/find' })).toMatchObject({
    body: get.query,
    query: {},
  });
});

test('the first example does not follow into a query, and comes back with a body', () => {
  const get = fittedTo(withBody(FIRST_BODY), { method: 'GET', path: '/s/{code}' });
  expect(get).toMatchObject({ query: {}, params: { code: 'abc' }, path: '/s/abc' });
  expect(fittedTo(get, { method: 'ANY', path: '/s' })).toMatchObject({
    method: 'POST',
    body: FIRST_BODY,
    params: {},
  });
});

test('a parameter of the path is a text, and is encoded there', () => {
  const request = { ...withBody({ id: 7 }), params: { rest: 'a b/c' } };
  expect(fittedTo(request, { method: 'POST', path: '/o/{id}/{rest+}' })).toMatchObject({
    params: { id: '7', rest: 'a b/c' },
    path: '/o/7/a%20b/c',
  });
});

test('a query and headers are read as an endpoint reads them', () => {
  expect(queryOf('?a=1&b=x+y&a=2')).toEqual({ a: ['1', '2'], b: 'x y' });
  expect(queryText(queryOf('a=1&a=2'))).toBe('a=1&a=2');
  expect(headersOf('X-Event: paid: twice\n\n')).toEqual({ 'x-event': 'paid: twice' });
  expect(headersError('X-Event paid')).toContain('Name: value');
});

test('the call sends the example, without the headers that curl makes itself', () => {
  const request = {
    ...fittedTo(withBody({ note: "it's" }), { method: 'PUT', path: '/o' }),
    query: { a: '1' },
    headers: { host: 'shop.example', 'x-event': 'paid' },
  };
  expect(callOf('http://localhost:4601', request, true).split(' \\\n  ')).toEqual([
    `curl -X PUT 'http://localhost:4601/o?a=1'`,
    '-H "authorization: Bearer $API_KEY"',
    `-H 'x-event: paid'`,
    String.raw`--json '{"note": "it'\''s"}'`,
  ]);
});
