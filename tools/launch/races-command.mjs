// Runs the search of `stormglass races`, which needs the project's own Node and its isolates.
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { exitCode, startProcess } from './child-process.mjs';
import { NODE_BINARY } from './toolchain.mjs';
import { BUILT_LAB } from './workspace.mjs';

/**
 * @param {string} root a project that is installed, and has its bundle of the Lab
 * @param {string} packagesFolder takes the npm packages that functions import
 * @param {string} request JSON
 */
export async function runRaceSearch(root, packagesFolder, request) {
  const main = join(root, 'apps/server/src/commands/races/races-main.ts');
  // isolated-vm is incompatible with Node's start-up snapshot.
  const flags = ['--no-node-snapshot', '--disable-warning=ExperimentalWarning'];
  const child = startProcess(
    join(root, NODE_BINARY),
    [...flags, main, join(root, BUILT_LAB), packagesFolder],
    {
      // The command runs from its sources, and compiling them takes as long as a small search.
      env: { NODE_COMPILE_CACHE: join(root, 'apps/server/.cache/compiled'), ...process.env },
      stdio: ['pipe', 'pipe', 'inherit'],
    },
  );
  // A program that ends before it has read its request says why.
  child.stdin?.on('error', () => undefined).end(request);
  const [code, output] = await Promise.all([exitCode(child), child.stdout && text(child.stdout)]);
  return { code, output: output ?? '' };
}
