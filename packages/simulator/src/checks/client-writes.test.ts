import { expect, test } from 'vitest';
import { ClientWrites } from './client-writes.ts';

test('a refused try leaves the write of another request, which it only carried, tied to that request', () => {
  const [carried, own] = [1, 2].map((counter) => ({ writer: 'api', counter, value: `${counter}` }));
  const writes = new ClientWrites([
    { kind: 'asked', request: 1, write: { key: 'a', value: '1' } },
    { kind: 'asked', request: 2, write: { key: 'a', value: '2' } },
    { kind: 'sent', key: 'a', holder: 'h', capsule: { kind: 'register', writes: [own, carried] } },
    { kind: 'queued-for-locks', holder: 'h', request: 9, keys: ['a'] },
  ]);
  expect([writes.requestsOf('a', carried), writes.requestsOf('a', own)]).toEqual([[1], []]);
});
