/**
 * For each correction of this release, the nearest program whose result was right. Each runs on the last
 * release and on this one, with that release's command, so a correction that takes in too much fails here.
 * The tests of one release share a server, so each has names of its own. Empty `PROGRAMS` after a release.
 */
import { mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { test as base } from '@playwright/test';
import { unpackLastRelease, withoutLastRelease } from '../cluster/last-release.ts';
import { ApiDriver } from '../drivers/api-driver.ts';
import { COMMAND, startCommand } from '../drivers/command-process.ts';
import { clockSetBy } from '../drivers/moved-clock.ts';
import { HANG_MS, ONE_WORKER, ServerProcess } from '../drivers/server-process.ts';
import { WEBHOOK_PROGRAMS } from './nearest-right-webhooks.ts';

async function startSite(isLast: boolean) {
  await using stack = new AsyncDisposableStack();
  const root = stack.use(mkdtempDisposableSync(join(tmpdir(), 'stormglass-nearest-'))).path;
  const release = isLast ? stack.use(await unpackLastRelease()) : undefined;
  const setClockBy = (ms: number): void => writeFileSync(join(root, 'clock'), String(ms));
  setClockBy(0);
  const server = stack.use(
    await ServerProcess.create({ env: { ...ONE_WORKER, ...clockSetBy(join(root, 'clock')) } }),
  );
  await server.start({ main: release?.main });
  const env = { PATH: dirname(COMMAND[0]), STORMGLASS_URL: server.url };
  const owned = stack.move();
  return {
    api: new ApiDriver(server.url),
    setClockBy,
    folder: (...names: string[]) => join(root, ...names),
    run: (...args: string[]) => startCommand(args, env, '', release?.command).ended,
    [Symbol.asyncDispose]: () => owned.disposeAsync(),
  };
}

type Site = Awaited<ReturnType<typeof startSite>>;

/** By the title of their test. One that moves the clock comes last. */
const PROGRAMS: Record<string, (site: Site) => Promise<void>> = { ...WEBHOOK_PROGRAMS };

for (const [title, isLast] of [
  ['the last release', true],
  ['this release', false],
] as const) {
  const test = base.extend<object, { site: Site }>({
    site: [
      // oxlint-disable-next-line no-empty-pattern -- Playwright reads this pattern
      async ({}, use) => {
        await using site = await startSite(isLast);
        await use(site);
      },
      { scope: 'worker', timeout: 3 * HANG_MS },
    ],
  });
  test.describe(title, () => {
    test.describe.configure({ mode: 'default' });
    if (isLast) test.skip(...withoutLastRelease());
    for (const [name, program] of Object.entries(PROGRAMS)) test(name, ({ site }) => program(site));
  });
}
