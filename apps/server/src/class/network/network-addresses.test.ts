/** Which addresses the server names for others. */
import { expect, test } from 'vitest';
import { networkAddresses } from './network-addresses.ts';

const interfaces = {
  lo: [{ address: '127.0.0.1', internal: true }],
  docker0: [{ address: '198.51.100.1', internal: false }],
  wlan0: [
    { address: '192.0.2.7', internal: false },
    { address: '2001:db8::7', internal: false },
  ],
};
const wifi = { url: 'http://192.0.2.7:81', network: 'Wi-Fi (wlan0)' };
const virtual = { url: 'http://198.51.100.1:81', network: 'Virtual network (docker0)' };

test.each([
  ['0.0.0.0', [wifi, virtual]],
  ['::', [wifi, virtual]],
  ['198.51.100.1', [virtual]],
  ['2001:db8::7', [{ ...wifi, url: 'http://[2001:db8::7]:81' }]],
  ['127.0.0.1', []],
])('a server on %s is at %j', (host, others) => {
  expect(networkAddresses(host, 81, interfaces)).toEqual(others);
});
