import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { afterAll, afterEach, describe, expect, test, vi } from 'vitest';
import { buildWheels, pipWith, pythonForTests } from '../../../../tools/test/python.mjs';
import { openPython, type PythonSettings } from './open-python.ts';

const { python, withoutPython } = pythonForTests();
const root = mkdtempSync(join(tmpdir(), 'open-python-'));
afterAll(() => rmSync(root, { recursive: true }));
afterEach(() => void vi.unstubAllEnvs());

const open = (settings: Partial<PythonSettings> = {}) =>
  openPython({
    ...{ command: python, mayRunUnjailed: false, isOffline: false, devices: {} },
    ...{
      runtimePath: join(root, 'runtime'),
      dataDir: root,
      packagesFolder: join(root, 'packages'),
    },
    ...settings,
  });

async function opened(settings?: Partial<PythonSettings>) {
  const result = await open(settings);
  if (!result.ok) throw new Error(result.failure.detail);
  return result.value;
}

const refused = (type: string, text: string) => ({
  failure: { type, detail: expect.stringContaining(text) },
});

describe.skipIf(withoutPython[0])('with Python', () => {
  test('a machine that cannot run functions safely names the cause', async () => {
    const unsupported = (text: string) => refused('unsupported-language', text);
    expect(await open({ command: join(root, 'absent') })).toMatchObject(unsupported('not found'));
    const old = join(root, 'old');
    writeFileSync(old, `#!/bin/sh\necho '{"version": "3.8.10"}'`, { mode: 0o755 });
    expect(await open({ command: old })).toMatchObject(unsupported('is Python 3.8.10'));
    const [prefix = ''] = (await opened()).readPaths;
    expect(await open({ dataDir: join(prefix, 'data') })).toMatchObject(unsupported('DATA_DIR'));
    vi.stubEnv('PATH', root);
    expect(await open()).toMatchObject(unsupported('bubblewrap is not installed. Install it.'));
    const forbidden = '#!/bin/sh\necho "bwrap: No permissions to create new namespace" >&2; exit 1';
    writeFileSync(join(root, 'bwrap'), forbidden, { mode: 0o755 });
    expect(await open()).toMatchObject(unsupported('does not work here (bwrap: No permissions'));
    expect(await open()).toMatchObject(unsupported('PYTHON_UNJAILED=true'));
    expect((await opened({ mayRunUnjailed: true })).jail).toBeUndefined();
  });

  test('a bubblewrap before 0.7 is not asked for the size of /tmp', async () => {
    const words = async () => (await opened()).jail?.wrap([], { environment: {}, tmpMb: 8 }) ?? [];
    const [bubblewrap] = await words();
    const older = join(root, 'older');
    mkdirSync(older);
    const script = `#!/bin/sh\n[ "$1" = --help ] || exec ${bubblewrap} "$@"`;
    writeFileSync(join(older, 'bwrap'), script, { mode: 0o755 });
    vi.stubEnv('PATH', `${older}:${process.env['PATH']}`);
    const withoutSize = await words();
    expect(withoutSize).toContain('/dev/shm');
    expect(withoutSize).not.toContain('--size');
  });

  test(
    'a machine installs the pins that it lacks, and offline it has only those',
    { timeout: 180_000 },
    async () => {
      const wheels = join(root, 'wheels');
      mkdirSync(wheels);
      for (const [name, value] of Object.entries(pipWith(wheels))) vi.stubEnv(name, value);
      const [online, offline] = await Promise.all([opened(), opened({ isOffline: true })]);
      const pins = { greet: '1.0' };
      expect(await online.foldersOf(pins)).toMatchObject(refused('unavailable', 'greet==1.0'));

      // The machine that saved the function had `words` in its interpreter, so that has no pin.
      buildWheels(python, wheels, [
        ['greet', '1.0', 'words'],
        ['greet', '2.0'],
        ['words', '1.0'],
      ]);
      expect(await offline.foldersOf(pins)).toMatchObject(
        refused('unavailable', 'PACKAGES=offline'),
      );
      expect(await online.lock(pins, {}, false)).toMatchObject(refused('role-needed', 'Owner'));
      const [first, second] = await Promise.all([online.foldersOf(pins), online.foldersOf(pins)]);
      expect(second).toEqual(first);
      const folders = first.ok ? first.value : [];
      expect(folders.map((folder) => basename(folder))).toEqual(['greet==1.0', 'words==1.0']);
      expect(readdirSync(join(folders[0]!, '..'))).toEqual(['greet==1.0', 'words==1.0']);

      expect(await offline.lock({ greet: '*' }, {}, true)).toEqual({
        ok: true,
        value: { greet: '1.0', words: '1.0' },
      });
      expect(await offline.lock({ greet: '>1.0' }, pins, true)).toMatchObject(
        refused('package-not-found', 'PACKAGES=offline'),
      );
    },
  );
});
