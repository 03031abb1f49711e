/**
 * The wheels and environments on this machine's disk, of any interpreter: how much room they take, and the
 * removal of those that no function needs. Whoever misses one installs it again.
 */
import { lstat, readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { PythonPackages } from '@stormglass/core';
import { UNUSED_MS, WholeEntries } from '../whole-entries.ts';
import { normalisedName } from './requirements.ts';

/** No npm package has a name with this sign, so they share the folder. */
export const PYTHON_PREFIX = 'python+';
export const ENVIRONMENTS_SUFFIX = '+environments';
/** In an environment: the names of its wheels' folders, one on each line. */
export const WHEELS_FILE = '.wheels';

/** Without the hash of a second wheel of the same version. */
const pinOf = (wheel: string): string => wheel.replace(/@.*/u, '');

export const pinsOf = ({ packages = {} }: PythonPackages): readonly string[] =>
  Object.entries(packages).map(([name, version]) => `${normalisedName(name)}==${version}`);

/** `undefined` for an environment without a list of its wheels. */
const wheelsIn = (environment: string): Promise<readonly string[] | undefined> =>
  readFile(join(environment, WHEELS_FILE), 'utf8').then(
    (text) => text.split('\n').map(pinOf),
    () => undefined,
  );

/** @param isLinked its files are further names of a wheel's, unless the disk has no hard links */
async function bytesIn(folder: string, isLinked: boolean): Promise<number> {
  let bytes = 0;
  for (const name of await readdir(folder, { recursive: true }).catch(() => [])) {
    const found = await lstat(join(folder, name)).catch(() => undefined);
    if (found !== undefined && !(isLinked && found.isFile() && found.nlink > 1))
      bytes += found.size;
  }
  return bytes;
}

export class InstalledPackages {
  readonly #folder: string;
  readonly #keepsWheels: boolean;
  /** By path. An entry never changes, so it is measured once. */
  #sizes = new Map<string, number>();

  /** @param keepsWheels no index could give them again */
  constructor(packagesFolder: string, keepsWheels: boolean) {
    this.#folder = packagesFolder;
    this.#keepsWheels = keepsWheels;
  }

  async bytes(): Promise<Record<'wheels' | 'environments', number>> {
    const [sums, sizes] = [{ wheels: 0, environments: 0 }, new Map<string, number>()];
    for (const stores of await this.#stores())
      for (const kind of ['wheels', 'environments'] as const)
        for (const name of await stores[kind].names()) {
          const path = stores[kind].pathOf(name);
          const bytes = this.#sizes.get(path) ?? (await bytesIn(path, kind === 'environments'));
          sizes.set(path, bytes);
          sums[kind] += bytes;
        }
    this.#sizes = sizes;
    return sums;
  }

  /**
   * Removes what no function needs, and nothing has used for {@link UNUSED_MS}.
   * @param neededAmong resolves to those of some pins, such as `numpy==2.1.0`, that a function has
   */
  async sweep(
    neededAmong: (pins: ReadonlySet<string>) => Promise<ReadonlySet<string>>,
    nowMs: number,
  ): Promise<void> {
    for (const { wheels, environments } of await this.#stores()) {
      const names = await wheels.names();
      const needed = await neededAmong(new Set(names.map(pinOf)));
      const linked = new Set<string>();
      const mayGo = async (entries: WholeEntries, name: string): Promise<boolean> =>
        nowMs - ((await entries.usedAtMs(name)) ?? nowMs) >= UNUSED_MS;
      for (const name of await environments.names()) {
        const own = await wheelsIn(environments.pathOf(name));
        if (own?.every((pin) => needed.has(pin)) === true) await environments.touch(name);
        else if (await mayGo(environments, name)) await environments.remove(name);
        else for (const pin of own ?? []) linked.add(pin);
      }
      for (const name of this.#keepsWheels ? [] : names) {
        if (needed.has(pinOf(name))) await wheels.touch(name);
        else if (!linked.has(pinOf(name)) && (await mayGo(wheels, name))) await wheels.remove(name);
      }
    }
  }

  async #stores() {
    const names = await readdir(this.#folder).catch(() => []);
    return names
      .filter((name) => name.startsWith(PYTHON_PREFIX) && !name.endsWith(ENVIRONMENTS_SUFFIX))
      .map((name) => ({
        wheels: new WholeEntries(join(this.#folder, name)),
        environments: new WholeEntries(join(this.#folder, name + ENVIRONMENTS_SUFFIX)),
      }));
  }
}
