import { must } from '@stormglass/core';
import { load } from 'koffi';
import { expect, onTestFinished, test } from 'vitest';
import { SILENT_LOG } from '../log.ts';
import { anonymousBytes } from './anonymous-memory.ts';
import { startMemoryTrimmer } from './memory-trimmer.ts';

/** Small enough to come from the C library's heap, instead of being mapped one by one. */
const BLOCK_BYTES = 64 * 1024;
const BLOCKS = 2_048;

const hasGlibc = 'glibcVersionRuntime' in process.report.getReport().header;
const usedMb = () => must(anonymousBytes(), 'Linux reports it') / 2 ** 20;

test.runIf(hasGlibc)('[MEM1] memory that was freed goes back to the system', async () => {
  const libc = load(null);
  const malloc = libc.func('void *malloc(size_t bytes)');
  const memset = libc.func('void *memset(void *start, int byte, size_t bytes)');
  const free = libc.func('void free(void *start)');
  onTestFinished(startMemoryTrimmer(SILENT_LOG));
  const beforeMb = usedMb();
  const blocks = Array.from({ length: BLOCKS }, () => memset(malloc(BLOCK_BYTES), 1, BLOCK_BYTES));
  // By itself the C library only shrinks its heap from the end, where the last block stays.
  for (const block of blocks.slice(0, -1)) free(block);
  expect(usedMb() - beforeMb).toBeGreaterThan(96);
  await expect.poll(() => usedMb() - beforeMb).toBeLessThan(32);
});
