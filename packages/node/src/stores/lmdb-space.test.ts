import { mkdtempSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { LmdbSpace } from './lmdb-space.ts';

const MB = 1024 * 1024;

test.each([
  [4 * MB, 4 * MB],
  [MB / 2, 0],
])('after room for %i bytes, %i more are made in the background', async (bytes, aheadBytes) => {
  const folder = mkdtempSync(join(tmpdir(), 'lmdb-space-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const path = join(folder, 'data');
  const space = new LmdbSpace(path, () => ({ endBytes: 0, usedBytes: 0 }));
  expect(space.hasSpare(bytes)).toBe(true);
  await space.close();
  // The reserve, and two steps to spare.
  expect(statSync(path).size).toBe(bytes + MB / 2 + aheadBytes);
});
