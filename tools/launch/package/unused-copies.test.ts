import { mkdirSync, mkdtempSync, readdirSync, statSync, utimesSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { discard, keepInUse, removeUnused } from './unused-copies.mjs';

const daysAgo = (days: number) => new Date(Date.now() - days * 86_400_000);

test('only copies that nobody runs or builds are removed', async () => {
  const cache = mkdtempSync(join(tmpdir(), 'stormglass-cache-'));
  onTestFinished(() => discard(cache));
  const running = '0.1.0-linux-x64-aaaaaaaaaaaa';
  const kept = {
    [running]: 90,
    '0.2.0-linux-x64-bbbbbbbbbbbb': 29,
    notes: 90,
    'unfinished-a': 0.5,
  };
  const removed = { '0.1.0-linux-x64-cccccccccccc': 31, 'unfinished-b': 2 };
  for (const [name, days] of Object.entries({ ...kept, ...removed })) {
    mkdirSync(join(cache, name, 'apps'), { recursive: true });
    utimesSync(join(cache, name), daysAgo(days), daysAgo(days));
  }
  keepInUse(join(cache, running));
  await expect.poll(() => statSync(join(cache, running)).mtime > daysAgo(1)).toBe(true);
  removeUnused(cache);
  expect(readdirSync(cache).toSorted()).toEqual(Object.keys(kept));
});
