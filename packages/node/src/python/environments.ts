/**
 * The virtual environments of functions. Each joins some installed wheels into one `site-packages`, by hard
 * links, and also sees the interpreter's own packages. All of it is a cache, and may be deleted at any time.
 */
import { hash } from 'node:crypto';
import { mkdir, readdir, symlink, writeFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { fail, oneAtATime, type Result, succeed } from '@stormglass/core';
import type { Environment } from '../processes/python-setup.ts';
import { linkFile, systemCodeOf, UNUSED_MS, WholeEntries } from '../whole-entries.ts';
import type { Interpreter } from './interpreter.ts';
import { WHEELS_FILE } from './installed-packages.ts';

/** As unpack_wheels.py names them in a wheel's folder. */
const PREFIX_FOLDER = '.prefix';
export const HASH_FILE = '.sha256';

/** @param prefix takes the wheel's files that belong elsewhere than in `site-packages` */
async function linkFolder(from: string, to: string, prefix?: string): Promise<void> {
  await mkdir(to, { recursive: true });
  const entries = await readdir(from, { withFileTypes: true });
  for (const { name } of entries.filter((entry) => entry.isDirectory())) {
    const isPrefix = prefix !== undefined && name === PREFIX_FOLDER;
    await linkFolder(join(from, name), isPrefix ? prefix : join(to, name));
  }
  const files = entries.filter((entry) => !entry.isDirectory() && entry.name !== HASH_FILE);
  for (const { name } of files) await linkFile(join(from, name), join(to, name));
}

export class Environments {
  readonly #interpreter: Interpreter;
  readonly #entries: WholeEntries;
  readonly #inTurn = oneAtATime();

  constructor(interpreter: Interpreter, folder: string) {
    this.#interpreter = interpreter;
    this.#entries = new WholeEntries(folder);
  }

  /**
   * Fails as `unavailable`.
   * @param wheels their folders; of two that have the same file, the first wins
   */
  async of(wheels: readonly string[]): Promise<Result<Environment>> {
    const { executable, home, siteFolders } = this.#interpreter;
    if (wheels.length === 0) return succeed({ executable, readPaths: [] });
    const parts = [executable, home, siteFolders, wheels.map((wheel) => basename(wheel))];
    const name = hash('sha256', JSON.stringify(parts)).slice(0, 24);
    const code = this.#entries.has(name)
      ? undefined
      : await this.#inTurn(() => this.#make(name, wheels)).catch(systemCodeOf);
    if (code !== undefined)
      return fail({
        type: 'unavailable',
        detail: `The folder of packages cannot be written (${code}).`,
      });
    const folder = this.#entries.pathOf(name);
    const touch = (): Promise<void> => this.#entries.touch(name);
    await touch();
    const hold = (): (() => void) => {
      const timer = setInterval(() => void touch(), UNUSED_MS / 4).unref();
      return () => clearInterval(timer);
    };
    return succeed({ executable: join(folder, 'bin/python'), readPaths: [folder], hold });
  }

  async #make(name: string, wheels: readonly string[]): Promise<void> {
    if (this.#entries.has(name)) return;
    const { executable, home, library, siteFolders } = this.#interpreter;
    await this.#entries.withUnfinished(async (unfinished) => {
      const folder = join(unfinished, name);
      const sitePackages = join(folder, 'lib', library, 'site-packages');
      for (const path of [sitePackages, join(folder, 'bin')])
        await mkdir(path, { recursive: true });
      for (const command of ['python', 'python3', library])
        await symlink(executable, join(folder, 'bin', command));
      await writeFile(
        join(folder, 'pyvenv.cfg'),
        `home = ${home}\ninclude-system-site-packages = false\n`,
      );
      // That setting would miss the packages of an interpreter that is a virtual environment itself.
      const lines = siteFolders.map(
        (siteFolder) => `import site; site.addsitedir(${JSON.stringify(siteFolder)})\n`,
      );
      await writeFile(join(sitePackages, 'zz-interpreter.pth'), lines.join(''));
      for (const wheel of wheels) await linkFolder(wheel, sitePackages, folder);
      await writeFile(join(folder, WHEELS_FILE), wheels.map((wheel) => basename(wheel)).join('\n'));
      await this.#entries.finish(folder, name);
    });
  }
}
