import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { migrateEventText } from './events.ts';

const error = { type: 'timeout', detail: 'It says "heardFrom": [].' };
const EVENTS = [
  ['fetch.finished', { status: 503 }, { delivery: 'failed' }],
  ['fetch.finished', { error: 'host-not-allowed' }, { delivery: 'not-sent' }],
  ['fetch.finished', { status: 200, url: '"delivery":' }, { delivery: 'acted' }],
  ['fetch.finished', { status: 404, delivery: 'acted' }, {}],
  ['fetch.finished', { status: 200, notSent: 'mocked' }, {}],
  ['invocation.finished', { error }, { mayLackRequests: true }],
  ['invocation.finished', { error, heardFrom: [] }, {}],
  ['invocation.finished', { error, mayLackRequests: false }, {}],
  ['invocation.finished', { status: 'succeeded' }, {}],
  ['function.finished', { error }, {}],
] as const;

test.each(EVENTS)('a %s with %j gains %j', (kind, event, added) => {
  expect(migrateEventText(kind, JSON.stringify(event))).toBe(
    JSON.stringify({ ...event, ...added }),
  );
});

test('migrating an event twice equals migrating it once, even if its text is damaged', () => {
  fc.assert(
    fc.property(fc.constantFrom(...EVENTS), fc.nat(200), ([kind, event], length) => {
      const once = migrateEventText(kind, JSON.stringify(event).slice(0, length));
      expect(migrateEventText(kind, once)).toBe(once);
    }),
  );
});
