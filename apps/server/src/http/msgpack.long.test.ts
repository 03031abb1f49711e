// MessagePack so large that a thread reads it.
import { pack, Packr } from 'msgpackr';
import { expect, test } from 'vitest';
import { makeTestApp, type TestApp } from '../testkit/test-app.ts';

const MSGPACK = 'application/msgpack';

const putPacked = ({ app }: TestApp, payload: Buffer) =>
  app.inject({
    method: 'PUT',
    url: '/api/v1/keys/k',
    headers: { 'content-type': MSGPACK },
    payload,
  });

test('bundled strings are read, unless bundles share their texts', async () => {
  await using server = await makeTestApp();
  const value = Array.from({ length: 20_000 }, (_, n) => (n % 2 === 0 ? `text ${n}` : `grün ${n}`));
  await putPacked(server, new Packr({ useRecords: false, bundleStrings: true }).pack({ value }));
  expect((await server.send('GET', '/api/v1/keys/k')).json().value).toEqual(value);
  // Three strings of 31 characters, each in a bundle that points at the same two texts.
  const items = [22, 14, 6].map((offset) => Buffer.of(0xd6, 0x62, 0, 0, 0, offset, 0xc1, 31));
  const texts = Buffer.concat([pack(''), pack('x'.repeat(31))]);
  const shared = Buffer.concat([Buffer.from('81a576616c756593', 'hex'), ...items, texts]);
  expect((await putPacked(server, shared)).json().detail).toContain('bundles of strings overlap');
});
