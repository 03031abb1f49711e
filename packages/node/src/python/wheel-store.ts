/**
 * The installed wheels, each in a folder `NAME==VERSION`. A folder gets its name only when it is complete,
 * and never changes afterwards. All of it is a cache, and may be deleted at any time.
 */
import { existsSync } from 'node:fs';
import { mkdir, mkdtemp, readdir, rename, rm, stat, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import {
  canonicalJson,
  fail,
  fewAtATime,
  oneAtATime,
  type Result,
  succeed,
} from '@stormglass/core';
import { Pip, PIP_MS_MAX } from './pip.ts';
import {
  invalidRange,
  type PackageTable,
  type Requirement,
  requirementsOf,
} from './requirements.ts';
import { runScript } from './scripts.ts';

const CHOICES_AT_ONCE = 2;
/** No package's name begins with a dot. */
const UNFINISHED = '.installing-';

interface Chosen {
  readonly name: string;
  readonly version: string;
  /** `null` for a package of the interpreter. */
  readonly folder: string | null;
}

type Missing = {
  readonly status: 'missing';
  readonly requirement: string;
  /** The pins that no requirement excludes. */
  readonly keptPins: readonly string[];
};

type Choice =
  | { readonly status: 'met'; readonly packages: readonly Chosen[] }
  | { readonly status: 'invalid'; readonly requirement: string }
  | Missing;

interface WheelSettings {
  readonly executable: string;
  readonly folder: string;
  /** No index is asked. */
  readonly isOffline: boolean;
}

const remove = (path: string): Promise<void> =>
  rm(path, { recursive: true, force: true }).catch(() => undefined);

const foldersIn = (packages: readonly Chosen[]): readonly string[] =>
  packages.flatMap(({ folder }) => folder ?? []);

export class WheelStore {
  readonly #settings: WheelSettings;
  readonly #chooseInTurn = fewAtATime(CHOICES_AT_ONCE);
  /** Those that want the same wheel find it installed when their turn comes. */
  readonly #installInTurn = oneAtATime();
  /** By the JSON of a function's pins. */
  readonly #provided = new Map<string, Promise<Result<readonly string[]>>>();

  constructor(settings: WheelSettings) {
    this.#settings = settings;
  }

  /**
   * The exact versions of the named packages, and of those dependencies that the interpreter lacks. Fails
   * with `invalid-request`, `package-not-found`, `role-needed` or `unavailable`.
   * @param pins the versions that the function has now; each stays, unless a range excludes it
   */
  async lock(
    ranges: PackageTable,
    pins: PackageTable,
    mayInstall: boolean,
  ): Promise<Result<PackageTable>> {
    // So an edit of the source needs neither an index nor this folder.
    if (canonicalJson(ranges) === canonicalJson(pins)) return succeed(pins);
    const wanted = requirementsOf(ranges);
    if (!wanted.ok) return wanted;
    if (wanted.value.length === 0) return succeed({});
    const provided = await this.#provide(wanted.value, pins, mayInstall);
    if (!provided.ok) return provided;
    const named = new Set(wanted.value.map(({ name }) => name));
    const pinned = provided.value.filter(({ name, folder }) => folder !== null || named.has(name));
    const lock = Object.fromEntries(pinned.map(({ name, version }) => [name, version]));
    this.#provided.set(canonicalJson(lock), Promise.resolve(succeed(foldersIn(provided.value))));
    return succeed(lock);
  }

  /** Also installs the dependencies that the saving machine's interpreter had, and this one's lacks. */
  async foldersOf(pins: PackageTable): Promise<Result<readonly string[]>> {
    if (Object.keys(pins).length === 0) return succeed([]);
    const key = canonicalJson(pins);
    const known = this.#provided.get(key);
    const before = await known;
    if (before?.ok === false || before?.value.every((folder) => existsSync(folder))) return before;
    if (this.#provided.get(key) === known) this.#provided.set(key, this.#providePins(key, pins));
    return this.foldersOf(pins);
  }

  async #providePins(key: string, pins: PackageTable): Promise<Result<readonly string[]>> {
    const wanted = requirementsOf(pins);
    const provided = await (wanted.ok ? this.#provide(wanted.value, pins, true) : wanted);
    if (provided.ok) return succeed(foldersIn(provided.value));
    this.#provided.delete(key);
    const detail = `This machine could not install the function's packages. ${provided.failure.detail}`;
    return fail({ ...provided.failure, type: 'unavailable', detail });
  }

  async #provide(
    wanted: readonly Requirement[],
    pins: PackageTable,
    mayInstall: boolean,
  ): Promise<Result<readonly Chosen[]>> {
    const mayAsk = mayInstall && !this.#settings.isOffline;
    let choice = await this.#choose(wanted, pins, !mayAsk);
    if (choice.ok && choice.value.status === 'missing' && mayAsk) {
      const { keptPins } = choice.value;
      const installed = await this.#installInTurn(() => this.#install(wanted, keptPins));
      if (!installed.ok) return installed;
      choice = await this.#choose(wanted, Object.fromEntries(installed.value), true);
    }
    if (!choice.ok) return choice;
    const { value } = choice;
    if (value.status === 'met') return succeed(value.packages);
    const name = /^[\w-]*/u.exec(value.requirement)?.[0] ?? '';
    return value.status === 'invalid'
      ? invalidRange(name, value.requirement.slice(name.length))
      : this.#refuse(name, value, mayInstall);
  }

  #refuse(name: string, { requirement }: Missing, mayInstall: boolean): Result<never> {
    const missing = `${requirement} is not installed on this server`;
    if (this.#settings.isOffline) {
      const detail = `${missing}, and PACKAGES=offline lets it ask no index.`;
      return fail({ type: 'package-not-found', detail, package: name });
    }
    const [type, more] = mayInstall
      ? (['package-not-found', 'pip found no version that fits the others.'] as const)
      : ([
          'role-needed',
          'installing needs Owner. Ask the owner to save a function with it.',
        ] as const);
    return fail({ type, detail: `${missing}, and ${more}`, package: name });
  }

  /** @param takesOthers whether another version may stand in for a pin that is not installed */
  async #choose(wanted: readonly Requirement[], pins: PackageTable, takesOthers: boolean) {
    const { executable, folder: store } = this.#settings;
    const task = { requirements: wanted.map(({ line }) => line), pins, store, takesOthers };
    const choice = await this.#chooseInTurn(() =>
      runScript<Choice>('choose_packages', (args) => [executable, ...args], task),
    );
    if (choice.ok) return choice;
    const detail = `The installed packages cannot be read: ${choice.failure.detail}.`;
    return fail({ ...choice.failure, detail });
  }

  /** Resolves to the versions that pip has chosen. */
  async #install(
    wanted: readonly Requirement[],
    keptPins: readonly string[],
  ): Promise<Result<ReadonlyMap<string, string>>> {
    const { executable, folder } = this.#settings;
    let unfinished: string | undefined;
    try {
      await mkdir(folder, { recursive: true });
      await this.#removeAbandoned();
      unfinished = await mkdtemp(join(folder, UNFINISHED));
      const pip = new Pip(executable, unfinished);
      const lines = wanted.map(({ line }) => line);
      const constraints = join(unfinished, '.pins');
      await writeFile(constraints, keptPins.join('\n'));
      let resolved = await pip.resolve(lines, constraints);
      // A new range may need another version of a dependency.
      if (!resolved.ok && resolved.failure.type === 'package-not-found' && keptPins.length > 0)
        resolved = await pip.resolve(lines);
      if (!resolved.ok) return resolved;
      for (const [name, version] of resolved.value) {
        const pin = `${name}==${version}`;
        const [target, finished] = [join(unfinished, `.${pin}`), join(folder, pin)];
        if (existsSync(finished)) continue;
        const unpacked = await pip.unpack(pin, target);
        if (!unpacked.ok) return unpacked;
        // Another machine may have the same folder.
        await rename(target, finished).catch((error: unknown) => {
          if (!existsSync(finished)) throw error;
        });
      }
      return resolved;
    } catch (error) {
      if (!(error instanceof Error && 'code' in error)) throw error;
      const detail = `The folder of packages cannot be written (${String(error.code)}).`;
      return fail({ type: 'unavailable', detail });
    } finally {
      if (unfinished !== undefined) await remove(unfinished);
    }
  }

  /** Removes what a killed server has left. A younger folder may be another machine's. */
  async #removeAbandoned(): Promise<void> {
    const { folder } = this.#settings;
    for (const name of (await readdir(folder)).filter((one) => one.startsWith(UNFINISHED))) {
      const found = await stat(join(folder, name)).catch(() => undefined);
      if (found !== undefined && Date.now() - found.mtimeMs > 2 * PIP_MS_MAX)
        await remove(join(folder, name));
    }
  }
}
