/** The npm packages of a bench's functions. Stormglass and the contestant get the same installed files. */
import { mkdir, mkdtemp, readFile, symlink, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { ChildServer } from './child-server.ts';
import { environmentFor, type ProgramName } from './programs.ts';
import { startStormglass } from './servers.ts';

interface Manifest {
  readonly version: string;
  readonly dependencies: Readonly<Record<string, string>>;
}

const manifestIn = async (folder: string): Promise<Manifest> =>
  JSON.parse(await readFile(join(folder, 'package.json'), 'utf8'));

/** A server that has the program's packages in its cache, and asks no registry. */
export async function startWithPackages(
  program: ProgramName,
  checkout?: string,
): Promise<ChildServer> {
  const { NODE_PATH: modules = '' } = await environmentFor(program);
  const server = await startStormglass(checkout, { PACKAGES: 'offline' });
  for (const name of Object.keys((await manifestIn(dirname(modules))).dependencies)) {
    const { version } = await manifestIn(join(modules, name));
    const folder = join(server.dataDir, 'packages', name.replace('/', '+'));
    await mkdir(folder, { recursive: true });
    await symlink(dirname(modules), join(folder, version));
  }
  return server;
}

/** In a contestant's process, loads a function's source with the packages of its program. */
export async function importSource<Exported>(source: string): Promise<Exported> {
  const { DATA_DIR: folder = '', NODE_PATH: modules = '' } = process.env;
  // `import` ignores `NODE_PATH`.
  const own = await mkdtemp(join(folder, 'function-'));
  await symlink(modules, join(own, 'node_modules'));
  const file = join(own, 'function.mjs');
  await writeFile(file, source);
  return (await import(pathToFileURL(file).href)).default;
}
