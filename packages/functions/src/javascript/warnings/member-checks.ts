/**
 * Something that a source uses and Stormglass lacks.
 */
import type { Value } from '../source/module-exports.ts';
import { firstUnguarded, isAssigned, isProbe } from './guards.ts';
import type { Read } from './reads.ts';

export interface MissingMember extends Value {
  readonly detail: string;
}

/** The sentence about the member at this path, if it is missing and its object exists. */
export type Check = (path: readonly string[], read: Read) => string | undefined;

/** One for each missing member that is read without a guard, and that the source does not set itself. */
export function missingAmong(reads: readonly Read[], check: Check): readonly MissingMember[] {
  const assigned = new Set(reads.filter(isAssigned).map(({ path }) => path.join('.')));
  const isOwn = ({ path }: Read): boolean =>
    path.some((_, index) => assigned.has(path.slice(0, index + 1).join('.')));
  const byPath = Map.groupBy(
    reads.filter((read) => !isOwn(read)),
    ({ path }) => path.join('.'),
  );
  return [...byPath.values()].flatMap((uses) => {
    const detailOf = (use: Read) => check(use.path, use);
    const lacking = uses.filter(detailOf);
    if (lacking.length === 0) return [];
    const first = firstUnguarded(uses.filter((use) => isProbe(use) || detailOf(use)));
    // A use tells more about what is missing than a probe does.
    const [detail] = [...lacking.filter((use) => !isProbe(use)), ...lacking].map(detailOf);
    return first && detail !== undefined ? { node: first.node, module: first.module, detail } : [];
  });
}

export const words = (text: string): readonly string[] => text.trim().split(/\s+/u);

/** For an object that has only these members. */
export const hasOnly =
  (title: string, members: readonly string[], advice = ''): Check =>
  ([name = '', inner]) =>
    inner !== undefined || name === '' || members.includes(name) || name in Object.prototype
      ? undefined
      : `${title} has no ${name} here. ${advice}`.trim();

/** For an object that lacks the members at these paths. `*` stands for any last name. */
export const hasNot =
  (title: string, advices: Readonly<Record<string, string>>): Check =>
  (path) => {
    const key = [path.join('.'), [...path.slice(0, -1), '*'].join('.')].find((pattern) =>
      Object.hasOwn(advices, pattern),
    );
    return key === undefined || path.length === 0
      ? undefined
      : `${title} has no ${path.join('.')} here. ${advices[key]}`.trim();
  };

export const either =
  (...checks: readonly Check[]): Check =>
  (path, read) =>
    checks.map((check) => check(path, read)).find(Boolean);

/** Checks the object that is the member `name`. */
export const below =
  (name: string, check: Check): Check =>
  ([first, ...rest], read) =>
    first === name ? check(rest, read) : undefined;
