import { expect, test } from 'vitest';
import { NO_DEPENDENCIES } from '../clock/dependencies.ts';
import { EMPTY_CLOCK } from '../clock/vector-clock.ts';
import { registerOf } from './register-capsule.ts';
import { valueChangesOf } from './value-changes.ts';

const held = (value: string | null, expiresAtMs?: number) =>
  registerOf({
    writer: 'w',
    counter: 1,
    timestamp: 1,
    context: EMPTY_CLOCK,
    dependencies: NO_DEPENDENCIES,
    value,
    expiresAtMs,
  });
const changes = (before, after, nowMs: number, isExpiry = false) =>
  valueChangesOf(before, after, { isExpiry, nowMs }).map(
    (change) => `${change.cause} ${change.before} ${change.value}`,
  );

test('a join that replaces an expired value reports the expiry first', () => {
  const cart = held('1', 100);
  expect(changes(cart, held('2'), 99)).toEqual(['write 1 2']);
  expect(changes(cart, held('2'), 100)).toEqual(['expiry 1 undefined', 'write undefined 2']);
  expect(changes(cart, held('1', 900), 100)).toEqual(['expiry 1 undefined', 'write undefined 1']);
  expect(changes(cart, held(null), 99)).toEqual(['delete 1 undefined']);
  expect(changes(cart, held(null), 100)).toEqual(['expiry 1 undefined']);
  expect(changes(cart, held(null), 100, true)).toEqual(['expiry 1 undefined']);
});
