/**
 * White box: the minimum version of each key for a reader, from its reads and the transitive closure of
 * their recorded dependencies.
 */
import type { Version } from './history.ts';
import type { IndexedHistory } from './indexed-history.ts';
import { covers } from './replacement.ts';

export type Requirement = Map<string, Version>;

export const EMPTY_VERSION: Version = new Map();

export function isCovered(version: Version, bound: Version): boolean {
  if (version === bound) return true;
  for (const [writer, count] of bound) if ((version.get(writer) ?? 0) < count) return false;
  return true;
}

/** Returns an argument itself if it covers the other. */
export function joinVersions(a: Version, b: Version): Version {
  if (isCovered(a, b)) return a;
  if (isCovered(b, a)) return b;
  const joined = new Map(a);
  for (const [writer, count] of b) {
    if ((joined.get(writer) ?? 0) < count) joined.set(writer, count);
  }
  return joined;
}

/** Adds a version of a key and all that it depends on; cycles of dependencies are fine. */
export function require(
  indexed: IndexedHistory,
  requirement: Requirement,
  key: string,
  version: Version,
): void {
  const before = requirement.get(key);
  if (before !== undefined && isCovered(before, version)) return;
  requirement.set(key, before === undefined ? version : joinVersions(before, version));
  for (const { operation, status } of indexed.writesOfKey.get(key) ?? []) {
    if (operation.kind === 'read' || status === 'failed') continue;
    const { dot, dependencies } = operation;
    if (dot === undefined || dependencies === undefined || !covers(version, dot)) continue;
    for (const [dependency, bound] of dependencies) {
      require(indexed, requirement, dependency, bound);
    }
  }
}

export type ShowVersion = (version: Version) => string;

/** The ids and counts as the history has them, so that they can be looked up in its file. */
export function versionText(version: Version): string {
  return `{${[...version].map(([writer, count]) => `${writer}: ${count}`).join(', ')}}`;
}
