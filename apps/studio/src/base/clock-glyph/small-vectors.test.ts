import { expect, test } from 'vitest';
import { smallText, smallVectorsOf } from './small-vectors.ts';

test.each([
  ['one write', [{ api: 1 }, { api: 1, w2: 7 }], ['{w1: 0, w2: 0}', '{w1: 0, w2: 1}']],
  ['the first data alone', [{ api: 1 }], ['{w1: 0, w2: 0}']],
  ['a later write of a client', [{ api: 1 }, { api: 2 }], ['{API: 1, w1: 0}', '{API: 2, w1: 0}']],
  [
    'a write that all have seen',
    [{ w1: 4 }, { w1: 4, w3: 2 }],
    ['{w1: 1, w3: 0}', '{w1: 1, w3: 1}'],
  ],
  ['two writers', [{ w2: 4 }, { w3: 2 }], ['{w2: 1, w3: 0}', '{w2: 0, w3: 1}']],
])('beside the caches of workers, a vector has at least two cells: %s', (_, versions, texts) => {
  const shown = versions.map((version) => ({ version }));
  const vectors = smallVectorsOf(shown, [], ['w1', 'w2', 'w3']);
  expect(versions.map((version) => smallText(vectors, version))).toEqual(texts);
});
