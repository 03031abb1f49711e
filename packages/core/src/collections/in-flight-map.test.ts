import { expect, test } from 'vitest';
import { InFlightMap } from './in-flight-map.ts';

test('entries keep their order across internal copies, even during iteration', () => {
  const map = new InFlightMap<number, string>();
  for (const [key, value] of ['a', 'b', 'c'].entries()) map.set(key, value);
  const values = map.values();
  expect(values.next().value).toBe('a');
  for (let key = 3; key < 1_000; key += 1) {
    map.set(key, 'passing');
    map.delete(key);
  }
  map.delete(1);
  expect([...values]).toEqual(['c']);
  expect([...map.keys()]).toEqual([0, 2]);
});
