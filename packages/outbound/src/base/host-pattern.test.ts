import { expect, test } from 'vitest';
import { isHarmlessAmong } from './host-pattern.ts';

test.each([
  // harmless, the other entries, the host of a URL
  ['*.api.example', [], 'pay.api.example', true],
  ['*.api.example', [], 'other.example', false],
  ['*.api.example', ['pay.api.example'], 'pay.api.example', false],
  ['*.api.example', ['pay.api.example'], 'llm.api.example', true],
  ['*.api.example', ['pay.api.example:443'], 'pay.api.example', false],
  ['*.api.example', ['pay.api.example:8443'], 'pay.api.example', true],
  ['*.api.example', ['*.pay.api.example'], 'eu.pay.api.example', false],
  ['*.llm.api.example', ['*.api.example'], 'eu.llm.api.example', true],
  ['a.api.example', ['*.api.example'], 'a.api.example', true],
  ['llm.example:443', ['llm.example'], 'llm.example', true],
  ['llm.example:8080', ['llm.example'], 'llm.example', false],
])('the most specific entry decides: %s beside %j, for %s', (harmless, others, host, expected) => {
  expect(isHarmlessAmong([harmless, ...others], [harmless], host)).toBe(expected);
});
