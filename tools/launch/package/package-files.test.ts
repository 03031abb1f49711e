// The package installs what the checkout was tested with.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { projectRoot } from '../toolchain.mjs';
import { manifests } from '../workspace.mjs';
import { packageFiles } from './package-files.mjs';

const files = packageFiles();
const inCheckout = (path: string) => readFileSync(join(projectRoot, path));
const rootManifest = JSON.parse(String(inCheckout('package.json')));

test('the package has the lockfile of the checkout', () => {
  expect(
    files.get('pnpm-lock.yaml')?.equals(inCheckout('pnpm-lock.yaml')),
    'The lockfile has changed. Run: cp pnpm-lock.yaml tools/launch/package/',
  ).toBe(true);
});

test('the package has the manifests that the lockfile was made from', () => {
  expect(manifests.filter((path) => !files.has(path))).toEqual([]);
  const { dependencies, devDependencies } = JSON.parse(String(files.get('package.json')));
  expect(dependencies).toEqual(rootManifest.dependencies);
  expect(devDependencies).toEqual(rootManifest.devDependencies);
});

test('the dependencies have exact versions, since npm knows neither the catalog nor the lockfile', () => {
  for (const version of Object.values(rootManifest.dependencies))
    expect(version).toMatch(/^\d[\d.]+$/u);
});

test.each([
  ...manifests.filter((path) => path.endsWith('/package.json')),
  'apps/cli/template/python/package/pyproject.toml',
  'deploy/helm/stormglass/Chart.yaml',
])('%s has the version of the root package.json', (path) => {
  const found = String(inCheckout(path)).match(
    /(?<=^ *"?(?:version|appVersion)"?(?::| =) "?)[\d.]+/gmu,
  );
  expect(new Set(found)).toEqual(new Set([rootManifest.version]));
});

test('nothing makes a package manager install or build inside the clone of a git URL', () => {
  const triggers = /^(?:build|prepare|prepack|(?:pre)?publish|(?:pre|post)?install)$/u;
  expect(Object.keys(rootManifest.scripts).filter((name) => triggers.test(name))).toEqual([]);
  expect(rootManifest).not.toHaveProperty('workspaces');
});
