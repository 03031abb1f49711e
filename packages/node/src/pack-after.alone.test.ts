/**
 * The buffers that packing allocates, and that no result is written over.
 */
import { Packr } from 'msgpackr';
import { expect, onTestFinished, test, vi } from 'vitest';
import { freeBuffer } from './free-buffer.ts';
import { packAfter } from './pack-after.ts';

const packr = new Packr();
const textsOf = (lengths: readonly number[]) =>
  lengths.map((length, n) => String(n).padEnd(length, String.fromCharCode(97 + n)));

function endScratchAfterwards(): void {
  vi.useFakeTimers();
  onTestFinished(() => void vi.runAllTimers().useRealTimers());
}

test('large values get buffers of their own size, and small ones share one again after a pause', () => {
  endScratchAfterwards();
  const texts = textsOf([5, 300_000, 5, 2_000_000, 40_000, 300_000]);
  const packed = texts.map((text) => packAfter(1, text, packr));
  const large = packed.filter(({ length }) => length > 10_000);
  expect(large.map(({ length, buffer }) => buffer.byteLength - length)).toEqual([0, 0, 0, 0]);
  vi.runAllTimers();
  const [first, second] = ['a', 'b'].map((text) => packAfter(1, text, packr));
  expect([first.buffer === second.buffer, first.buffer.byteLength]).toEqual([true, 8_192]);
  expect(packed.map((bytes) => packr.unpack(bytes.subarray(1)))).toEqual(texts);
});

test('no result is written over or freed, whoever has packed it and whatever has failed between', () => {
  endScratchAfterwards();
  // The first text leaves room for the second, a large one, in a buffer that both then share.
  const texts = textsOf([200_000, 300_000, 5, 900_000, 5, 300_000]);
  packr.useBuffer(Buffer.alloc(4_000_000));
  const packed = texts.flatMap((text) => {
    const both = [packAfter(0, text, packr), packr.pack(text)];
    expect(() => packAfter(0, [text, Symbol('no data')], packr)).toThrow(Error);
    freeBuffer(packAfter(0, text.toUpperCase(), packr));
    return both;
  });
  vi.runAllTimers();
  expect(packed.map((bytes) => packr.unpack(bytes))).toEqual(texts.flatMap((text) => [text, text]));
});

test('the buffer of one huge value is not kept for a trickle of smaller ones', () => {
  endScratchAfterwards();
  const used = vi.spyOn(packr, 'useBuffer');
  const lengthsUsedBy = (length: number) => {
    used.mockClear();
    packAfter(0, 'x'.repeat(length), packr);
    vi.advanceTimersByTime(900);
    return Math.max(...used.mock.calls.map(([buffer]) => buffer.length));
  };
  const lengths = [8e6, 3e5, 3e5, 3e5, 3e5].map(lengthsUsedBy);
  expect([lengths[1] > 8e6, lengths[4] < 8e6]).toEqual([true, true]);
});

test('only a large buffer that shares its memory with no other is freed', () => {
  const buffers = [Buffer.alloc(100_000), Buffer.alloc(100_001).subarray(1), Buffer.alloc(100)];
  for (const buffer of buffers) freeBuffer(buffer);
  expect(buffers.map(({ length }) => length)).toEqual([0, 100_000, 100]);
});
