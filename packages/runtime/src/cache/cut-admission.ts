/**
 * Admission to the causal cut (docs/internals/protocol.md#caches). A version may enter once no key in the cut
 * is older than that version requires. Dependencies that have to advance for this enter in the same step,
 * which resolves cyclic dependencies.
 */
import {
  covers,
  type Dependencies,
  EMPTY_CLOCK,
  type Key,
  type ProtocolStrategies,
  type VectorClock,
} from '@stormglass/core';
import type { CacheEntry } from './cached-versions.ts';
import type { Blocker } from './unmet-dependencies.ts';

type Admission =
  /** The latest versions of the group may enter the cut in one step. */
  | { readonly isAdmissible: true; readonly group: readonly Key[] }
  /** Blocked by versions that other keys already wait for. */
  | { readonly isAdmissible: false; readonly awaits: Blocker }
  /** Blocked until each missing key is fetched in a version that covers its clock. */
  | {
      readonly isAdmissible: false;
      readonly missing: ReadonlyMap<Key, VectorClock>;
      /** The dependency set that requires the missing versions; absent if the key itself is too old. */
      readonly needs?: Dependencies | undefined;
    };

export interface CutView {
  readonly peek: (key: Key) => CacheEntry | undefined;
  /** Whether the cache is registered for the key. An unregistered copy may be too old for the cut. */
  readonly isRegistered: (key: Key) => boolean;
  /** A clock that the cut requires of an entering key and that `version` does not cover, if any. */
  readonly requiredOf: (key: Key, version: VectorClock) => VectorClock | undefined;
  /** Whether the cut is already known to satisfy the set. */
  readonly isMet: (dependencies: Dependencies) => boolean;
  /** The missing versions that an earlier check of this set found. */
  readonly blockerOf: (dependencies: Dependencies) => Blocker | undefined;
}

export const planAdmission = (
  key: Key,
  { peek, isRegistered, requiredOf, isMet, blockerOf }: CutView,
  { requirementsOf }: ProtocolStrategies,
): Admission => {
  if (!isRegistered(key)) return { isAdmissible: false, missing: new Map([[key, EMPTY_CLOCK]]) };
  const candidate = peek(key);
  if (candidate !== undefined && candidate.causalCut === undefined) {
    const needed = requiredOf(key, candidate.version);
    if (needed !== undefined) return { isAdmissible: false, missing: new Map([[key, needed]]) };
  }
  const group = new Set([key]);
  const checked = new Set<Dependencies>();
  for (const member of group) {
    const latest = peek(member)?.latest;
    if (latest === undefined || latest === 'absent') continue;
    for (const dependencies of requirementsOf(latest)) {
      if (checked.has(dependencies) || isMet(dependencies)) continue;
      checked.add(dependencies);
      const awaits = blockerOf(dependencies);
      if (awaits !== undefined) return { isAdmissible: false, awaits };
      const missing = new Map<Key, VectorClock>();
      for (const [dependency, required] of dependencies) {
        const entry = peek(dependency);
        const isInGroup = group.has(dependency);
        // A dependency outside the cut is checked later: when it enters, it must satisfy the versions that
        // depend on it.
        if (entry?.causalCut === undefined && !isInGroup) continue;
        if (entry === undefined || (!isInGroup && covers(entry.cutVersion, required))) continue;
        if (isRegistered(dependency) && covers(entry.version, required)) group.add(dependency);
        else missing.set(dependency, required);
      }
      // Dependency sets are transitively closed, so this set names every version that it needs.
      if (missing.size > 0) return { isAdmissible: false, missing, needs: dependencies };
    }
  }
  return { isAdmissible: true, group: [...group] };
};
