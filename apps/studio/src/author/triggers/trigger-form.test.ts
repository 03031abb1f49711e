import type { TriggerDetail } from '@stormglass/contract';
import { expect, test } from 'vitest';
import { curlLineOf, type OpenPort } from './open-ports.ts';
import { bodyOf, changedForm, errorsOf, formOf, newForm } from './trigger-form.ts';
import { triggerText } from './trigger-texts.ts';

const now = new Date('2027-01-04T10:15:00Z');
const saved = { name: 't', etag: '1', enabled: true };
const http = { method: 'POST', path: '/orders/{id}', auth: 'api-key' } as const;

test.each<Omit<TriggerDetail, keyof typeof saved>>([
  { function: 'f', http },
  { dag: 'd', http, open: ['list.cursor'], publicAddress: false },
  { dag: 'd', http, open: 'defaults' },
  { function: 'f', failure: { status: 'failed' } },
  {
    dag: 'd',
    http: {
      ...http,
      cors: { origins: ['https://a.example', '*'] },
      idempotencyKey: 'request.text',
      rollbackOn5xx: true,
      stream: true,
    },
    arguments: { node: { x: { $ref: 'key' } } },
    consistency: 'causal',
  },
  { dag: 'd', schedule: { cron: '0 7 * * *' } },
  { dag: 'd', schedule: { everyMs: 1_001 } },
  { function: 'f', key: { prefix: 'my order: ' } },
  { function: 'f', key: { prefix: '' } },
  { function: 'f', key: { prefix: 'cart:', on: ['delete', 'expiry'] } },
  { dag: 'd', schedule: { at: '2027-01-04T12:00:00+02:00' } },
])('the form saves %j as it was', (body) => {
  const form = formOf({ ...saved, ...body }, now);
  expect(errorsOf(form)).toEqual({});
  expect(bodyOf(form, false)).toEqual({ ...body, enabled: false });
});

test('a new endpoint states that a 4xx rolls back', () => {
  expect(bodyOf(newForm('http', undefined, [], now), true).http?.rollbackOn4xx).toBe(true);
});

test('a new trigger gets a free name, and each field that cannot be sent an error', () => {
  const form = newForm('schedule', { kind: 'dag', name: 'd' }, ['d', 'd-2'], now);
  expect(form.name).toBe('d-3');
  const wrong = { name: '1', target: undefined, arguments: '[]', everySeconds: '' };
  expect(Object.keys(errorsOf({ ...form, ...wrong, timing: 'every' }))).toEqual(Object.keys(wrong));
});

test.each([
  ['5 7 * * 1-5', 'weekdays 07:05'],
  ['0 18 * * 7', 'Sundays 18:00'],
  ['0 7 1 * *', '0 7 1 * *'],
])('the cron %s reads as %s', (cron, text) => {
  expect(triggerText({ ...saved, schedule: { cron } }, now)).toBe(text);
});

test('the curl line has the values that only the caller can give', () => {
  const ports = ['id', 'item', 'fixed', 'request', 'optional'].map((name): OpenPort => ({
    node: 'f',
    name,
    row: 0,
    isRequired: name !== 'optional',
    isEvent: false,
  }));
  const trigger = { ...saved, function: 'f', url: 'http://h/orders/{id}', arguments: { fixed: 1 } };
  expect(curlLineOf({ ...trigger, http }, ports).split(' \\\n  ')).toEqual([
    "curl 'http://h/orders/ID'",
    '-H "authorization: Bearer $API_KEY"',
    `-H 'content-type: application/json' -d '{"item":"ITEM"}'`,
  ]);
  expect(curlLineOf({ ...trigger, http: { ...http, method: 'DELETE', auth: 'none' } }, ports)).toBe(
    "curl -X DELETE 'http://h/orders/ID?item=ITEM'",
  );
});

test('only a new endpoint gets stable keys when it drops repeats by a field', () => {
  const form = newForm('http', undefined, [], now);
  const byField = { idempotencyKey: 'request.body.id' };
  const added = changedForm(form, byField, false);
  expect(bodyOf(added, true).http).toMatchObject({ ...byField, stableKeys: true });
  expect(changedForm(added, { idempotencyKey: '' }, false).stableKeys).toBeUndefined();
  expect(changedForm(added, { idempotencyKey: 'request.body.no' }, true).stableKeys).toBe(true);
  expect(changedForm(form, byField, true).stableKeys).toBeUndefined();
});
