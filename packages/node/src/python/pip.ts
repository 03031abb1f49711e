/**
 * The interpreter's pip, with its own configuration. It takes only wheels, so no script of a package runs.
 */
import { fail, type Result, succeed } from '@stormglass/core';
import { type ProgramEnd, runProgram } from '../processes/run-program.ts';
import { causeOf } from './scripts.ts';

/** Wheels can have gigabytes. */
export const PIP_MS_MAX = 30 * 60_000;

const OPTIONS = ['--quiet', '--no-input', '--disable-pip-version-check', '--only-binary', ':all:'];
/** Nothing is installed into the interpreter, so these settings would only get in the way. */
const OVERRIDES = { PIP_USER: 'false', PIP_REQUIRE_VIRTUALENV: 'false', PIP_QUIET: '0' };

const UNREACHABLE = /Retrying \(Retry\(total=0|Could not fetch URL|HTTP error \d+/u;
const NOT_FOUND = /No matching distribution found for (?<requirement>(?<name>[\w.-]+).*)/u;
const CONFLICT = /^ERROR: (?<said>Cannot install .*)/mu;

interface Report {
  readonly install: readonly {
    readonly is_direct: boolean;
    readonly metadata: { readonly name: string; readonly version: string };
  }[];
}

export const normalisedName = (name: string): string =>
  name.toLowerCase().replaceAll(/[-_.]+/gu, '-');

function refusalOf(end: ProgramEnd): Result<never> {
  const errors = end.status === 'ended' ? end.errors : '';
  const { requirement, name } = NOT_FOUND.exec(errors)?.groups ?? {};
  const { said } = CONFLICT.exec(errors)?.groups ?? {};
  if (UNREACHABLE.test(errors)) {
    const detail = `pip cannot reach its index (${causeOf(end)}). Check its configuration, and try again.`;
    return fail({ type: 'unavailable', detail, package: name });
  }
  if (name !== undefined) {
    const detail = `pip finds no wheel of ${requirement} for this Python. Check its name and range.`;
    return fail({ type: 'package-not-found', detail, package: name });
  }
  if (said !== undefined) return fail({ type: 'package-not-found', detail: said });
  const cause = errors.includes('no such option')
    ? 'version 22.2 or newer is needed'
    : causeOf(end);
  return fail({ type: 'unavailable', detail: `pip failed: ${cause}.` });
}

export class Pip {
  readonly #executable: string;
  readonly #folder: string;

  /** @param folder an empty one: pip takes a requirement for a path if such a file exists */
  constructor(executable: string, folder: string) {
    this.#executable = executable;
    this.#folder = folder;
  }

  /** The exact versions, by name, of all that the requirements need and the interpreter lacks. */
  async resolve(requirements: readonly string[], constraintsFile?: string) {
    const constraints = constraintsFile === undefined ? [] : ['--constraint', constraintsFile];
    const options = ['--dry-run', '--report', '-', ...constraints];
    const printed = await this.#install(options, requirements);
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

  /** Installs one package, without its dependencies. */
  unpack(pin: string, target: string): Promise<Result<string>> {
    return this.#install(['--no-deps', '--target', target], [pin]);
  }

  async #install(options: readonly string[], lines: readonly string[]): Promise<Result<string>> {
    const pip = [this.#executable, '-I', '-m', 'pip', 'install', ...OPTIONS, ...options];
    const end = await runProgram([...pip, '--', ...lines], {
      environment: { ...process.env, ...OVERRIDES },
      folder: this.#folder,
      timeLimitMs: PIP_MS_MAX,
    });
    return end.status === 'ended' && end.code === 0 ? succeed(end.output) : refusalOf(end);
  }
}
