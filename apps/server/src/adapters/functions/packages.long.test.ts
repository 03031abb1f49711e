/**
 * Packages over HTTP, with the real npm and real build processes.
 */
import { existsSync, readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { makeTestClass, TOKEN } from '../../testkit/test-class.ts';
import { startTestRegistry } from '../../testkit/test-registry.ts';
import { builderLoaderOf } from './load-builder.ts';

const SOURCE = 'import greet from "@acme/greet";\nexport default () => greet';
const packages = (range: string) => ({ packages: { '@acme/greet': range } });

test(
  'a package is installed once, stays with its version, and outlives the folder',
  { timeout: 120_000 },
  async () => {
    const registry = await startTestRegistry();
    const { scratch } = registry;
    const folder = join(scratch, 'packages');
    const scripts = { postinstall: `touch ${scratch}/ran` };
    for (const version of ['1.0.0', '2.0.0'])
      registry.publish({ name: '@acme/greet', version, scripts }, `module.exports = '${version}'`);
    await using room = await makeTestClass(undefined, TOKEN, {
      loadBuilder: builderLoaderOf({ folder, isOffline: false }),
    });
    const { json, send } = room.owner;
    const put = (name: string, more: object = {}) =>
      json('PUT', `/functions/${name}`, { source: SOURCE, ...more });
    const resultOf = async (name: string) =>
      (await json('POST', `/functions/${name}/invocations`, {}))['result'];

    const student = await room.join('edit', 'Ann');
    expect(await student.json('PUT', '/functions/f', { source: SOURCE })).toMatchObject({
      status: 403,
      type: 'role-needed',
      needs: 'owner',
    });
    expect(registry.requests).toEqual([]);

    const [first, , , missing] = await Promise.all([
      put('old', packages('^1')),
      put('twin', packages('^1')),
      put('new', packages('latest')),
      put('missing', { source: '\nimport "gone"; export default () => 1' }),
    ]);
    expect(first).toMatchObject(packages('1.0.0'));
    expect(missing).toMatchObject({
      status: 400,
      type: 'package-not-found',
      package: 'gone',
      line: 2,
    });
    expect([await resultOf('old'), await resultOf('new')]).toEqual(['1.0.0', '2.0.0']);
    expect(registry.requests.filter((path) => path.endsWith('.tgz'))).toHaveLength(2);
    expect([existsSync(join(scratch, 'ran')), readdirSync(folder)]).toEqual([
      false,
      ['@acme+greet'],
    ]);

    registry.close();
    expect(await student.json('PUT', '/functions/f', { source: SOURCE })).toMatchObject(
      packages('2.0.0'),
    );
    expect(await put('old', { source: `${SOURCE} + '!'` })).toMatchObject(packages('1.0.0'));
    expect(await put('old', packages('>1'))).toMatchObject(packages('2.0.0'));
    expect(await put('old', packages('3'))).toMatchObject({ status: 503, type: 'unavailable' });

    rmSync(folder, { recursive: true });
    await send('PUT', '/functions/old', await json('GET', '/functions/old/versions/2'));
    await send('PATCH', '/functions/old', { name: 'renamed' });
    expect(await resultOf('renamed')).toBe('1.0.0!');
    expect((await json('GET', '/functions/renamed/artifact?version=3'))['code']).toContain('2.0.0');
  },
);
