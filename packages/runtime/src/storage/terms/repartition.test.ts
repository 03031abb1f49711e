import { positionOfValue, qualify } from '@stormglass/core';
import { expect, test } from 'vitest';
import { memoryStore } from '../../memory/memory-store.ts';
import { plainDataCodec } from '../../memory/plain-data-codec.ts';
import type { StoreEntry } from '../../ports/store.ts';
import { HashRing } from '../hash-ring.ts';
import { indexRecordEntry } from '../records/index-record.ts';
import {
  changeNoteKeyOf,
  entryPrefixOf,
  startNoteKeyOf,
  WATCHES_PREFIX,
} from '../records/store-key.ts';
import { TALLY_KEY } from '../records/tally-record.ts';
import { repartitionRecords } from './repartition.ts';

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
  await repartitionRecords({
    from: new Map(Object.entries({ s1: first, s2: second })),
    to,
    codecOf: plainDataCodec,
    add: (node, { key }) => placed.set(key, [...(placed.get(key) ?? []), node]),
    onPage: async () => undefined,
  });
  placed.delete(TALLY_KEY);
  expect(placed).toEqual(expected);
});

test('[QRY1] entries follow their keys, and a build that a node had not finished begins again', async () => {
  const to = ['s1', 's2', 's3'];
  const index = { id: '1.0', name: 'whole', prefix: '', fields: ['$value'] };
  const other = { ...index, id: '1.1', name: 'begun' };
  const recordOf = (built: true | string, swept: string[] = []) => ({
    revision: 1,
    indexes: [
      { ...index, built: true as const },
      { ...other, built },
    ],
    swept,
  });
  const keys = ['a', 'b:c', 'd', 'e'];
  const entryOf = (key: string) =>
    entryPrefixOf('main', index.id) + positionOfValue(index, key, '"x:y"');
  const [first, second] = [memoryStore(), memoryStore()];
  for (const key of keys) {
    const store = new HashRing(['s1', 's2']).ownerOf('user', key) === 's1' ? first : second;
    await store.save([{ key: entryOf(key), bytes: new Uint8Array() }]);
  }
  await first.save([indexRecordEntry('main', recordOf(true))]);
  await second.save([indexRecordEntry('main', recordOf('b'))]);
  const placed: [string, StoreEntry][] = [];
  await repartitionRecords({
    from: new Map(Object.entries({ s1: first, s2: second })),
    to,
    codecOf: plainDataCodec,
    add: (node, entry) => placed.push([node, entry]),
    onPage: async () => undefined,
  });
  const nodesOf = (key: string) => placed.flatMap(([node, one]) => (one.key === key ? node : []));
  for (const key of keys)
    expect(nodesOf(entryOf(key))).toEqual([new HashRing(to).ownerOf('user', key)]);
  for (const node of to)
    expect(placed).toContainEqual([node, indexRecordEntry('main', recordOf('', [other.id]))]);
});
