import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { pythonLoaderOf } from './load-python.ts';

test('a killed probe neither lets Python run without its jail nor disables it for good', async () => {
  const dataDir = await mkdtemp(join(tmpdir(), 'load-python-test-'));
  onTestFinished(async () => {
    vi.unstubAllEnvs();
    await rm(dataDir, { recursive: true });
  });
  await writeFile(join(dataDir, 'bwrap'), '#!/bin/sh\nkill -KILL $$\n', { mode: 0o755 });
  vi.stubEnv('PATH', dataDir);
  const python = { command: 'no-such-python', mayRunUnjailed: true, devices: [] };
  const load = pythonLoaderOf({ python, dataDir });
  expect((await load()).failure.type).toBe('unavailable');

  await rm(join(dataDir, 'bwrap'));
  expect((await load()).failure.detail).toContain('no-such-python does not run');
});
