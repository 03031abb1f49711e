/**
 * Turns the `packages` of a Python function into pip's requirements.
 */
import { fail, type Result, succeed } from '@stormglass/core';
import { normalisedName } from './pip.ts';

/** Ranges or versions, by the names of packages. */
export type PackageTable = Readonly<Record<string, string>>;

export interface Requirement {
  /** Normalised. */
  readonly name: string;
  readonly line: string;
}

const NAME = /^(?<name>[a-z\d](?:[\w.-]*[a-z\d])?)(?<extras>\[[\w,. -]+\])?$/iu;
/** Leaves no room for a URL, a path, a marker or an option. */
const CLAUSE = /^\s*(?:[<>]=?|[=~!]=|===)\s*v?\d[\w.*+!-]*\s*$/u;

export function invalidRange(name: string, range: string): Result<never> {
  const detail =
    `${JSON.stringify(name.slice(0, 200))} of \`packages\` must be a package's name with a version, a ` +
    `range such as >=2,<3, or *; this has ${JSON.stringify(range.slice(0, 200))}. ` +
    "Packages come from pip's index only.";
  return fail({ type: 'invalid-request', detail, package: name.slice(0, 200) });
}

export function requirementsOf(ranges: PackageTable): Result<readonly Requirement[]> {
  const requirements: Requirement[] = [];
  for (const [written, text] of Object.entries(ranges)) {
    const { name, extras = '' } = NAME.exec(written.trim())?.groups ?? {};
    const range = text.trim();
    const specifier = range === '*' ? '' : range.replace(/^\d/u, '==$&');
    const isRange = specifier === '' || specifier.split(',').every((one) => CLAUSE.test(one));
    if (name === undefined || !isRange) return invalidRange(written, text);
    requirements.push({
      name: normalisedName(name),
      line: normalisedName(name) + extras + specifier,
    });
  }
  return succeed(requirements);
}
