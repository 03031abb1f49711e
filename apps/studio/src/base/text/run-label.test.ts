import { expect, test } from 'vitest';
import { runLabelOf, runTitleOf } from './run-label.ts';
import { clausesOf, clausesText } from './summary-words.ts';

const invocation = 'abcdefgh12345678';
const HEAD = { method: 'POST', path: '/orders', params: {}, query: {}, headers: { host: 'a' } };
const ofEndpoint = (request: unknown) => ({
  ...{ invocation, dag: 'order' },
  arguments: { request: { request } },
});

test.each([
  [{ ...HEAD, body: { paid: true, id: 1042, total: 640, a: 1, b: 2 } }, 'id 1042, total 640, a 1'],
  [{ ...HEAD, params: { shop: 'oslo' }, body: { order: { id: 7 } } }, 'shop oslo, id 7'],
  [{ ...HEAD, query: { code: 'x1' }, body: null }, 'code x1'],
  [{ ...HEAD, body: 'a'.repeat(50) }, `body ${'a'.repeat(39)}…`],
  [{ routeKey: 'POST /a', rawPath: '/a', body: '{"id":9007199254740993}' }, 'id 9007199254740993'],
  [{ ...HEAD, body: null }, 'run …12345678'],
  ['[not kept]', 'run …12345678'],
])('a run of an endpoint is called by its data, and not by its envelope: %#', (request, title) => {
  expect(runTitleOf(ofEndpoint(request))).toBe(title);
});

test('other runs are called by their arguments, a long input by its first fields, a wait by its question', () => {
  const run = { invocation, arguments: { user: 'ann', limit: 5 } };
  expect(runLabelOf(run)).toEqual({ text: 'user ann', isId: false, others: [['limit', 5]] });
  expect(runLabelOf({ invocation, inputFields: [['id', 7]] }).text).toBe('id 7');
  expect(runLabelOf(run, { order: 3 }).text).toBe('order 3');
});

test('a run’s name leads, and its field is not told twice', () => {
  const run = ofEndpoint({ ...HEAD, body: { event: 'paid', id: 1042 } });
  expect(runTitleOf({ ...run, name: '1042' })).toBe('order 1042, event paid');
  expect(runTitleOf({ ...run, name: 'A7' })).toBe('order A7, event paid, id 1042');
});

test('a summary is told in words, and names a secret in its URL', () => {
  const url = `https://hooks.example/secret-HOOK--${'0'.repeat(32)}?a=1`;
  const summary = {
    ...{ answers: ['Yes'], request: { method: 'POST', url }, requests: 3 },
    ...{ write: { key: 'visits', operation: 'merge' }, keys: 1 },
  };
  expect(clausesText(clausesOf(summary))).toBe(
    'got Yes, sent POST /[secret HOOK] (+2 requests), updated visits',
  );
});
