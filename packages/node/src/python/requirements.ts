/**
 * Turns the `packages` and `hashes` of a Python function into pip's requirements.
 */
import { fail, type PythonPackages, type Result, succeed } from '@stormglass/core';

/** Ranges or versions, by the names of packages. */
export type PackageTable = Readonly<Record<string, string>>;

export interface Requirement {
  /** Normalised. */
  readonly name: string;
  readonly line: string;
  /** As `sha256:…`. The wheel must have one of them. Only a requirement of one version has any. */
  readonly hashes?: readonly string[] | undefined;
  /** It is one version of a lock, whose dependencies the lock has decided. */
  readonly isLocked?: boolean;
}

/** Whether these are installed as they are. A client may have put a range among them. */
export const isLock = (requirements: readonly Requirement[]): boolean =>
  requirements.every(({ isLocked }) => isLocked === true);

const NAME = /^(?<name>[a-z\d](?:[\w.-]*[a-z\d])?)(?<extras>\[[\w,. -]+\])?$/iu;
/** Leaves no room for a URL, a path, a marker or an option. */
const CLAUSE = /^\s*(?:[<>]=?|[=~!]=|===)\s*v?\d[\w.*+!-]*\s*$/u;

export const normalisedName = (name: string): string =>
  name.toLowerCase().replaceAll(/[-_.]+/gu, '-');

export function invalidRange(name: string, range: string): Result<never> {
  const detail =
    `${JSON.stringify(name.slice(0, 200))} of \`packages\` must be a package's name with a ` +
    `version, a range such as >=2,<3, or *; got ${JSON.stringify(range.slice(0, 200))}. ` +
    "Packages come from pip's index only.";
  return fail({ type: 'invalid-request', detail, package: name.slice(0, 200) });
}

/** A key of `hashes` is `NAME==VERSION`, and counts only while `packages` asks for that very version. */
export function requirementsOf({
  packages = {},
  hashes = {},
  locked = false,
}: PythonPackages): Result<readonly Requirement[]> {
  const byPin = new Map(
    Object.entries(hashes).map(([pin, all]) => [pin.replace(/^[^=]*/u, normalisedName), all]),
  );
  const requirements: Requirement[] = [];
  for (const [written, text] of Object.entries(packages)) {
    const { name: spelt, extras = '' } = NAME.exec(written.trim())?.groups ?? {};
    const range = text.trim();
    const specifier = range === '*' ? '' : range.replace(/^\d/u, '==$&');
    const clauses = specifier === '' ? [] : specifier.split(',');
    if (spelt === undefined || !clauses.every((clause) => CLAUSE.test(clause)))
      return invalidRange(written, text);
    const name = normalisedName(spelt);
    const ofClauses = clauses.map((clause) => byPin.get(name + clause.replaceAll(/\s/gu, '')));
    requirements.push({
      name,
      line: name + extras + specifier,
      hashes: ofClauses.find(Boolean),
      ...(locked && /^==[^=*,]+$/u.test(specifier) && { isLocked: true }),
    });
  }
  return succeed(requirements);
}
