// Builds the test kit alone, in a temporary copy of the package, and keeps only the result.
//
// The kit also runs where the server does not, as on Windows and Alpine. So this uses neither the project's
// toolchain nor process groups, and bundles with the user's Node if that is new enough.
import { mkdirSync, renameSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { FETCH_SETTINGS, installWithNpm, IS_WINDOWS, run } from '../npm-install.mjs';
import { unpackUnfinished } from '../package/cached-copy.mjs';
import { discard } from '../package/unused-copies.mjs';
import { bundlingPackagesFor, thisMachine } from '../platform.mjs';
import { secondsSince } from '../progress.mjs';
import { PNPM_VERSION } from '../toolchain.mjs';
import { BUILT_KIT, FOR_A_START, installCommand, KIT_BUNDLER } from '../workspace.mjs';

const NEEDS_REGISTRY =
  'Its first use needs npm and its registry; later uses need no network. It takes the registry from ' +
  'npm_config_registry or ~/.npmrc. See "Tests without a network" in the package\'s docs/guides/testing.md.';

/**
 * Installs pnpm, and a Node if the user's is too old for the bundler. Resolves to the paths of both.
 *
 * @param {string} folder
 */
async function installTools(folder) {
  const { pnpmPackage, nodePackage } = bundlingPackagesFor(thisMachine());
  mkdirSync(folder);
  writeFileSync(join(folder, 'package.json'), '{ "private": true }\n');
  const packages = [
    `${pnpmPackage}@${PNPM_VERSION}`,
    ...(nodePackage ? [`${nodePackage}@24`] : []),
  ];
  await installWithNpm(NEEDS_REGISTRY, folder, packages);
  return {
    pnpm: join(folder, 'node_modules', pnpmPackage, IS_WINDOWS ? 'pnpm.exe' : 'pnpm'),
    node: nodePackage ? join(folder, 'node_modules', nodePackage, 'bin/node') : process.execPath,
  };
}

/**
 * @param {ReadonlyMap<string, Buffer>} files the package's files
 * @param {string} target the folder in the cache that gets the kit
 */
export async function installKit(files, target) {
  const startedMs = performance.now();
  console.error(`Building the test kit stormglass/testing into ${target}`);
  console.error('  This happens once, needs the npm registry, and takes up to a minute …');
  const cwd = unpackUnfinished(files);
  const { pnpm, node } = await installTools(join(cwd, '.toolchain'));
  const [, installArgs, installEnv] = installCommand(...FOR_A_START);
  await run(NEEDS_REGISTRY, pnpm, installArgs, { cwd, env: { ...installEnv, ...FETCH_SETTINGS } });
  const kit = join(cwd, BUILT_KIT);
  await run(`Bundling it failed, with Node ${process.version}.`, node, [KIT_BUNDLER, kit], { cwd });
  mkdirSync(dirname(join(target, BUILT_KIT)), { recursive: true });
  renameSync(kit, join(target, BUILT_KIT));
  discard(cwd);
  console.error(`  done in ${secondsSince(startedMs)}`);
}
