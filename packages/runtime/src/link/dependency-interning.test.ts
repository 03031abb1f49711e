import { clockOf, type Dependencies, EMPTY_CLOCK, registerOf } from '@stormglass/core';
import { expect, test } from 'vitest';
import { LinkDecoder, LinkEncoder } from './link-codec.ts';

const setOf = (size: number, writers = 1): Dependencies => {
  const clock = clockOf(Array.from({ length: writers }, (_, writer) => [`w${writer}.1`, 1]));
  return new Map(Array.from({ length: size }, (_, index) => [`k${index}`, clock]));
};
const getResult = (key: string, dependencies: Dependencies) => {
  const write = { writer: 'w1.1', counter: 1, timestamp: 1, context: EMPTY_CLOCK, value: '1' };
  const found = registerOf({ ...write, dependencies });
  const message = { type: 'storage.get-result', request: 1, from: 'storage/s1', keyspace: 'user' };
  return { type: 'message', to: 'cache/w1', message: { ...message, key, found } };
};
const setIn = (frame): Dependencies => frame.message.found.writes[0].dependencies;

test('a set of dependencies crosses the link once, and is one object for all versions that have it', () => {
  const [encoder, decoder, set] = [
    new LinkEncoder('server'),
    new LinkDecoder('worker'),
    setOf(100),
  ];
  const encoded = ['a', 'b', 'c'].map((key) => encoder.encode(getResult(key, set)));
  expect(encoded.map((message) => setIn(message).size)).toEqual([100, 0, 0]);
  const decoded = encoded.map((message) => setIn(decoder.decode(message)));
  expect(decoded[0]).toEqual(set);
  expect(new Set(decoded).size).toBe(1);
});

test('an evicted set is sent again', () => {
  const [encoder, decoder] = [new LinkEncoder('server'), new LinkDecoder('worker')];
  const sets = Array.from({ length: 5 }, () => setOf(30_000));
  for (const set of [...sets, ...sets]) {
    expect(setIn(decoder.decode(encoder.encode(getResult('a', set))))).toEqual(set);
  }
});

test('the table is bounded by clock entries, not by keys', () => {
  const encoder = new LinkEncoder('server');
  const sentSize = (set: Dependencies): number => setIn(encoder.encode(getResult('a', set))).size;
  const first = setOf(20, 100);
  expect([sentSize(first), sentSize(first)]).toEqual([20, 0]);
  for (let later = 0; later < 60; later += 1) sentSize(setOf(20, 100));
  expect(sentSize(first)).toBe(20);
});

test('after a failed send, all sets are sent again', () => {
  const [encoder, decoder] = [new LinkEncoder('server'), new LinkDecoder('worker')];
  const [first, second] = [setOf(100), setOf(200)];
  decoder.decode(encoder.encode(getResult('a', first)));
  encoder.encode(getResult('b', second));
  decoder.decode(encoder.reset());
  for (const set of [second, first, second]) {
    expect(setIn(decoder.decode(encoder.encode(getResult('c', set))))).toEqual(set);
  }
});

test('the writes of a commit cross between machines with one copy of their dependencies', () => {
  const [encoder, decoder] = [new LinkEncoder('server'), new LinkDecoder('worker')];
  const { found: capsule } = getResult('a', setOf(100)).message;
  const writes = [
    ['a', capsule],
    ['b', capsule],
  ];
  const frames = [
    { type: 'storage.commit', writes },
    { type: 'storage.prepare', offers: [{ key: 'a', capsule }, { key: 'b' }] },
    { type: 'storage.merge', writes },
    { type: 'storage.scan-result', entries: writes },
  ].map((message) => ({ type: 'message', to: 'storage/s1', message }));
  const encoded = frames.map((frame) => encoder.encode(frame));
  const text = JSON.stringify(encoded, (_, value) => (value instanceof Map ? [...value] : value));
  expect(text.match(/"k99"/gu)).toHaveLength(1);
  expect(encoded.map((wire) => decoder.decode(wire))).toEqual(frames);
});
