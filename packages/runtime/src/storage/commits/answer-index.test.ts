import { qualify } from '@stormglass/core';
import { expect, test } from 'vitest';
import { AnswerIndex } from './answer-index.ts';

const MB = 1024 * 1024;

/** Returns a function that adds an answer and gives the evicted keys. */
function startWithFullMain() {
  const index = new AnswerIndex();
  const add = (space: string, name: number, bytes: number) => {
    const key = qualify(space, String(name));
    index.add(key, { keptAtMs: 0, bytes });
    return index.evict(key, () => false);
  };
  add('main', 0, 512 * MB);
  add('quiet', 0, 1);
  return add;
}

test.each([
  [1_000, 1],
  [4, MB],
])('after %i answers of %i bytes a space evicts only its own', (count, bytes) => {
  const add = startWithFullMain();
  for (let name = 0; name < count; name += 1) expect(add('busy', name, bytes)).toEqual([]);
  expect(add('busy', count, bytes)).toEqual([qualify('busy', '0')]);
  expect(add('main', 1, 1)).toEqual(['0']);
});

test('past the total of all spaces, the largest gives way', () => {
  const add = startWithFullMain();
  for (let space = 0; space < 251; space += 1) add(`s${space}`, 0, MB);
  add('large', 0, 4 * MB);
  expect(add('late', 0, MB)).toEqual([qualify('large', '0')]);
});
