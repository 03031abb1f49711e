// Only tokens signed with this data folder's secret are accepted.
import { LOST_TOKEN } from '@stormglass/core';
import { memoryStore } from '@stormglass/runtime';
import { expect, test } from 'vitest';
import { Eras } from './eras.ts';
import { SessionTokenSigner } from './session-token-signer.ts';

const TOKEN = 'WzIsWyJ3Mi4xIl0sW1sidGsiLDAsMV1dLFtbInRrIl1dXQ';

const tokenOf = (start) => Buffer.from(`[3,${start},[],[],[["é",0]]]`).toString('base64url');

/** Starts without an era. */
const signerOf = async (store, start = 1) =>
  SessionTokenSigner.open(store, await Eras.load(store, start, 0));

async function started(store, start) {
  const eras = await Eras.load(store, start, 0);
  await eras.begin(start * 1_000);
  return { eras, signer: await SessionTokenSigner.open(store, eras) };
}

async function copyOf(store) {
  const copy = memoryStore();
  await copy.save(await store.scan({ prefix: '', limit: 100 }));
  return copy;
}

test('a signed token verifies, even after a restart', async () => {
  const store = memoryStore();
  const signed = (await signerOf(store)).sign(TOKEN);
  const next = await signerOf(store);
  expect(next.verify(signed)).toBe(TOKEN);
  expect(next.sign(TOKEN)).toBe(signed);
});

test('an altered, truncated, forged or foreign token is rejected', async () => {
  const signer = await signerOf(memoryStore());
  const elsewhere = await signerOf(memoryStore());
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
  const signer = await signerOf(memoryStore());
  expect(signer.sign('')).toBe('');
  expect(signer.verify('')).toBe('.');
});

test('after a restore, a token from before the backup verifies and a later one is lost', async () => {
  const store = memoryStore();
  const { eras, signer } = await started(store, 1);
  const before = signer.sign(tokenOf(1), 1_100);
  const backup = await copyOf(store);
  await eras.begin(1_500);
  const sameStart = signer.sign(tokenOf(1), 1_600);
  const next = (await started(store, 2)).signer;
  const nextStart = next.sign(tokenOf(2));
  expect([before, sameStart].map((one) => next.verify(one))).toEqual([tokenOf(1), tokenOf(1)]);
  // A replayed answer has its first token.
  expect([1_100, 1_600].map((atMs) => next.sign(tokenOf(1), atMs))).toEqual([before, sameStart]);

  for (const start of [2, 3]) {
    const restored = (await started(backup, start)).signer;
    expect([before, sameStart, nextStart].map((one) => restored.verify(one))).toEqual([
      tokenOf(1),
      LOST_TOKEN,
      LOST_TOKEN,
    ]);
  }
});

test.each([1, 41, 2_000_000])(
  'the tokens of a start without an era verify up to the start of the backup, %i',
  async (last) => {
    const store = memoryStore();
    const earlier = await signerOf(store, last);
    const signed = [0, 1, 2].map((more) => earlier.sign(tokenOf(last + more)));
    const { signer } = await started(store, last + 1);
    expect(signed.map((one) => signer.verify(one))).toEqual([
      tokenOf(last),
      LOST_TOKEN,
      LOST_TOKEN,
    ]);
    expect(signer.sign(tokenOf(last))).toBe(signed[0]);
  },
);
