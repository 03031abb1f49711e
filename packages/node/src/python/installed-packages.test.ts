import { linkSync, mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { InstalledPackages, pinsOf } from './installed-packages.ts';

const MB = 2 ** 20;

test.each([
  [false, ['big-one==2']],
  [true, ['big-one==1', 'big-one==1@abc', 'big-one==2']],
])('what no function needs goes after an hour (offline: %s)', async (isOffline, left) => {
  const folder = mkdtempSync(join(tmpdir(), 'packages-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const [wheels, environments] = [join(folder, 'python+t'), join(folder, 'python+t+environments')];
  for (const [at, name] of ['big-one==1', 'big-one==1@abc', 'big-one==2'].entries()) {
    for (const path of [join(wheels, name), join(environments, `e${at}`)])
      mkdirSync(path, { recursive: true });
    writeFileSync(join(wheels, name, 'code'), Buffer.alloc(MB));
    linkSync(join(wheels, name, 'code'), join(environments, `e${at}`, 'code'));
    if (at > 0) writeFileSync(join(environments, `e${at}`, '.wheels'), name);
  }
  const packages = new InstalledPackages(folder, isOffline);
  const sweep = (minutes) =>
    packages.sweep(
      async () => new Set(pinsOf({ packages: { Big_One: '2' } })),
      Date.now() + minutes * 60_000,
    );
  await sweep(59);
  expect(await packages.bytes()).toEqual({ wheels: 3 * MB, environments: 24 });
  await sweep(61);
  expect([readdirSync(wheels), readdirSync(environments)]).toEqual([left, ['e2']]);
  expect((await packages.bytes()).wheels).toBe(left.length * MB);
});
