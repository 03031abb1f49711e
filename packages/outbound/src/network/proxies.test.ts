import { expect, test } from 'vitest';
import { targetOf } from '../base/host-pattern.ts';
import { proxyFor } from './proxies.ts';

function choose(text: string, exceptions: string[], https?: string) {
  const url = new URL(text);
  return proxyFor({ http: 'plain.test:3128', https, exceptions }, url.protocol, targetOf(url)!);
}

test.each([
  ['*', 'http://a.test', true],
  ['pay.test', 'https://api.pay.test', true],
  ['.Pay.test', 'https://pay.test', true],
  ['*.pay.test', 'https://api.pay.test', true],
  ['pay.test', 'https://repay.test', false],
  ['pay.test:8443', 'https://pay.test', false],
  ['pay.test:443', 'https://pay.test', true],
  ['127.0.0.0/8', 'http://127.0.0.2', true],
  ['127.0.0.0/8', 'http://[::1]', false],
  ['::1', 'http://[::1]:8080', true],
  ['[::1]:8080', 'http://[::1]:8080', true],
  ['0.1', 'http://127.0.0.1', false],
])('NO_PROXY=%s covers %s: %s', (entry, url, isDirect) => {
  expect(choose(url, [entry])).toBe(isDirect ? undefined : 'http://plain.test:3128/');
});

test('HTTPS_PROXY is for https only, and a wrong one is named without its text', () => {
  expect(choose('https://a.test', [], 'https://safe.test')).toBe('https://safe.test/');
  expect(choose('http://a.test', [], 'https://safe.test')).toBe('http://plain.test:3128/');
  expect(() => choose('https://a.test', [], 'ftp://u:pw@b')).toThrow(/^(?!.*pw).*HTTPS_PROXY/u);
});
