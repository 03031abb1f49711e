/** Which addresses the server names for others at its start. */
import { expect, test } from 'vitest';
import { networkUrls } from './network-urls.ts';

test.each([
  ['http://0.0.0.0:4600', ['http://192.0.2.7:4600']],
  ['http://[::]:81', ['http://192.0.2.7:81']],
  ['http://127.0.0.1:4600', []],
])('a server at %s is also at %j', (url, others) => {
  expect(networkUrls(url, () => ['192.0.2.7'])).toEqual(others);
});
