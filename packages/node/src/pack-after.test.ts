/**
 * The buffers that packing allocates.
 */
import { Packr } from 'msgpackr';
import { expect, test } from 'vitest';
import { packAfter } from './pack-after.ts';

test('a run of large values shares its buffers, and small values do not keep them', () => {
  const packr = new Packr();
  const texts = Array.from({ length: 20 }, (_, n) => String(n).padEnd(n % 2 ? 300_000 : 5, '.'));
  const packed = texts.map((text) => packAfter(1, text, packr));
  const small = Array.from({ length: 100 }, () => packAfter(1, 'small', packr));
  expect(packed.map((bytes) => packr.unpack(bytes.subarray(1)))).toEqual(texts);
  expect(new Set(packed.map(({ buffer }) => buffer)).size).toBeLessThan(5);
  expect(small.at(-1)?.buffer.byteLength).toBeLessThan(10_000);
});
