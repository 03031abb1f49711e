import { expect, test } from 'vitest';
import { networkOf } from '../../config/setting-texts.ts';
import { callerAddressBehind } from './caller-address.ts';

test.each([
  ['::ffff:10.0.0.5', '192.0.2.1', '192.0.2.1'],
  ['10.0.0.5', '198.51.100.9, 192.0.2.1:5000, 10.1.0.1', '192.0.2.1'],
  ['::1', '[2001:db8::1]:5000', '2001:db8::1'],
  ['10.0.0.5', 'unknown', '10.0.0.5'],
  ['10.0.0.5', undefined, '10.0.0.5'],
  ['192.0.2.7', '10.0.0.1', '192.0.2.7'],
])('from %s with X-Forwarded-For %s, the caller is %s', (peer, forwardedFor, caller) => {
  expect(callerAddressBehind(['10.0.0.0/8', '::1'])(peer, forwardedFor)).toBe(caller);
});

test('without trusted proxies the header does not count', () => {
  expect(callerAddressBehind()('127.0.0.1', '192.0.2.1')).toBe('127.0.0.1');
});

test('a trusted proxy is an address or a network', () => {
  const texts = ['10.0.0.0/8', 'fd00::/64', '::1', '10.0.0.0/33', 'proxy.example', '10.0.0.0/'];
  expect(texts.filter((text) => networkOf(text))).toEqual(texts.slice(0, 3));
});
