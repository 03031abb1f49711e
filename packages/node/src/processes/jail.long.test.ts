import { spawnSync } from 'node:child_process';
import { chmod, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { type Log, SILENT_LOG } from '../log.ts';
import { openJail } from './jail.ts';

/** Puts a bubblewrap of our own first, and only, on the path. */
async function usePath(bubblewrap: string | undefined): Promise<string> {
  const directory = await mkdtemp(join(tmpdir(), 'jail-test-'));
  onTestFinished(async () => {
    vi.unstubAllEnvs();
    await rm(directory, { recursive: true });
  });
  if (bubblewrap !== undefined) {
    await writeFile(join(directory, 'bwrap'), bubblewrap);
    await chmod(join(directory, 'bwrap'), 0o755);
  }
  vi.stubEnv('PATH', directory);
  return directory;
}

async function openWithLog(socketDirectory: string): Promise<{
  readonly jail: Awaited<ReturnType<typeof openJail>>;
  readonly warnings: string[];
}> {
  const warnings: string[] = [];
  const log: Log = { ...SILENT_LOG, warn: (_, text) => warnings.push(text) };
  return { jail: await openJail({ socketDirectory, codePaths: [], log }), warnings };
}

const RUNS_THE_COMMAND = '#!/bin/sh\nwhile [ "$1" != -- ]; do shift; done; shift; exec "$@"\n';
const ONLY_WITHOUT_A_USER_NAMESPACE =
  '#!/bin/sh\nwhile [ "$1" != -- ]; do [ "$1" = --uid ] && exit 1; shift; done; shift; exec "$@"\n';

test('without bubblewrap there is no jail, and the log says so once', async () => {
  const { jail, warnings } = await openWithLog(await usePath(undefined));
  expect(jail).toBeUndefined();
  expect(warnings).toEqual(['bubblewrap is not installed: workers run without a jail']);
});

test('where bubblewrap fails there is no jail, and the log says so once', async () => {
  const { jail, warnings } = await openWithLog(await usePath('#!/bin/sh\nexit 1\n'));
  expect(jail).toBeUndefined();
  expect(warnings).toEqual(['bubblewrap does not work here: workers run without a jail']);
});

test('the strictest jail that works is taken', async () => {
  const strict = await openWithLog(await usePath(RUNS_THE_COMMAND));
  expect(strict.jail?.wrap(['node'], { environment: {} })).toContain('--uid');
  const weaker = await openWithLog(await usePath(ONLY_WITHOUT_A_USER_NAMESPACE));
  const command = weaker.jail?.wrap(['node'], { environment: { TZ: 'UTC' }, infoFd: 4 }) ?? [];
  expect(command).not.toContain('--uid');
  for (const option of ['--unshare-all', '--die-with-parent', '--clearenv']) {
    expect(command).toContain(option);
  }
  expect(command.slice(-2)).toEqual(['--', 'node']);
  expect(command.join(' ')).toContain('--setenv TZ UTC --info-fd 4');
  expect([...strict.warnings, ...weaker.warnings]).toEqual([]);
});

test('a jail that is required fails with bubblewrap’s words', async () => {
  await usePath('#!/bin/sh\necho "bwrap: no namespaces" >&2; exit 1\n');
  await expect(openJail({ codePaths: [], isRequired: true, log: SILENT_LOG })).rejects.toThrow(
    'bubblewrap does not work here (bwrap: no namespaces)',
  );
});

test('a probe that is killed from outside neither weakens the jail nor gives it up', async () => {
  // Only the strictest variant is killed, so a weaker one would pass.
  await usePath(ONLY_WITHOUT_A_USER_NAMESPACE.replace('exit 1', 'kill -KILL $$$$'));
  await expect(openJail({ codePaths: [], log: SILENT_LOG })).rejects.toThrow(
    'did not finish in 3 tries (it was killed)',
  );
});

test('a probe that is killed once is repeated', async () => {
  const killsOnce = '#!/bin/sh\n[ -e "$0.killed" ] || { : > "$0.killed"; kill -KILL $$; }\n';
  const { jail } = await openWithLog(await usePath(killsOnce + RUNS_THE_COMMAND));
  expect(jail?.wrap(['node'], { environment: {} })).toContain('--uid');
});

test('a bubblewrap that can never be started is no jail', async () => {
  const { warnings } = await openWithLog(await usePath('#!/no/such/interpreter\n'));
  expect(warnings).toEqual(['bubblewrap does not work here: workers run without a jail']);
});

/** Bubblewrap's arguments for a container: user 1000, and a /proc of which a part is masked. */
const CONTAINER =
  '--unshare-all --uid 1000 --ro-bind / / --dev /dev --proc /proc --tmpfs /proc/fs'.split(' ');

test('under a masked /proc a jailed process knows its memory, and not the server’s secrets', ({
  skip,
}) => {
  skip(spawnSync('bwrap', [...CONTAINER, 'true']).status !== 0, 'needs bubblewrap');
  const server = `
    const { openJail } = await import(${JSON.stringify(import.meta.resolve('./jail.ts'))});
    const jail = await openJail({ codePaths: [], isRequired: true });
    const inside = \`
      const codeOf = (read) => { try { read(); } catch (error) { return error.code; } };
      [
        process.memoryUsage.rss() > 0,
        codeOf(() => fs.readFileSync('/proc/\${process.pid}/environ')),
        codeOf(() => fs.readdirSync('/proc/\${process.pid}/root')),
      ].join()\`;
    const [command, ...rest] = jail.wrap([process.execPath, '--print', inside], { environment: {} });
    child_process.spawnSync(command, rest, { stdio: 'inherit' });`;
  const node = [process.execPath, '--input-type=module', '--eval', server];
  const { stdout, stderr } = spawnSync('bwrap', [...CONTAINER, ...node], { encoding: 'utf8' });
  expect(stdout, stderr).toBe('true,EACCES,EACCES\n');
});
