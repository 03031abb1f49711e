import { expect, test } from 'vitest';
import { trustedAddressOf } from './public-headers.ts';

const forwarded = {
  host: 'inner:4601',
  'x-forwarded-host': 'hooks.example',
  'x-forwarded-proto': 'https',
  'x-forwarded-prefix': '/shop',
};

test.each([
  [forwarded, true, [], 'https://hooks.example/shop'],
  [
    { 'x-forwarded-host': 'other.example, hooks.example', 'x-forwarded-prefix': '/other, /shop' },
    true,
    [],
    'http://hooks.example/shop',
  ],
  [forwarded, false, [], undefined],
  [forwarded, false, ['hooks.example'], 'https://hooks.example'],
  [forwarded, false, ['inner'], 'https://inner:4601'],
  [{ host: 'Hooks.Example:8080' }, false, ['hooks.example'], 'http://hooks.example:8080'],
  [{ host: 'hooks.example@other.example' }, false, ['hooks.example'], undefined],
  [{ host: 'hooks.example.other.example' }, false, ['hooks.example'], undefined],
  [{ host: 'a', 'x-page-origin': 'https://other.example' }, true, [], 'http://a'],
])(
  '%j, from a proxy %j, with the names %j has the address %j',
  (headers, isFromProxy, hostNames, address) => {
    expect(trustedAddressOf(headers, { isFromProxy, hostNames })).toBe(address);
  },
);
