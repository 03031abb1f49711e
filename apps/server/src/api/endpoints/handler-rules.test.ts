import type { FunctionDefinition } from '@stormglass/core';
import { expect, test } from 'vitest';
import { answersNull, getsInBase64, checkOlderAction, textTypeOf } from './handler-rules.ts';

const FORM = 'application/x-www-form-urlencoded';
const handler = (source: string, more: object = { runsAs: 'lambda' }) =>
  ({ source, isHandler: true, ...more }) as FunctionDefinition;

test('a form comes in base64, whatever the handler does with it', () => {
  const own = handler('new URLSearchParams(event.body)');
  expect([getsInBase64(own, FORM), getsInBase64(own, 'application/json')]).toEqual([true, false]);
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
