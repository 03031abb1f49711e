/**
 * A TypeScript project with a workspace and a lock file, deployed by the command from a registry on loopback.
 */
import { execFile } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';
import { builderLoaderOf } from '../../adapters/functions/load-builder.ts';
import { makeTestApp } from '../../testkit/test-app.ts';
import { startTestRegistry } from '../../testkit/test-registry.ts';

const COMMAND = join(import.meta.dirname, '../../../../../tools/launch/package/stormglass.mjs');
const run = promisify(execFile);

const SOURCE = `import mid from 'mid';
import common from 'common';
import config from 'config';
import { Money } from '#money';
import page from './page.html';
enum Size { Small = 1, Large }
const late = await new Promise((done) => setTimeout(done, 1, 'late'));
export default (extra?: string) =>
  [mid.default(), common, config, new Money(Size.Large).cents, page, late, process.env.MODE, extra];`;

test('what runs in the folder runs on the server', { timeout: 240_000 }, async () => {
  const registry = await startTestRegistry();
  const folder = join(registry.scratch, 'shop');
  const write = (files: Record<string, string | object>): void => {
    for (const [path, content] of Object.entries(files)) {
      mkdirSync(dirname(join(folder, path)), { recursive: true });
      writeFileSync(
        join(folder, path),
        typeof content === 'string' ? content : JSON.stringify(content),
      );
    }
  };
  const publishMid = (version: string) =>
    registry.publish(
      { name: 'mid', version, dependencies: { leaf: '^2.0.0' } },
      `if (process.env.MODE === 'broken') throw new Error('No mode');
      exports.__esModule = true; exports.default = () => '${version} ' + require('leaf')`,
    );
  for (const version of ['1.0.0', '2.0.0'])
    registry.publish({ name: 'leaf', version }, `module.exports = '${version}'`);
  for (const name of ['common', 'config'])
    registry.publish({ name, version: '1.0.0' }, 'module.exports = "stranger"');
  publishMid('1.0.0');
  await using server = await makeTestApp({
    loadBuilder: builderLoaderOf({ folder: join(registry.scratch, 'packages'), isOffline: false }),
  });
  const url = await server.listen();
  write({
    'package.json': {
      type: 'module',
      workspaces: ['packages/*'],
      imports: { '#money': './lib/money.ts' },
      devDependencies: { mid: '^1.0.0' },
      overrides: { leaf: '1.0.0' },
    },
    'tsconfig.json': { compilerOptions: { baseUrl: 'lib' } },
    'stormglass.json': {
      environments: {
        live: { url, env: { MODE: 'live' } },
        broken: { url, env: { MODE: 'broken' } },
      },
    },
    'packages/common/package.json': { name: 'common', version: '1.0.0' },
    'packages/common/index.js': 'module.exports = "workspace"',
    'lib/config.ts': 'export default "baseUrl"',
    'lib/money.ts':
      'export class Money { constructor(private n: number) {} get cents() { return this.n * 100 } }',
    'functions/page.html': '<p>"Hi"</p>',
    'functions/f.ts': SOURCE,
  });
  await run('npm', ['install', '--package-lock-only', '--no-audit'], { cwd: folder });
  publishMid('1.9.0');
  const command = (...args: string[]) => run(process.execPath, [COMMAND, ...args], { cwd: folder });
  const resultOf = async () =>
    (await server.send('POST', '/api/v1/functions/f/invocations', {})).json().result;
  const expected = [
    '1.0.0 1.0.0',
    'workspace',
    'baseUrl',
    200,
    '<p>"Hi"</p>',
    'late',
    'live',
    null,
  ];

  expect((await command('deploy', '--env', 'live', '--take-over')).stdout).toMatch(
    /^created +functions\/f +mid@1\.0\.0\n$/u,
  );
  expect(await resultOf()).toEqual(expected);
  await expect(command('deploy', '--env', 'broken', '--take-over')).rejects.toMatchObject({
    code: 1,
    stderr: expect.stringMatching(/^functions\/f\.ts:1:\d+: .*No mode/u),
  });

  // An editor sends no project, and must not turn own code into packages.
  const { project, ...saved } = (await server.send('GET', '/api/v1/functions/f')).json();
  expect(project).toHaveProperty('lock');
  await server.send('PUT', '/api/v1/functions/f', {
    ...saved,
    source: SOURCE.replace("'late'", "'edited'"),
  });
  expect(await resultOf()).toEqual(expected.with(5, 'edited'));
  expect(registry.requests.filter((path) => path.startsWith('co'))).toEqual([]);

  await run('npm', ['update', '--package-lock-only', '--no-audit'], { cwd: folder });
  await command('deploy', '--env', 'live', '--take-over');
  expect(await resultOf()).toEqual(expected.with(0, '1.9.0 1.0.0'));
  await command('export', '../copy', '--url', url);
  expect((await command('deploy', '../copy', '--url', url)).stdout).toMatch(/^unchanged/u);
  expect((await command('rollback', '--env', 'live')).stdout).toMatch(/^updated/u);
  expect((await resultOf())[0]).toBe('1.0.0 1.0.0');
});
