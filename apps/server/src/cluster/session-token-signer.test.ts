// Only tokens signed with this data folder's secret are accepted.
import { memoryStore } from '@stormglass/runtime';
import { expect, test } from 'vitest';
import { SessionTokenSigner } from './session-token-signer.ts';

const TOKEN = 'WzIsWyJ3Mi4xIl0sW1sidGsiLDAsMV1dLFtbInRrIl1dXQ';

test('a signed token verifies, also after a restart', async () => {
  const store = memoryStore();
  const signed = (await SessionTokenSigner.open(store)).sign(TOKEN);
  const next = await SessionTokenSigner.open(store);
  expect(next.verify(signed)).toBe(TOKEN);
  expect(next.sign(TOKEN)).toBe(signed);
});

test('an altered, truncated, forged or foreign token is rejected', async () => {
  const signer = await SessionTokenSigner.open(memoryStore());
  const elsewhere = await SessionTokenSigner.open(memoryStore());
  const signed = signer.sign(TOKEN);
  const places = Array.from({ length: signed.length }, (_, index) => index);
  const changed = places.map((at) => {
    const other = signed[at] === 'A' ? 'B' : 'A';
    return `${signed.slice(0, at)}${other}${signed.slice(at + 1)}`;
  });
  const truncated = places.map((at) => signed.slice(0, at));
  for (const text of [
    ...changed,
    ...truncated,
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
