import { readFileSync } from 'node:fs';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { SILENT_LOG } from '../log.ts';
import { openLmdbStore } from '../stores/lmdb-store.ts';
import { startMemoryTrimmer } from './memory-trimmer.ts';

const VALUES = 64;

/** Resident megabytes of the mappings of files below `path`. */
function mappedMb(path: string): number {
  const mappings = readFileSync('/proc/self/smaps', 'latin1').split(/\n(?=[\da-f]+-)/u);
  const kbOf = (mapping: string) => Number(/^Rss:\s*(?<kb>\d+)/mu.exec(mapping)?.groups?.['kb']);
  return mappings.filter((one) => one.includes(path)).reduce((mb, one) => mb + kbOf(one) / 1024, 0);
}

test.runIf(process.platform === 'linux')(
  '[MEM1] pages that were read leave the resident memory, and read the same again',
  async () => {
    const path = await mkdtemp(join(tmpdir(), 'memory-trimmer-test-'));
    const store = openLmdbStore({ path });
    const stop = startMemoryTrimmer(SILENT_LOG);
    onTestFinished(async () => {
      stop();
      await store.close();
      await rm(path, { recursive: true });
    });
    const keys = Array.from({ length: VALUES }, (_, n) => `k${n}`);
    await store.save(keys.map((key, n) => ({ key, bytes: new Uint8Array(2 ** 20).fill(n) })));
    const lastBytes = () => Promise.all(keys.map(async (key) => (await store.load(key))?.at(-1)));
    const before = await lastBytes();
    await expect.poll(() => mappedMb(path), { timeout: 20_000 }).toBeLessThanOrEqual(VALUES * 0.6);
    expect(await lastBytes()).toEqual(before);
    expect(before).toEqual(keys.map((_, n) => n));
  },
);
