/**
 * The form `openfaas`. Its template is no package, so the answers are written down from
 * https://github.com/openfaas/templates/blob/69ca16ae/template/node22/index.js
 */
import { expect, test } from 'vitest';
import {
  type Asked,
  deployed,
  form,
  json,
  ofRow,
  type Own,
  tableSource,
  typed,
} from './testkit/both-sides.ts';

const HTML = 'text/html; charset=utf-8';
/** Unlike the template, which sends an object or a list as HTML. */
const JSON_TEXT = 'application/json; charset=utf-8';
const echo: Own = async (event) => [event.body];

const ROWS: readonly (readonly [
  string,
  Asked,
  Own,
  [status: number, type: unknown, body: string],
])[] = [
  ['JSON', json({ a: 'ö' }), echo, [200, JSON_TEXT, '[{"a":"ö"}]']],
  ['a nested form', form('user[name]=a'), echo, [200, JSON_TEXT, '[{"user":{"name":"a"}}]']],
  [
    'Latin-1',
    typed('text/csv; charset=latin1', Buffer.from('é', 'latin1')),
    echo,
    [200, JSON_TEXT, '["é"]'],
  ],
  ['no type', { body: '{}' }, echo, [200, JSON_TEXT, '["{}"]']],
  [
    'the address',
    { path: '/a%20b?c=1&c=2' },
    async (event) => [event.path, event.query],
    [200, JSON_TEXT, '["/a%20b",{"c":["1","2"]}]'],
  ],
  [
    'a type',
    {},
    async (_, context) =>
      context.status(201).headers({ 'Content-Type': 'application/json' }).succeed({ a: 1 }),
    [201, JSON_TEXT, '{"a":1}'],
  ],
  ['a number', {}, async () => 1, [200, JSON_TEXT, '1']],
  ['bytes', {}, async () => Buffer.from([255]), [200, 'application/octet-stream', 'ÿ']],
  ['no result', {}, async () => undefined, [200, undefined, '']],
  ['the callback', {}, (_, __, callback) => callback(undefined, 'a'), [200, HTML, 'a']],
  [
    'a failure',
    {},
    async (_, context) => context.status(403).fail(new Error('no')),
    [403, HTML, 'Error: no'],
  ],
];

const table = tableSource(ROWS, 'event, context, callback', "event.headers['x-row']");
const ours = await deployed(`module.exports = ${table}`, { form: 'openfaas' });

test.each(ROWS)('[HOST31] %s', async (name, asked, _, expected) => {
  const { status, headers, body } = await ours.ask(ofRow(name, asked));
  expect([status, headers['content-type'], body]).toEqual(expected);
});

test('unlike the template, it waits for a late `succeed`, and `fail` without a status fails the run', async () => {
  const late = await deployed(
    `module.exports = (event, context) =>
    void setImmediate(() => event.body.a ? context.succeed(event.body) : context.fail('no a'))`,
    { form: 'openfaas' },
  );
  expect(await late.invoke({ a: 1 })).toEqual({ a: 1 });
  await expect(late.ask({})).rejects.toThrow('no a');
});

test('the classic template gives the body as text', async () => {
  const classic = await deployed(
    'module.exports = (context, callback) => callback(undefined, { context })',
    { form: 'openfaas' },
  );
  expect((await classic.ask(typed('application/json', '{'))).body).toBe('{"context":"{"}');
});
