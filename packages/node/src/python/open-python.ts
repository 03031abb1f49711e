/**
 * Finds this machine's Python, and decides whether functions may run on it.
 */
import { existsSync, realpathSync } from 'node:fs';
import { join } from 'node:path';
import { fail, type Failure, fewAtATime, type Result, succeed } from '@stormglass/core';
import { SILENT_LOG } from '../log.ts';
import { NoJail, openJail } from '../processes/jail.ts';
import type { PythonSetup } from '../processes/python-setup.ts';
import { runScript } from './scripts.ts';
import { WheelStore } from './wheel-store.ts';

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
  readonly lock: WheelStore['lock'];
}

interface Description {
  readonly version: string;
  readonly executable: string;
  readonly prefixes: readonly string[];
  /** Equal for interpreters that can share installed wheels. */
  readonly tag: string;
}

interface Checked {
  readonly mistake?: {
    readonly file: string;
    readonly message: string;
    readonly line?: number | null;
    readonly column?: number | null;
  };
}

const refuse = (detail: string) => fail({ type: 'unsupported-language', detail });

const isBelow = (path: string, folder: string): boolean =>
  join(path, '/').startsWith(join(folder, '/'));

const realPathOf = (path: string): string => (existsSync(path) ? realpathSync(path) : path);

async function checkSyntax(
  { executable, readPaths, jail }: PythonSetup,
  texts: ReadonlyMap<string, string>,
): Promise<Failure | undefined> {
  const commandOf = (args: readonly string[]): readonly string[] => {
    const python = [executable, '-S', ...args];
    return jail?.wrap(python, { environment: {}, readPaths }) ?? python;
  };
  const checked = await runScript<Checked>('check_syntax', commandOf, [...texts]);
  if (!checked.ok)
    return {
      ...checked.failure,
      detail: `Python did not check the source: ${checked.failure.detail}.`,
    };
  if (checked.value.mistake === undefined) return undefined;
  const { file, message, line, column } = checked.value.mistake;
  return {
    type: 'syntax-error',
    detail: message.replace(/^./u, (first) => first.toUpperCase()).replace(/[^.?]$/u, '$&.'),
    file: file || undefined,
    line: line || undefined,
    column: line ? Math.max(1, column ?? 1) : undefined,
  };
}

/** Fails as `unsupported-language`, with the cause and its remedy. */
export async function openPython(settings: PythonSettings): Promise<Result<Python>> {
  const { command, runtimePath, devices, dataDir, isOffline } = settings;
  // First, because on macOS a missing Python opens a dialog.
  const options = { codePaths: [], limitsTmp: true, isRequired: true, log: SILENT_LOG };
  const opened = await openJail(options).catch((error: unknown) => {
    if (error instanceof NoJail) return error;
    throw error;
  });
  if (opened instanceof NoJail && !settings.mayRunUnjailed)
    return refuse(
      `This machine has no jail, because ${opened.message}. ${opened.remedy} ` +
        "With PYTHON_UNJAILED=true, Python functions run without one, and can use all the server's " +
        'files. Restart the server after either change.',
    );
  const jail = opened instanceof NoJail ? undefined : opened;
  const remedy = `Install Python 3.${MINOR_VERSION_MIN} or newer, or set PYTHON, and restart the server.`;
  const found = await runScript<Description>('describe', (args) => [command, ...args], runtimePath);
  if (!found.ok) return refuse(`${command} does not run: ${found.failure.detail}. ${remedy}`);
  const { version, executable, prefixes, tag } = found.value;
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
  // No npm package has a name with this sign, so the two share the folder.
  const folder = join(settings.packagesFolder, `python+${tag}`);
  const wheels = new WheelStore({ executable, folder, isOffline });
  const foldersOf: PythonSetup['foldersOf'] = (pins) => wheels.foldersOf(pins);
  const setup = { executable, readPaths, runtimePath, jail, devices, foldersOf };
  const inTurn = fewAtATime(CHECKS_AT_ONCE);
  return succeed({
    ...setup,
    version,
    checkSyntax: (texts) => inTurn(() => checkSyntax(setup, texts)),
    lock: (...args) => wheels.lock(...args),
  });
}
