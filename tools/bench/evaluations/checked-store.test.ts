import { expect, test } from 'vitest';
import { CheckedStore, keyOf } from './checked-store.ts';

test("a lost write, a cut value, another key's value and a missing one are all noticed", async () => {
  const values = new Map<string, string>();
  const store = new CheckedStore({
    name: 'a map',
    put: async (key, value) => values.set(key, value),
    get: async (key) => values.get(key),
  });
  await Promise.all([0, 1, 2].map((rank) => store.put(rank)));
  await store.checkWrites();
  const old = values.get(keyOf(0)) ?? '';

  await store.put(0);
  values.set(keyOf(0), old);
  await store.get(0);
  await expect(store.checkWrites()).rejects.toThrow('none of its versions 2 to 2');

  values.set(keyOf(0), old.slice(0, -1)).set(keyOf(1), old).delete(keyOf(2));
  for (const rank of [0, 1, 2]) await expect(store.get(rank)).rejects.toThrow(keyOf(rank));
});
