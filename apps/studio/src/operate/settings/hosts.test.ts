import { expect, test } from 'vitest';
import { hostsIn, unreachableOf } from './hosts.ts';

test('hosts are separated by commas or spaces, and a URL stands for its host', () => {
  expect(hostsIn(' a.example,*.b.example\nHTTPS://c.example:8443/v1?x ')).toEqual([
    'a.example',
    '*.b.example',
    'c.example:8443',
  ]);
});

test('a secret’s host is unreachable if no outbound host meets it', () => {
  const hosts = ['a.example:443', 'x.b.example', '*.c.example', 'b.example'];
  expect(unreachableOf(hosts, ['a.example', '*.b.example', 'x.c.example'])).toEqual(['b.example']);
});
