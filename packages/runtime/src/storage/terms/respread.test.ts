import { qualify } from '@stormglass/core';
import { expect, test } from 'vitest';
import { memoryStore } from '../../memory/memory-store.ts';
import { plainDataCodec } from '../../memory/plain-data-codec.ts';
import { HashRing } from '../hash-ring.ts';
import { changeNoteKeyOf, startNoteKeyOf, WATCHES_PREFIX } from '../records/store-key.ts';
import { TALLY_KEY } from '../records/tally-record.ts';
import { respreadRecords } from './respread.ts';

test('[NOTE3] a note follows its key, and the watches of main reach every node', async () => {
  const to = ['s1', 's2', 's3', 's4'];
  const ownerOf = (key: string): string => new HashRing(to).ownerOf('user', key);
  const changed = ['a/b', 'c', 'd', qualify('ann', 'e')];
  const expected = new Map([
    ...changed.map((key): [string, string[]] => [changeNoteKeyOf('t', key), [ownerOf(key)]]),
    [startNoteKeyOf('ann', 's0'), [ownerOf(qualify('ann', ''))]],
    [`${WATCHES_PREFIX}ann`, [ownerOf(qualify('ann', ''))]],
    [`${WATCHES_PREFIX}main`, to],
  ]);
  const [first, second] = [memoryStore(), memoryStore()];
  await first.save(Array.from(expected.keys(), (key) => ({ key, bytes: new Uint8Array() })));
  await second.save([{ key: `${WATCHES_PREFIX}main`, bytes: new Uint8Array() }]);
  const placed = new Map<string, string[]>();
  await respreadRecords({
    from: new Map(Object.entries({ s1: first, s2: second })),
    to,
    codecOf: plainDataCodec,
    add: (node, { key }) => placed.set(key, [...(placed.get(key) ?? []), node]),
    onPage: async () => undefined,
  });
  placed.delete(TALLY_KEY);
  expect(placed).toEqual(expected);
});
