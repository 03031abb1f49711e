import { expect, test } from 'vitest';
import type { FormOf } from '../../base/document/forms.ts';
import { warningsOf } from './form-warnings.ts';

const ID = { $field: 'request.id' };
const KEY = { $run: 'key' } as const;

type Part = Partial<FormOf<'request'>>;

const textsOf = (part: Part): string[] =>
  warningsOf({ block: 'request', method: 'POST', url: 'https://pay.example/', ...part }).map(
    ({ subject = '', text }) => `${subject} ${text}`.trim(),
  );

test.each<[Part, RegExp]>([
  [{ url: { $text: ['https://pay.example', ID] } }, /part of the host/u],
  [{ url: { $text: ['https://', ID, '.example/'] } }, /part of the host/u],
  [{ url: ID }, /part of the host/u],
  [{ method: 'GET', body: {} }, /GET has no body/u],
  [{ body: { $text: ['{"id": ', ID, '}'] } }, /inside typed JSON/u],
  [{ body: { messages: { $text: ['[{"content": "', ID, '"}]'] } } }, /inside typed JSON/u],
  [{ body: [{ $text: ['[1, ', ID, ']'] }] }, /inside typed JSON/u],
  [{ url: 'https://pay.example/{{ id }}' }, /^\{\{ id \}\} is only text/u],
  [{ headers: { 'PayPal-Request-Id': '1' } }, /^PayPal-Request-Id is the same in all runs/u],
  [{ headers: { 'PayPal-Request-Id': { $secret: 'A' } } }, /same in all runs/u],
  [{ body: { payments: [{ idempotency_key: '7b0f' }] } }, /^idempotency_key is the same/u],
])('%j is pointed out', (part, warning) => {
  expect(textsOf(part)).toEqual([expect.stringMatching(warning)]);
});

test.each<[Part]>([
  [{ url: { $text: ['https://pay.example/', ID] } }],
  [{ url: { $text: ['https://pay.example?id=', ID] } }],
  [{ body: { $text: ['[urgent] ', ID] } }],
  [{ headers: { 'PayPal-Request-Id': { $text: ['order-', ID] } } }],
  [{ body: { idempotency_key: KEY, other: { idempotency_key: null } } }],
])('%j is fine', (part) => {
  expect(textsOf(part)).toEqual([]);
});
