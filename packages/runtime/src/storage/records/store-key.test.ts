import { EMPTY_CLOCK, NO_DEPENDENCIES, qualify, registerOf, unqualify } from '@stormglass/core';
import { expect, test } from 'vitest';
import type { Codec } from '../../ports/codec.ts';
import { commitCodecOf } from './record-codecs.ts';
import { deletedKeyOf, isLeftOver, parseStoreKey, storeKeyOf } from './store-key.ts';

const PIECES = ['', qualify('a', '').charAt(0), 'a', 'main', '/', '@'];
const longer = (names: readonly string[]) =>
  names.flatMap((name) => PIECES.map((piece) => name + piece));
const NAMES = new Set(longer(longer(longer(PIECES))));

test('[SPACE1] space and name can be read back from every store key, and main keeps its store keys', () => {
  for (const name of NAMES) {
    expect(storeKeyOf('user', qualify('main', name))).toBe(`user/${name}`);
    for (const space of ['main', 'a', 'amain']) {
      const { key } = parseStoreKey(storeKeyOf('user', qualify(space, name)));
      expect(unqualify(key)).toEqual({ space, name });
    }
  }
});

test('[SPACE1] the keys of a commit record from before spaces belong to main', () => {
  const saved: unknown[] = [];
  const plain: Codec<unknown> = {
    encode: (value) => Uint8Array.of(saved.push(value) - 1),
    decode: ([index = 0]) => saved[index],
  };
  const codec = commitCodecOf(plain);
  const key = qualify('a', 'k');
  const capsule = registerOf({
    writer: 'w',
    timestamp: 1,
    context: EMPTY_CLOCK,
    dependencies: NO_DEPENDENCIES,
    value: '1',
  });
  const keyAfter = ({ encode }: Pick<typeof codec, 'encode'>) =>
    codec.decode(encode({ invocation: 'i', attempt: 1, ordinal: 1, writes: [[key, capsule]] }))
      .writes[0]?.[0];
  expect(keyAfter(plain)).toBe(qualify('main', key));
  expect(keyAfter(codec)).toBe(key);
});

test('of the values and tombstones, only those of a deleted space are left over', () => {
  for (const name of NAMES) {
    for (const space of ['main', 'a', 'amain']) {
      const key = qualify(space, name);
      const user = storeKeyOf('user', key);
      const all = [user, deletedKeyOf(user), storeKeyOf('functions', key), storeKeyOf('dags', key)];
      expect(all.filter((one) => isLeftOver(one, new Set(['', 'a'])))).toEqual(
        space === 'a' ? all : [],
      );
    }
  }
});
