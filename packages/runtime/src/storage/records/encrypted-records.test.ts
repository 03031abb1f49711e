import { deserialize, serialize } from 'node:v8';
import { expect, test } from 'vitest';
import { answerCodecOf, outboxCodecOf } from './encrypted-records.ts';

const flipped = (bytes: Uint8Array) => bytes.map((byte) => byte ^ 0xff);
const encryption = (changes = {}) => ({
  codecOf: () => ({ encode: serialize, decode: deserialize }),
  cipherOf: () => ({ encrypt: flipped, decrypt: flipped }),
  mayEncrypt: () => true,
  ...changes,
});
const WITHOUT_KEY = { cipherOf: () => ({ encrypt: flipped, decrypt: () => undefined }) };

const answer = {
  identity: { key: 'k', digests: new Map() },
  keptAtMs: 1,
  answer: {
    ...{ invocation: 'i1', consistency: 'lww', attempts: 1, durationUs: 1, sessionToken: '' },
    results: new Map([['a', '"hunter2"']]),
  },
};
const start = {
  ...{ kind: 'start', id: 'n1', depth: 1, space: 'main', name: 'f', by: 'i1', consistency: 'lww' },
  values: new Map([['a', '"hunter2"']]),
};

test.each([
  ['an answer', answerCodecOf, answer, { answer: { failure: { type: 'answer-not-kept' } } }],
  ['a start', outboxCodecOf, start, { id: 'n1', lacksValues: true }],
])('%s is encrypted, and a plain one still opens', (_, codecOf, record, withoutKey) => {
  const codec = codecOf(encryption());
  const plain = codecOf(encryption({ mayEncrypt: () => false })).encode(record);
  const encrypted = codec.encode(record);
  const shows = (bytes: Uint8Array) => new TextDecoder().decode(bytes).includes('hunter2');
  expect([shows(plain), shows(encrypted)]).toEqual([true, false]);
  expect([codec.decode(plain), codec.decode(encrypted)]).toEqual([record, record]);
  expect(codecOf(encryption(WITHOUT_KEY)).decode(encrypted)).toMatchObject(withoutKey);
});
