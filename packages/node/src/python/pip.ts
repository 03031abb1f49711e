/**
 * The interpreter's pip, with its own configuration. It takes only wheels, so no script of a package runs.
 */
import { readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fail, type Result, succeed } from '@stormglass/core';
import { type ProgramEnd, runProgram } from '../processes/run-program.ts';
import type { Interpreter } from './interpreter.ts';
import { explainPipFailure } from './pip-refusal.ts';
import { isLock, normalisedName, type Requirement } from './requirements.ts';

/** Wheels can have gigabytes. */
export const INSTALL_MS_MAX = 30 * 60_000;

const OPTIONS = ['--quiet', '--no-input', '--disable-pip-version-check', '--only-binary', ':all:'];
/** Nothing is installed into the interpreter, so these settings would only get in the way. */
const OVERRIDES = { PIP_USER: 'false', PIP_REQUIRE_VIRTUALENV: 'false', PIP_QUIET: '0' };
/** A borrowed pip leaves the path again, since the packages beside it are not the interpreter's. */
const START = `import json, runpy, sys
own = sys.path[:]
sys.path += json.loads(sys.argv.pop(1))
import pip
sys.path[:] = own
runpy.run_module("pip", run_name="__main__", alter_sys=True)`;
/** A line of `pip config list`. */
const SETTING_OF_INSTALL = /^install\.(?<name>[\w-]+)=(['"])(?<value>.*)\2$/gmu;

interface Report {
  readonly install: readonly {
    readonly is_direct: boolean;
    readonly metadata: { readonly name: string; readonly version: string };
  }[];
}

export class Pip {
  readonly #interpreter: Interpreter;
  readonly #folder: string;

  /** @param folder an empty one: pip takes a requirement for a path if such a file exists */
  constructor(interpreter: Interpreter, folder: string) {
    this.#interpreter = interpreter;
    this.#folder = folder;
  }

  /**
   * The exact versions, by name, of all that the requirements need and the interpreter lacks.
   * @param constraints lines such as `numpy==2.1.0`
   */
  async resolve(requirements: readonly Requirement[], constraints: readonly string[]) {
    const file = await this.#fileOf(constraints);
    const options = ['--dry-run', '--report', '-', '--constraint', file];
    const printed = await this.#ask('install', [
      ...options,
      ...(isLock(requirements) ? ['--no-deps'] : []),
      '--',
      ...requirements.map(({ line }) => line),
    ]);
    if (!printed.ok) return printed;
    const { install }: Report = JSON.parse(printed.value.slice(printed.value.search(/^\{/mu)));
    const direct = install.find((one) => one.is_direct)?.metadata.name;
    if (direct !== undefined) {
      const detail = `A package needs ${direct} from a URL. Packages come from pip's index only.`;
      return fail({ type: 'package-not-found', detail, package: direct });
    }
    return succeed(
      new Map(install.map(({ metadata: { name, version } }) => [normalisedName(name), version])),
    );
  }

  /** Fetches these wheels into the folder, without their dependencies, and checks their hashes. */
  async download(pins: readonly Requirement[]): Promise<Result<undefined>> {
    const settings = await this.#settingsOfInstall();
    // One hash makes pip ask for those of all.
    for (const group of Map.groupBy(pins, ({ hashes }) => hashes === undefined).values()) {
      const file = await this.#fileOf(
        group.map(({ line, hashes = [] }) => [line, ...hashes].join(' --hash=')),
      );
      const options = ['--no-deps', '--dest', this.#folder, '--requirement', file];
      const downloaded = await this.#ask('download', options, settings);
      if (!downloaded.ok) return downloaded;
    }
    return succeed(undefined);
  }

  /** The section `[install]` of pip's configuration as variables, since it may name the index. */
  async #settingsOfInstall(): Promise<Readonly<Record<string, string>>> {
    const end = await this.#run(['config', 'list']);
    const lines = end.status === 'ended' ? end.output.matchAll(SETTING_OF_INSTALL) : [];
    return Object.fromEntries(
      Array.from(lines, ({ groups: { name = '', value = '' } = {} }) => [
        `PIP_${name.toUpperCase().replaceAll('-', '_')}`,
        value.replaceAll(/\\(.)/gu, (_escape, one: string) => (one === 'n' ? '\n' : one)),
      ]),
    );
  }

  async #fileOf(lines: readonly string[]): Promise<string> {
    const file = join(this.#folder, '.lines');
    await writeFile(file, lines.join('\n'));
    return file;
  }

  async #ask(command: string, options: readonly string[], settings = {}): Promise<Result<string>> {
    const log = join(this.#folder, '.log');
    await rm(log, { force: true });
    const end = await this.#run([command, ...OPTIONS, '--log', log, ...options], settings);
    if (end.status === 'ended' && end.code === 0) return succeed(end.output);
    return fail(explainPipFailure(end, await readFile(log, 'utf8').catch(() => '')));
  }

  #run(words: readonly string[], settings = {}): Promise<ProgramEnd> {
    const { executable, pipPaths } = this.#interpreter;
    return runProgram([executable, '-I', '-c', START, JSON.stringify(pipPaths), ...words], {
      environment: { ...settings, ...process.env, ...OVERRIDES },
      folder: this.#folder,
      timeLimitMs: INSTALL_MS_MAX,
    });
  }
}
