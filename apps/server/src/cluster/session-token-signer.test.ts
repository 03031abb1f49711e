// Tokens that the server made are opened, by it and by the next one on its data; others are not.
import { memoryStore } from '@stormglass/runtime';
import { expect, test } from 'vitest';
import { SessionTokenSigner } from './session-token-signer.ts';

const TOKEN = 'WzIsWyJ3Mi4xIl0sW1sidGsiLDAsMV1dLFtbInRrIl1dXQ';

test('a sealed token is opened, also by the next server on the same data', async () => {
  const store = memoryStore();
  const signed = (await SessionTokenSigner.open(store)).sign(TOKEN);
  const next = await SessionTokenSigner.open(store);
  expect(next.verify(signed)).toBe(TOKEN);
  expect(next.sign(TOKEN)).toBe(signed);
});

test('what was changed, cut off, made up or sealed elsewhere is not opened', async () => {
  const signer = await SessionTokenSigner.open(memoryStore());
  const elsewhere = await SessionTokenSigner.open(memoryStore());
  const signed = signer.sign(TOKEN);
  const places = Array.from({ length: signed.length }, (_, index) => index);
  const changed = places.map((at) => {
    const other = signed[at] === 'A' ? 'B' : 'A';
    return `${signed.slice(0, at)}${other}${signed.slice(at + 1)}`;
  });
  const cut = places.map((at) => signed.slice(0, at));
  for (const text of [
    ...changed,
    ...cut,
    `${signed}A`,
    TOKEN,
    'é'.repeat(30),
    elsewhere.sign(TOKEN),
  ]) {
    expect(signer.verify(text)).not.toBe(TOKEN);
    expect(signer.verify(text)).toBe('.');
  }
});

test('an answer without a session stays without one', async () => {
  const signer = await SessionTokenSigner.open(memoryStore());
  expect(signer.sign('')).toBe('');
  expect(signer.verify('')).toBe('.');
});
