/**
 * Finds this machine's Python, and decides whether functions may run on it.
 */
import { existsSync, realpathSync } from 'node:fs';
import { join } from 'node:path';
import {
  fail,
  type Failure,
  fewAtATime,
  type FunctionWarning,
  type PythonPackages,
  type Result,
  succeed,
} from '@stormglass/core';
import { SILENT_LOG } from '../log.ts';
import { JailUntested, NoJail, openJail } from '../processes/jail.ts';
import type { PythonSetup } from '../processes/python-setup.ts';
import { checkImports, checkSyntax, type CodeToCheck } from './check-code.ts';
import { Environments } from './environments.ts';
import type { Interpreter } from './interpreter.ts';
import { PackageResolver } from './package-resolver.ts';
import { runScript } from './scripts.ts';
import { WheelStore } from './wheel-store.ts';
import { ENVIRONMENTS_SUFFIX, PYTHON_PREFIX } from './installed-packages.ts';

const MINOR_VERSION_MIN = 9;
const CHECKS_AT_ONCE = 2;
/**
 * The shell and its tools come first. Debian finds its BLAS through /etc/alternatives, and `requests` wants
 * its authorities to exist.
 */
const SYSTEM_PATHS = [
  '/bin',
  '/usr/bin',
  '/etc/os-release',
  '/etc/alternatives',
  '/etc/ssl/certs',
  '/usr/share/zoneinfo',
  '/sys/devices/system/cpu',
];

export interface PythonSettings extends Pick<PythonSetup, 'runtimePath' | 'devices'> {
  /** A path, or a name on the PATH. */
  readonly command: string;
  readonly mayRunUnjailed: boolean;
  /** No function may see it. */
  readonly dataDir: string;
  readonly packagesFolder: string;
  readonly isOffline: boolean;
}

export interface Python extends PythonSetup {
  /** Such as `3.11.2`. */
  readonly version: string;
  /** Takes texts by their paths, the source under the empty one. Resolves to the first `syntax-error`. */
  readonly checkSyntax: (texts: ReadonlyMap<string, string>) => Promise<Failure | undefined>;
  /** Resolves to `undefined` if the check would have to install the packages first. */
  readonly checkImports: (
    code: CodeToCheck,
    pins: PythonPackages,
  ) => Promise<readonly FunctionWarning[] | undefined>;
  readonly lock: PackageResolver['lock'];
}

const refuse = (detail: string) => fail({ type: 'unsupported-language', detail });

const isBelow = (path: string, folder: string): boolean =>
  join(path, '/').startsWith(join(folder, '/'));

const realPathOf = (path: string): string => (existsSync(path) ? realpathSync(path) : path);

function pythonOf(
  interpreter: Interpreter,
  parts: Omit<PythonSetup, 'environmentOf'>,
  settings: PythonSettings,
): Python {
  const folder = join(settings.packagesFolder, PYTHON_PREFIX + interpreter.tag);
  const resolver = new PackageResolver(
    interpreter,
    new WheelStore(interpreter, folder),
    settings.isOffline,
  );
  const environments = new Environments(interpreter, folder + ENVIRONMENTS_SUFFIX);
  const environmentIn = async (wheels: Result<readonly string[]>) =>
    wheels.ok ? environments.of(wheels.value) : wheels;
  const setup: PythonSetup = {
    ...parts,
    environmentOf: (pins) => resolver.foldersOf(pins).then(environmentIn),
  };
  const inTurn = fewAtATime(CHECKS_AT_ONCE);
  return {
    ...setup,
    version: interpreter.version,
    checkSyntax: (texts) => inTurn(() => checkSyntax(setup, texts)),
    checkImports: async (code, pins) => {
      const environment = await resolver.knownFoldersOf(pins)?.then(environmentIn);
      if (environment?.ok !== true) return undefined;
      return inTurn(() => checkImports(setup, environment.value, code));
    },
    lock: (...args) => resolver.lock(...args),
  };
}

/** Fails as `unsupported-language` with the cause and its remedy, or as `unavailable` if that may pass. */
export async function openPython(settings: PythonSettings): Promise<Result<Python>> {
  const { command, runtimePath, devices, dataDir } = settings;
  // First, because on macOS a missing Python opens a dialog.
  const options = { codePaths: [], limitsTmp: true, isRequired: true, log: SILENT_LOG };
  const opened = await openJail(options).catch((error: unknown) => {
    if (error instanceof NoJail || error instanceof JailUntested) return error;
    throw error;
  });
  if (opened instanceof JailUntested) return fail({ type: 'unavailable', detail: opened.message });
  if (opened instanceof NoJail && !settings.mayRunUnjailed)
    return refuse(
      `This machine has no jail, because ${opened.message}. ${opened.remedy} ` +
        "With PYTHON_UNJAILED=true, Python functions run without one, and can use all the server's " +
        'files. Restart the server after either change.',
    );
  const jail = opened instanceof NoJail ? undefined : opened;
  const remedy = `Install Python 3.${MINOR_VERSION_MIN} or newer, or set PYTHON, and restart the server.`;
  const found = await runScript<Interpreter>('describe', (args) => [command, ...args], runtimePath);
  if (!found.ok) return refuse(`${command} does not run: ${found.failure.detail}. ${remedy}`);
  const { version, executable, prefixes } = found.value;
  if (Number(version.split('.')[1]) < MINOR_VERSION_MIN)
    return refuse(`${command} is Python ${version}. ${remedy}`);
  const readPaths = [...prefixes, ...SYSTEM_PATHS.filter((path) => existsSync(path))];
  const shown = [...readPaths, runtimePath].find((path) =>
    isBelow(realPathOf(dataDir), realPathOf(path)),
  );
  if (jail !== undefined && shown !== undefined)
    return refuse(
      `DATA_DIR is below ${shown}, which every Python function can read. Move it elsewhere, and ` +
        'restart the server.',
    );
  return succeed(
    pythonOf(found.value, { executable, readPaths, runtimePath, jail, devices }, settings),
  );
}
