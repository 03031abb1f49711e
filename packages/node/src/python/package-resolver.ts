/**
 * Chooses the versions of a function's packages. A function keeps those that it has, and the index decides
 * the others. What other functions have installed counts only where no index can be asked.
 */
import { existsSync } from 'node:fs';
import {
  canonicalJson,
  fail,
  type Failure,
  fewAtATime,
  type FunctionWarning,
  type PythonPackages,
  type Result,
  succeed,
} from '@stormglass/core';
import type { Interpreter } from './interpreter.ts';
import {
  invalidRange,
  isLock,
  type PackageTable,
  type Requirement,
  requirementsOf,
} from './requirements.ts';
import { runScript } from './scripts.ts';
import type { Wheel, WheelStore } from './wheel-store.ts';

const CHOICES_AT_ONCE = 2;

/** A package of the interpreter has no `folder`. */
type Chosen = Omit<Wheel, 'folder'> & { readonly folder: string | null };

type Missing = {
  readonly status: 'missing';
  readonly requirement: string;
  /** The pins that no requirement excludes. */
  readonly keptPins: readonly string[];
};

type Choice = { readonly status: 'met'; readonly packages: readonly Chosen[] } | Missing;

interface Provided {
  readonly packages: readonly Chosen[];
  /** Why the index has not decided, although it was asked. */
  readonly ofIndex?: Failure;
}

export interface Locked extends PythonPackages {
  readonly warnings?: readonly FunctionWarning[] | undefined;
}

const textOf = ({ packages = {}, hashes = {}, locked = false }: PythonPackages): string =>
  canonicalJson([packages, hashes, locked]);

const foldersIn = ({ packages }: Provided): readonly string[] =>
  packages.flatMap(({ folder }) => folder ?? []);

const nameIn = (requirement: string): string => /^[\w-]*/u.exec(requirement)?.[0] ?? '';

/** A dependency that the interpreter has gets no pin. */
function lockOf(wanted: readonly Requirement[], { packages, ofIndex }: Provided): Locked {
  const named = new Map(wanted.map((one) => [one.name, one]));
  const pinned = packages.filter(({ name, folder }) => folder !== null || named.has(name));
  const hashes = pinned.flatMap(({ name, version }) => {
    const own = named.get(name)?.hashes;
    return own === undefined ? [] : [[`${name}==${version}`, own.slice()] as const];
  });
  const detail = `${ofIndex?.detail} The function therefore uses the versions that were already installed.`;
  return {
    packages: Object.fromEntries(pinned.map(({ name, version }) => [name, version])),
    hashes: Object.fromEntries(hashes),
    warnings: ofIndex && [{ detail }],
  };
}

export class PackageResolver {
  readonly #interpreter: Interpreter;
  readonly #store: WheelStore;
  readonly #isOffline: boolean;
  readonly #chooseInTurn = fewAtATime(CHOICES_AT_ONCE);
  /** The folders of a function's wheels, by the text of its pins. */
  readonly #provided = new Map<string, Promise<Result<readonly string[]>>>();
  /** The locks in progress, since the functions of a folder often have the same requirements. */
  readonly #locking = new Map<string, Promise<Result<Locked>>>();

  constructor(interpreter: Interpreter, store: WheelStore, isOffline: boolean) {
    this.#interpreter = interpreter;
    this.#store = store;
    this.#isOffline = isOffline;
  }

  /**
   * The exact versions of the named packages, and of those dependencies that the interpreter lacks. Fails
   * with `invalid-request`, `package-not-found`, `role-needed` or `unavailable`.
   * @param saved the versions that the function has now; each stays, unless a range excludes it
   */
  async lock(
    sent: PythonPackages,
    saved: PythonPackages,
    mayInstall: boolean,
  ): Promise<Result<Locked>> {
    // So an edit of the source needs neither an index nor the store.
    if (textOf(sent) === textOf(saved))
      return succeed({ packages: sent.packages, hashes: sent.hashes, locked: sent.locked });
    const key = `${textOf(sent)} ${textOf(saved)} ${mayInstall}`;
    const locking =
      this.#locking.get(key) ??
      this.#lock(sent, saved.packages ?? {}, mayInstall).finally(() => this.#locking.delete(key));
    this.#locking.set(key, locking);
    return locking;
  }

  /** The folders of these pins, if they are known without starting a process. */
  knownFoldersOf(pins: PythonPackages): Promise<Result<readonly string[]>> | undefined {
    const hasNone = Object.keys(pins.packages ?? {}).length === 0;
    return hasNone ? Promise.resolve(succeed([])) : this.#provided.get(textOf(pins));
  }

  /** Also installs the dependencies that the saving machine's interpreter had, and this one's lacks. */
  async foldersOf(pins: PythonPackages): Promise<Result<readonly string[]>> {
    const key = textOf(pins);
    const known = this.knownFoldersOf(pins);
    const before = await known;
    if (before?.ok === false || before?.value.every((folder) => existsSync(folder))) return before;
    if (this.#provided.get(key) === known) this.#provided.set(key, this.#providePins(key, pins));
    return this.foldersOf(pins);
  }

  async #lock(
    sent: PythonPackages,
    pins: PackageTable,
    mayInstall: boolean,
  ): Promise<Result<Locked>> {
    const wanted = requirementsOf(sent);
    if (!wanted.ok) return wanted;
    if (wanted.value.length === 0) return succeed({});
    const provided = await this.#provide(wanted.value, pins, { mayInstall, isSaved: false });
    if (!provided.ok) return provided;
    const locked = { ...lockOf(wanted.value, provided.value), locked: sent.locked };
    this.#provided.set(textOf(locked), Promise.resolve(succeed(foldersIn(provided.value))));
    return succeed(locked);
  }

  async #providePins(key: string, pins: PythonPackages): Promise<Result<readonly string[]>> {
    const wanted = requirementsOf(pins);
    const provided = wanted.ok
      ? await this.#provide(wanted.value, pins.packages ?? {}, { mayInstall: true, isSaved: true })
      : await Promise.resolve(wanted);
    if (provided.ok) return succeed(foldersIn(provided.value));
    this.#provided.delete(key);
    const detail = `This machine could not install the function's packages. ${provided.failure.detail}`;
    return fail({ ...provided.failure, type: 'unavailable', detail });
  }

  async #provide(
    wanted: readonly Requirement[],
    pins: PackageTable,
    { mayInstall, isSaved }: { readonly mayInstall: boolean; readonly isSaved: boolean },
  ): Promise<Result<Provided>> {
    const mayAsk = mayInstall && !this.#isOffline;
    let choice = await this.#choose(wanted, pins, !mayAsk ? 'unasked' : isSaved ? 'any' : 'pinned');
    if (choice.ok && choice.value.status === 'missing' && mayAsk) {
      const installed = await this.#store.install(wanted, choice.value.keptPins);
      if (!installed.ok) {
        const without = await this.#choose(wanted, pins, 'any');
        if (!without.ok || without.value.status !== 'met') return installed;
        return succeed({ packages: without.value.packages, ofIndex: installed.failure });
      }
      choice = await this.#choose(wanted, installed.value, 'pinned');
    }
    if (!choice.ok) return choice;
    return choice.value.status === 'met'
      ? succeed(choice.value)
      : this.#refuse(choice.value, mayInstall);
  }

  #refuse({ requirement }: Missing, mayInstall: boolean): Result<never> {
    const name = nameIn(requirement);
    const missing = `${requirement} is not installed on this server`;
    if (this.#isOffline) {
      const detail = `${missing}, and PACKAGES=offline prevents it from contacting an index.`;
      return fail({ type: 'package-not-found', detail, package: name });
    }
    const [type, more] = mayInstall
      ? (['package-not-found', 'pip found no version that fits the others.'] as const)
      : ([
          'role-needed',
          'installing needs the Owner role. Ask the owner to save a function with it.',
        ] as const);
    return fail({ type, detail: `${missing}, and ${more}`, package: name });
  }

  /**
   * Chooses among the interpreter's packages and some installed wheels.
   * @param among with `unasked`, another version may even stand in for a pin that is not installed
   */
  async #choose(
    wanted: readonly Requirement[],
    pins: PackageTable,
    among: 'pinned' | 'any' | 'unasked',
  ): Promise<Result<Choice>> {
    const { executable, pipPaths } = this.#interpreter;
    const takesOthers = among === 'unasked';
    const versions = new Map(Object.entries(pins));
    const wheels = (await this.#store.wheelsFor(wanted, takesOthers)).filter(
      ({ name, version }) => among !== 'pinned' || versions.get(name) === version,
    );
    const task = {
      requirements: wanted.map(({ line }) => line),
      isLocked: isLock(wanted),
      pins,
      wheels,
      takesOthers,
      pipPaths,
    };
    type Answer = Choice | { readonly status: 'invalid'; readonly requirement: string };
    const choice = await this.#chooseInTurn(() =>
      runScript<Answer>('choose_packages', (args) => [executable, ...args], task),
    );
    if (!choice.ok) {
      const detail = `The installed packages cannot be read: ${choice.failure.detail}.`;
      return fail({ ...choice.failure, detail });
    }
    const { value } = choice;
    if (value.status !== 'invalid') return succeed(value);
    const name = nameIn(value.requirement);
    return invalidRange(name, value.requirement.slice(name.length));
  }
}
