// Finds the built test kit for `stormglass/testing` and for `stormglass init`.
import { spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';

const PROGRAM = new URL('../../../../tools/launch/kit/locate-kit-main.mjs', import.meta.url);

/**
 * Returns the path of the built kit. The first use builds it, and reports its progress on stderr.
 * This blocks, because a module that is loaded with `require()` cannot await.
 *
 * @throws {Error} with a message for the user, if the kit cannot be built
 */
export function locateKit() {
  const { status, stdout, error } = spawnSync(process.execPath, [fileURLToPath(PROGRAM)], {
    // A module that NODE_OPTIONS preloads may import the kit, and would then start this program forever.
    env: { ...process.env, NODE_OPTIONS: withoutPreloads(process.env['NODE_OPTIONS'] ?? '') },
    stdio: ['ignore', 'pipe', 'inherit'],
    encoding: 'utf8',
  });
  if (status === 0) return stdout;
  const reason =
    stdout || (error?.message ?? 'Its build failed or was interrupted. See the output above.');
  throw new Error(`The test kit stormglass/testing could not be built. ${reason}`);
}

/**
 * Keeps only the options about certificates, which the build may need in order to reach the registry.
 *
 * @param {string} options
 */
const withoutPreloads = (options) => options.match(/--use-\w+-ca\b/gu)?.join(' ') ?? '';
