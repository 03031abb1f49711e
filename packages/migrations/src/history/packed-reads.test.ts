import { expect, test } from 'vitest';
import { unpackReads } from './packed-reads.ts';

test('packed reads become one text for each read, which is not unpacked again', () => {
  const reads = unpackReads('{"worker":"w1",\t"key":"a"}\t"key":"b\\tc"}');
  expect(reads.map((text) => JSON.parse(text))).toEqual([
    { worker: 'w1', key: 'a' },
    { worker: 'w1', key: 'b\tc' },
  ]);
  expect(reads.flatMap((text) => unpackReads(text))).toEqual(reads);
});
