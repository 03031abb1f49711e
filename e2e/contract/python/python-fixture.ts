/** The one server of all tests of Python functions. No test may stop it. */
import { mkdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pipWith, pythonForTests } from '../../../tools/test/python.mjs';
import { HANG_MS, ServerProcess } from '../../drivers/server-process.ts';
import { test as shared } from '../../fixtures/shared-server-fixture.ts';

export const { python, withoutPython } = pythonForTests();

/** The server's pip sees only this folder. */
export const WHEELS = join(tmpdir(), `stormglass-wheels-${process.pid}`);

export const test = shared.extend({
  server: [
    // oxlint-disable-next-line no-empty-pattern -- Playwright reads this pattern
    async ({}, use) => {
      mkdirSync(WHEELS, { recursive: true });
      await using server = await ServerProcess.start({
        env: { PYTHON: python, ...pipWith(WHEELS) },
      });
      await use(server);
      rmSync(WHEELS, { recursive: true });
    },
    { scope: 'worker', timeout: HANG_MS },
  ],
});

export { expect } from '@playwright/test';
