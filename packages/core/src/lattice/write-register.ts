/**
 * Implements `cloud.put`: builds the register write for a value at each level
 * (docs/internals/protocol.md#writes).
 */
import { type ConsistencyLevel, isCausal, ordersAcrossKeys } from '../base/consistency-level.ts';
import type { EncodedValue, Key, WriterId } from '../base/ids.ts';
import {
  type Dependencies,
  joinDependencies,
  NO_DEPENDENCIES,
  withoutKey,
} from '../clock/dependencies.ts';
import type { HybridTimestamp } from '../clock/hybrid-clock.ts';
import { covers, EMPTY_CLOCK, joinClocks, type VectorClock } from '../clock/vector-clock.ts';
import { dependenciesOf, versionOf } from './capsule-view.ts';
import { type Capsule, EXPIRY_WRITER, LWW_WRITER, type RegisterWrite } from './capsule.ts';
import { partOf } from './kinds.ts';
import { isCausalWrite, isExpiry } from './register-capsule.ts';

export interface RegisterWriteInput {
  readonly level: ConsistencyLevel;
  /** `null` writes a tombstone. */
  readonly value: EncodedValue | null;
  /** The version of this key that the session read or wrote, if any. */
  readonly seen: Capsule | undefined;
  /**
   * The clock of a version that the session read at another cache, if the capsule is not available here.
   * The dependencies of that version must then be in `causalContext`.
   */
  readonly seenClock?: VectorClock | undefined;
  /**
   * The dependencies of replaced versions other than `seen`. At levels that order across keys they may be
   * in `causalContext` as well.
   */
  readonly replaced?: Dependencies | undefined;
  /** Everything else that the session read or wrote. */
  readonly causalContext: Dependencies;
  readonly key: Key;
  readonly writer: WriterId;
  /** The writer's next count. It is used up only if the result is a causal write. */
  readonly counter: number;
  readonly timestamp: HybridTimestamp;
  readonly expiresAtMs?: number | undefined;
}

/**
 * At the causal levels, a dotted write whose context is the version seen; a blind write replaces nothing.
 * It inherits the dependencies of the versions it replaces [CR7]. Levels that order across keys add the
 * session's causal context.
 *
 * At the other levels, an LWW write without clock or dependencies. But an LWW write never replaces a
 * causal one, so a put that has seen causal writes becomes a causal write that covers them and inherits
 * their dependencies [CR6].
 */
export function registerWrite(input: RegisterWriteInput): RegisterWrite {
  const { expiresAtMs } = input;
  const write = lastingWrite(input);
  return expiresAtMs === undefined ? write : { ...write, expiresAtMs };
}

function lastingWrite(input: RegisterWriteInput): RegisterWrite {
  const { level, value, seen, key, writer, counter, timestamp } = input;
  const inherited = seen === undefined ? NO_DEPENDENCIES : dependenciesOf(seen);
  const { replaced = NO_DEPENDENCIES } = input;
  const known = joinDependencies(input.causalContext, replaced);
  const version = versionOf(seen);
  const context = joinClocks(version, input.seenClock ?? EMPTY_CLOCK);
  const knowsAll = context === version;
  if (isCausal(level)) {
    const dependencies = ordersAcrossKeys(level)
      ? joinDependencies(withoutCoveredKey(known, key, context), inherited)
      : joinDependencies(inherited, withoutCoveredKey(replaced, key, context));
    return { writer, timestamp, counter, context, dependencies, value };
  }
  if (namesCausalWriter(knowsAll ? writtenOf(seen) : context)) {
    const dependencies = knowsAll ? inherited : joinDependencies(withoutKey(known, key), inherited);
    return { writer, timestamp, counter, context, dependencies, value };
  }
  return { writer, timestamp, context: EMPTY_CLOCK, dependencies: NO_DEPENDENCIES, value };
}

/**
 * Drops the dependency on the written key if `context` covers it. Otherwise it stays: the write does not
 * replace that version, so a reader of the write must see both.
 */
function withoutCoveredKey(known: Dependencies, key: Key, context: VectorClock): Dependencies {
  const ofKey = known.get(key);
  const others = withoutKey(known, key);
  return ofKey === undefined || covers(context, ofKey) ? others : new Map(others).set(key, ofKey);
}

/** The version of the register part alone. Other kinds are already deleted and need no replacing. */
function writtenOf(seen: Capsule | undefined): VectorClock {
  const register = partOf(seen, 'register');
  return versionOf(register);
}

/**
 * The expiry writer does not count, so a key that has only had LWW writes keeps using them after an expiry.
 */
const namesCausalWriter = (clock: VectorClock): boolean =>
  [...clock.keys()].some((writer) => writer !== LWW_WRITER && writer !== EXPIRY_WRITER);

export const holdsCausalWrites = (capsule: Capsule): boolean =>
  capsule.kind === 'register' &&
  capsule.writes.some((write) => isCausalWrite(write) && !isExpiry(write));
