// Installs the dependencies and builds the apps, each only when its inputs have changed.
import { execFile } from 'node:child_process';
import { accessSync, constants, existsSync, readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { withBuildLock } from './build-lock.mjs';
import { attempt, step } from './progress.mjs';
import { NODE_BINARY, pnpmPath, projectRoot, toolchainEnvironment } from './toolchain.mjs';
import { sourcesBelow, whenChanged } from './when-changed.mjs';

export const BUILT_SERVER = 'apps/server/dist/main.js';
export const BUILT_STUDIO = 'apps/studio/dist/index.html';
/** The Lab's engine as one module, for the isolates of `stormglass races`. */
export const BUILT_LAB = 'packages/lab/dist/isolated-lab.js';
/** The test kit, which the loaders in apps/cli/template/kit import. */
export const BUILT_KIT = 'apps/cli/.cache/kit/testing.mjs';
export const KIT_BUNDLER = 'tools/launch/kit/bundle-kit-main.mjs';
/** The libraries of apps/cli in a checkout where a command ran before the dependencies were installed. */
export const COMMAND_LIBRARIES = 'apps/node_modules';

const packageFolders = readdirSync(join(projectRoot, 'packages'))
  .toSorted()
  .map((name) => `packages/${name}`)
  .filter((folder) => existsSync(join(projectRoot, folder, 'package.json')));

export const manifests = [
  'package.json',
  'pnpm-lock.yaml',
  'pnpm-workspace.yaml',
  'apps/cli/package.json',
  'apps/server/package.json',
  'apps/studio/package.json',
  'e2e/package.json',
  'tools/bench/package.json',
  ...packageFolders.map((folder) => `${folder}/package.json`),
];

/** @typedef {[command: string, args: string[], env: NodeJS.ProcessEnv]} Command */

/**
 * @param {string[]} selection pnpm's options for installing only a part
 * @returns {Command}
 */
export function installCommand(...selection) {
  const options = ['--frozen-lockfile', '--config.confirmModulesPurge=false'];
  return [pnpmPath, ['install', ...options, ...selection], toolchainEnvironment()];
}

/**
 * @param {'studio' | 'server'} app
 * @returns {Command}
 */
export function buildCommand(app) {
  const env = {
    ...toolchainEnvironment(),
    // Builds are cached, so they must not depend on the caller's environment.
    NODE_ENV: 'production',
    // Where only a part is installed, pnpm would first install the rest.
    pnpm_config_verify_deps_before_run: 'false',
  };
  return [pnpmPath, ['--filter', `@stormglass/${app}`, 'build'], env];
}

/** @returns {Command} */
export const labBuildCommand = () => [
  join(projectRoot, NODE_BINARY),
  ['packages/lab/src/commands/bundle-lab-main.ts', BUILT_LAB].map((path) =>
    join(projectRoot, path),
  ),
  toolchainEnvironment(),
];

/** pnpm's options for what the server and the commands need to run. */
export const FOR_THE_SERVER = [
  '--prod',
  '--filter',
  'stormglass',
  '--filter',
  '@stormglass/server...',
];
/** Likewise with the studio and both builds, which is half of the whole. */
export const FOR_A_START = [...FOR_THE_SERVER, '--filter', '@stormglass/studio...'];

const STAMP_OF_ALL = 'node_modules/.stormglass-install';
const STAMP_OF_A_START = 'node_modules/.stormglass-install-start';

/**
 * @param {string} stampFile
 * @param {readonly string[]} selection
 */
async function install(stampFile, selection) {
  const buildStep = {
    root: projectRoot,
    files: manifests,
    result: 'node_modules/.pnpm',
    stampFile,
  };
  await whenChanged(buildStep, async () => {
    await step('Installing the dependencies', ...installCommand(...selection));
    // They would hide the versions of the lockfile.
    rmSync(join(projectRoot, COMMAND_LIBRARIES), { recursive: true, force: true });
    return true;
  });
}

/** Installs exactly what the lockfile says. */
export const ensureInstalled = () => install(STAMP_OF_ALL, []);

/** Installs only what a start needs. A checkout that has the tools for tests keeps them. */
export const ensureStartable = () =>
  [STAMP_OF_ALL, 'node_modules/vitest'].some((path) => existsSync(join(projectRoot, path)))
    ? ensureInstalled()
    : install(STAMP_OF_A_START, FOR_A_START);

/**
 * @param {'studio' | 'server'} app
 * @param {string} result
 */
function builtApp(app, result) {
  const folders = [`apps/${app}`, ...packageFolders.map((folder) => `${folder}/src`)];
  // The Lab's start page has the server's examples built in, and the studio has the manual.
  if (app === 'studio') folders.push('apps/server/src/spaces/examples', 'lessons', 'docs');
  const pages = app === 'studio' ? ['SECURITY.md', 'packages/client/README.md'] : [];
  return {
    root: projectRoot,
    files: [
      ...manifests,
      ...pages,
      ...folders.flatMap((folder) => sourcesBelow(projectRoot, folder)),
    ],
    result,
    stampFile: `apps/${app}/.cache/build-stamp`,
  };
}

/** Builds the studio; the server serves the result. */
export async function ensureStudioBuilt() {
  await whenChanged(builtApp('studio', BUILT_STUDIO), () =>
    step('Building the studio', ...buildCommand('studio')),
  );
}

/**
 * Builds an app if its sources have changed. Returns false if that failed.
 *
 * @param {'studio' | 'server'} app
 */
export const buildApp = (app) =>
  whenChanged(builtApp(app, app === 'studio' ? BUILT_STUDIO : BUILT_SERVER), () =>
    attempt(`Building the ${app}`, ...buildCommand(app)),
  );

/**
 * Builds the server, which then starts in less than half of the time.
 *
 * @public the benches load this file from the checkout that they measure
 * @returns {Promise<string>} the module to run: the built one, or its source when it could not be built
 */
export async function ensureServerBuilt() {
  if (await buildApp('server')) return BUILT_SERVER;
  console.error(
    "    It could not be built, so it runs from source. 'npm run with -- pnpm --filter " +
      "@stormglass/server build' says why.",
  );
  return 'apps/server/src/main.ts';
}

/**
 * Builds the studio and the server side by side.
 *
 * @returns {Promise<string>} as {@link ensureServerBuilt}
 */
export async function ensureBothBuilt() {
  const [, server] = await Promise.all([ensureStudioBuilt(), ensureServerBuilt()]);
  return server;
}

/** @returns {Command} */
export const kitBuildCommand = () => [
  join(projectRoot, NODE_BINARY),
  [KIT_BUNDLER, BUILT_KIT].map((path) => join(projectRoot, path)),
  toolchainEnvironment(),
];

/** Builds the test kit in a checkout that is installed, if its sources have changed. */
export function ensureKitBuilt() {
  const server = builtApp('server', BUILT_KIT);
  const own = ['apps/cli/src', 'tools/launch/kit'].flatMap((folder) =>
    sourcesBelow(projectRoot, folder),
  );
  const buildStep = {
    ...server,
    files: [...server.files, ...own],
    stampFile: `${BUILT_KIT}.stamp`,
  };
  return withBuildLock(join(projectRoot, `${BUILT_KIT}.lock`), () =>
    whenChanged(buildStep, async () => {
      await ensureStartable();
      return step('Building the test kit', ...kitBuildCommand());
    }),
  );
}

/** Whether this is a checkout whose dependencies are installed, as after `npm start`. */
const isInstalledCheckout = () =>
  [pnpmPath, join(projectRoot, 'apps/server/node_modules/@stormglass/lab')].every((path) =>
    existsSync(path),
  );

export function isWritable() {
  try {
    accessSync(projectRoot, constants.W_OK);
    return true;
  } catch {
    return false;
  }
}

/**
 * Whether commands build and run in this folder. In a checkout that belongs to another user, as for a
 * service's account, they use a copy in the cache folder.
 */
export const runsInPlace = () => isWritable() && isInstalledCheckout();

/** Builds the bundle of the Lab in a checkout that is installed. Returns false anywhere else. */
export async function ensureLabBuilt() {
  if (!isInstalledCheckout()) return false;
  const buildStep = { ...builtApp('server', BUILT_LAB), stampFile: `${BUILT_LAB}.stamp` };
  return whenChanged(buildStep, async () => {
    const [command, args, env] = labBuildCommand();
    // No progress is shown, since the output is that of the command that needs the bundle.
    await promisify(execFile)(command, args, { env });
    return true;
  });
}
