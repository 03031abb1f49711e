import type { FunctionDefinition } from '@stormglass/core';
import { expect, test } from 'vitest';
import { answersNull, getsInBase64, checkOlderAction, textTypeOf } from './handler-rules.ts';

const FORM = 'application/x-www-form-urlencoded';
const handler = (source: string, more: object = { runsAs: 'lambda' }) =>
  ({ source, isHandler: true, ...more }) as FunctionDefinition;

test.each([
  ["Buffer.from(event.body, 'base64')", true],
  ['event.isBase64Encoded ? decode(event.body) : event.body', true],
  ['middy(handle).use(formParser())', true],
  ['new URLSearchParams(event.body); ({ isBase64Encoded: false })', false],
  ["({ body }) => hmac.update(body).digest('base64')", false],
  ["parse(event.body), hmac.update(Buffer.from(url)).digest('base64')", false],
  ['parse(event.body), atob(event.headers.authorization.slice(6))', false],
  ["parse(event.body), Buffer.from(signature, 'base64')", false],
  ["const text = event.body; Buffer.from(text, 'base64')", true],
  ["const form = new URLSearchParams(event.body); Buffer.from(form.get('logo'), 'base64')", false],
  ["const body = qs.parse(event.body); Buffer.from(body.file, 'base64')", false],
  ['const { picture } = parse(event.body); atob(picture)', false],
  ['const state = event.queryStringParameters.state; read(event.body), atob(state)', false],
  ["const logo = atob('R0lGODlh'); read(event.body)", false],
  [
    "const plain = (text) => Buffer.from(text, 'base64').toString(); parse(plain(event.body))",
    true,
  ],
  ["new URLSearchParams(atob(event.body ?? ''))", true],
  ["const dec = s => atob(s); const body = dec(e.body); new URLSearchParams(body).get('a')", true],
  ["const dec = s => atob(s); const body = e.body ? dec(e.body) : ''; body.split('&')", true],
  ['const dec = s => atob(s); const body = e.body.trim(); dec(parse(body).logo)', false],
  ["let data = ''; if (e.body) data = e.body; return atob(data)", true],
  ['({ body: form }) => parse(form)', false],
  ["({ body = '' }) => parse(body)", false],
  ['(event) => ({ statusCode: 200, body: JSON.stringify(event) })', true],
])('a form comes in base64 to %s: %s', (source, expected) => {
  expect(getsInBase64(handler(source), FORM)).toBe(expected);
  expect(getsInBase64(handler(source), 'application/json')).toBe(false);
  expect(getsInBase64(handler(source, { runsAs: 'lambda', form: 'lambda' }), FORM)).toBe(true);
});

test.each([
  ['parse_qs(event.get("body")); return {"isBase64Encoded": False}', false],
  ['parse_qs(base64.b64decode(event["body"]))', true],
  ['read(event["body"], event["isBase64Encoded"])', true],
])('a form comes in base64 to the Python %s: %s', (source, expected) => {
  const own = handler(source, { runsAs: 'lambda', language: 'python' });
  expect(getsInBase64(own, FORM)).toBe(expected);
});

test('a stored handler without runsAs gets a form as text', () => {
  const stored = handler('atob(event.body)', {});
  expect([getsInBase64(stored, FORM), answersNull(stored)]).toEqual([false, false]);
});

test('a body of format 1.0 is JSON by default, except with the first adapter', () => {
  const typeWith = (map: string) =>
    textTypeOf(handler('', { runsAs: 'lambda-1.0', artifact: { map } }));
  expect(['{}', '{"x_stormglass_adapter":2}'].map(typeWith)).toEqual([
    undefined,
    'application/json',
  ]);
});

test("an action with the first adapter gets no request that names the platform's parameters", () => {
  const refuses = (map: string, query: string, body = '') =>
    checkOlderAction(
      handler('', { runsAs: 'openwhisk', artifact: { map } }),
      query,
      Buffer.from(body),
    ) !== undefined;
  expect([
    refuses('{}', '%5F_ow_user=admin'),
    refuses('{}', '', String.raw`{"params":{"\u005f_ow_method":"delete"}}`),
    refuses('{}', 'name=Ada'),
    refuses('{"x_stormglass_adapter":2}', 'text=__ow_'),
  ]).toEqual([true, true, false, false]);
});
