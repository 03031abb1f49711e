import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { JailedNode } from './jailed-node.ts';

test('a build does not run without its jail because the probe was killed', async () => {
  const directory = await mkdtemp(join(tmpdir(), 'jailed-node-test-'));
  onTestFinished(async () => {
    vi.unstubAllEnvs();
    await rm(directory, { recursive: true });
  });
  const useBubblewrap = (script) =>
    writeFile(join(directory, 'bwrap'), `#!/bin/sh\n${script}\n`, { mode: 0o755 });
  vi.stubEnv('PATH', directory);
  await useBubblewrap('kill -KILL $$');
  const node = new JailedNode();
  const run = () =>
    node.run(['--version'], { environment: {}, readPaths: [], timeLimitMs: 60_000 });
  expect(await run()).toMatchObject({
    status: 'not-started',
    reason: expect.stringContaining('did not finish'),
  });

  await useBubblewrap('while [ "$1" != -- ]; do shift; done; shift; exec "$@"');
  expect(await run()).toMatchObject({ code: 0 });
});
