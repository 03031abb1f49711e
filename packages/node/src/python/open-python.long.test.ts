import { hash } from 'node:crypto';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, describe, expect, onTestFinished, test, vi } from 'vitest';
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

/** A server with a store of its own, and an index on loopback that answers with `status` if that is set. */
async function withIndex() {
  const wheels = mkdtempSync(join(root, 'wheels-'));
  const index = { wheels, status: 0, requests: 0 };
  const server = createServer(({ url = '' }, response) => {
    index.requests += 1;
    const [, first, name = ''] = url.split('/');
    const files = readdirSync(wheels).filter((file) => file.startsWith(`${name}-`));
    const page = files.map((file) => `<a href="/files/${file}">${file}</a>`).join('');
    const isMissing = first !== 'files' && files.length === 0;
    response.writeHead(index.status || (isMissing ? 404 : 200), { 'content-type': 'text/html' });
    response.end(first === 'files' ? readFileSync(join(wheels, name)) : page);
  });
  onTestFinished(() => void server.close());
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const url = `http://ada:hush@127.0.0.1:${(server.address() as AddressInfo).port}/simple`;
  // In the section that only `pip install` reads.
  writeFileSync(join(wheels, 'pip.conf'), `[install]\nindex-url = ${url}\n[global]\nretries = 0`);
  vi.stubEnv('PIP_CONFIG_FILE', join(wheels, 'pip.conf'));
  vi.stubEnv('PIP_INDEX_URL', undefined);
  vi.stubEnv('PIP_NO_CACHE_DIR', '1');
  return { index, ...(await opened({ packagesFolder: join(wheels, 'store') })) };
}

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
      const pins = { packages: { greet: '1.0' } };
      expect(await online.environmentOf(pins)).toMatchObject(refused('unavailable', 'greet==1.0'));

      // The machine that saved the function had `words` in its interpreter, so that has no pin.
      buildWheels(python, wheels, [
        ['greet', '1.0', 'words'],
        ['greet', '2.0'],
        ['words', '1.0'],
      ]);
      expect(await offline.environmentOf(pins)).toMatchObject(
        refused('unavailable', 'PACKAGES=offline'),
      );
      expect(await online.lock(pins, {}, false)).toMatchObject(refused('role-needed', 'Owner'));
      const [first, second] = await Promise.all([1, 2].map(() => online.environmentOf(pins)));
      expect(first).toMatchObject({ ok: true });
      expect(JSON.stringify(second)).toBe(JSON.stringify(first));

      expect(await offline.lock({ packages: { greet: '*' } }, {}, true)).toMatchObject({
        value: { packages: { greet: '1.0', words: '1.0' } },
      });
      expect(await offline.lock({ packages: { greet: '>1.0' } }, pins, true)).toMatchObject(
        refused('package-not-found', 'PACKAGES=offline'),
      );
    },
  );

  test('the index decides the versions, and says why it cannot', async () => {
    const { index, lock } = await withIndex();
    const versionFor = async (demo: string, mayInstall = true, saved = {}) => {
      const locked = await lock({ packages: { demo } }, saved, mayInstall);
      return locked.ok ? [locked.value.packages?.['demo'], locked.value.warnings] : locked;
    };
    buildWheels(python, index.wheels, [
      ['demo', '1.0'],
      ['demo', '2.0'],
      ['demo', '3.0rc1'],
    ]);
    expect(await versionFor('==3.0rc1')).toEqual(['3.0rc1', undefined]);
    expect(await versionFor('>=1', false)).toMatchObject(refused('role-needed', 'Owner'));
    expect(await versionFor('>=1')).toEqual(['2.0', undefined]);
    const { requests } = index;
    expect(await versionFor('*', true, { packages: { demo: '3.0rc1' } })).toEqual([
      '3.0rc1',
      undefined,
    ]);
    expect(index.requests).toBe(requests);

    expect(await lock({ packages: { absent: '*' } }, {}, true)).toMatchObject(
      refused('package-not-found', 'Check its name'),
    );
    index.status = 401;
    const withoutLogin = await versionFor('<2');
    expect(withoutLogin).toMatchObject(refused('unavailable', "refuses pip's login (401)"));
    expect(JSON.stringify(withoutLogin)).not.toContain('hush');
    index.status = 503;
    expect(await versionFor('*')).toEqual([
      '2.0',
      [{ detail: expect.stringContaining('answers 503') }],
    ]);
  });

  test('a wheel must have one of its locked hashes, even if its version is installed', async () => {
    const { index, lock, environmentOf } = await withIndex();
    const build = (text: string) => {
      buildWheels(python, index.wheels, [['demo', '1.0', { 'demo.py': text }]]);
      const sha256 = hash('sha256', readFileSync(join(index.wheels, 'demo-1.0-py3-none-any.whl')));
      return { packages: { demo: '1.0' }, hashes: { 'demo==1.0': [`sha256:${sha256}`] } };
    };
    const [other, first] = [build('other'), build('first')];
    expect(await lock(first, {}, true)).toMatchObject({ value: first });
    expect(await lock(other, first, true)).toMatchObject(
      refused('package-not-found', 'locked hashes'),
    );
    const second = build('second');
    expect(await lock(second, {}, true)).toMatchObject({ value: second });
    const textWith = async (pins: typeof first) => {
      const environment = await environmentOf(pins);
      const lib = join(environment.ok ? environment.value.executable : '', '../../lib');
      return readFileSync(join(lib, readdirSync(lib).join(), 'site-packages/demo.py'), 'utf8');
    };
    expect([await textWith(first), await textWith(second)]).toEqual(['first', 'second']);
  });
});
