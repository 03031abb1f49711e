/**
 * Defects in which version a read returns. Rows are those of docs/internals/protocol.md#published-defects.
 */
import {
  covers,
  decideRead,
  type ReadDecision,
  type ReadInput,
  requiredVersionOf,
  type Session,
  versionOf,
  type CapsuleOrAbsent,
  isMismatch,
  joinCapsules,
  type ReadRule,
  type ReadSource,
  type VectorClock,
} from '@stormglass/core';
import { type Defect, withDecisions } from './defect.ts';

const withoutRequirement = (session: Session, key: string): Session => {
  const readRequirements = new Map(session.readRequirements);
  readRequirements.delete(key);
  return { ...session, readRequirements };
};

/** Row 1: required ≥ local, where it has to be the other way round. */
function reversedValidity(input: ReadInput): ReadDecision {
  const need = requiredVersionOf(input.session, input.key);
  const { local } = input;
  const isValid = local !== undefined && covers(need, versionOf(local));
  return isCausalRead(input) && need.size > 0 && isValid
    ? serve(local, 'local', 'causal/local-covers')
    : decideRead(input);
}

/** Row 2: without a null test, a cache miss is served as an absent key. */
function noNullTest(input: ReadInput): ReadDecision {
  const need = requiredVersionOf(input.session, input.key);
  return isCausalRead(input) && need.size > 0 && input.local === undefined
    ? serve('absent', 'local', 'causal/local-covers')
    : decideRead(input);
}

/** Row 3: a key that was neither read nor depended on returns nothing. */
function noDefaultBranch(input: ReadInput): ReadDecision {
  const need = requiredVersionOf(input.session, input.key);
  return isCausalRead(input) && need.size === 0
    ? serve('absent', 'local', 'causal/first-local')
    : decideRead(input);
}

/** Row 4: for a key that was read before, requirements from dependencies are ignored. */
function earlyReturn(input: ReadInput): ReadDecision {
  const { session, key } = input;
  const isKnown = session.reads.has(key) && isCausalRead(input);
  return decideRead(isKnown ? { ...input, session: withoutRequirement(session, key) } : input);
}

/** Row 6: concurrent is good enough, and returned without merging. */
function concurrentIsFine(input: ReadInput): ReadDecision {
  const need = requiredVersionOf(input.session, input.key);
  const { local } = input;
  return isCausalRead(input) && local !== undefined && !isOlder(local, need)
    ? serve(local, 'local', 'causal/local-covers')
    : decideRead(input);
}

/** Row 8: a repeated read returns a newer local version. */
function monotonicOnly(input: ReadInput): ReadDecision {
  const { session, key, local } = input;
  const read = session.reads.get(key);
  const isNewer =
    read !== undefined && local !== undefined && covers(versionOf(local), read.version);
  return session.level === 'repeatable-read' && !session.writes.has(key) && isNewer
    ? serve(local, 'local', 'repeatable-read/local-same')
    : decideRead(input);
}

/** Row 9: only one upstream cache is asked, and its answer is not validated. */
function oneUpstream(input: ReadInput): ReadDecision {
  const { upstream, local } = input;
  const decision = decideRead(input);
  if (!isCausalRead(input)) return decision;
  if (decision.kind === 'fetch-upstream') {
    return { ...decision, holders: decision.holders.slice(0, 1) };
  }
  return upstream !== undefined && upstream !== 'unreachable'
    ? serve(joined(upstream, local), 'upstream', 'causal/fetch-upstream')
    : decision;
}

/** Row 10: what the invocation itself has written is not seen. */
function noOverlay(input: ReadInput): ReadDecision {
  return decideRead({ ...input, session: { ...input.session, writes: new Map() } });
}

/** Row 14: the pin is taken after the read, from the cache's version at that time, and is not validated. */
function latePin(input: ReadInput): ReadDecision {
  const { session, key, pinned, local, upstream } = input;
  if (session.level !== 'repeatable-read' || !session.reads.has(key) || session.writes.has(key)) {
    return decideRead(input);
  }
  if (pinned !== undefined) return serve(local ?? pinned, 'pin', 'repeatable-read/pinned');
  return upstream !== undefined && upstream !== 'unreachable'
    ? serve(upstream, 'upstream', 'repeatable-read/upstream')
    : decideRead(input);
}

export const readDefects: readonly Defect[] = [
  {
    name: 'reversed-validity',
    source: 'published defects, row 1',
    what: 'a local version counts when the required one covers it',
    level: 'causal',
    plant: withDecisions({ decideRead: reversedValidity }),
  },
  {
    name: 'no-null-test',
    source: 'published defects, row 2',
    what: 'a key that the cache does not hold is returned as absent',
    level: 'causal',
    plant: withDecisions({ decideRead: noNullTest }),
  },
  {
    name: 'no-default-branch',
    source: 'published defects, row 3',
    what: 'a key that was neither read nor depended on returns nothing',
    level: 'causal',
    plant: withDecisions({ decideRead: noDefaultBranch }),
  },
  {
    name: 'early-return',
    source: 'published defects, row 4',
    what: 'a key that was read is not compared with dependencies',
    level: 'causal',
    isRare: true,
    plant: withDecisions({ decideRead: earlyReturn }),
  },
  {
    name: 'concurrent-is-fine',
    source: 'published defects, row 6',
    what: 'a local version concurrent with the required one is returned unmerged',
    level: 'causal',
    plant: withDecisions({ decideRead: concurrentIsFine }),
  },
  {
    name: 'monotonic-only',
    source: 'published defects, row 8',
    what: 'a key that was read is returned in a newer local version',
    level: 'repeatable-read',
    plant: withDecisions({ decideRead: monotonicOnly }),
  },
  {
    name: 'one-upstream',
    source: 'published defects, row 9',
    what: 'one upstream cache is asked and its answer taken without a test',
    level: 'causal',
    isRare: true,
    plant: withDecisions({ decideRead: oneUpstream }),
  },
  {
    name: 'no-own-writes',
    source: 'published defects, row 10',
    what: 'an invocation does not see what it has written',
    level: 'repeatable-read',
    plant: withDecisions({ decideRead: noOverlay }),
  },
  {
    name: 'late-pin',
    source: 'published defects, row 14',
    what: 'a pin keeps what the cache holds later, and is trusted',
    level: 'repeatable-read',
    plant: withDecisions({
      decideRead: latePin,
      pinnedVersion: (pinned, live) => (pinned === undefined ? undefined : (live ?? pinned)),
    }),
  },
];

/** Whether the version is strictly dominated by `need`. */
const isOlder = (held: CapsuleOrAbsent, need: VectorClock): boolean =>
  covers(need, versionOf(held)) && !covers(versionOf(held), need);

const serve = (capsule: CapsuleOrAbsent, source: ReadSource, rule: ReadRule): ReadDecision => ({
  kind: 'serve',
  capsule,
  source,
  rule,
});

/** Reads of attempts at the causal levels, where the session has not written the key itself. */
const isCausalRead = ({ session, key }: ReadInput): boolean =>
  (session.level === 'causal' || session.level === 'causal-cut') && !session.writes.has(key);

function joined(a: CapsuleOrAbsent, b: CapsuleOrAbsent | undefined): CapsuleOrAbsent {
  if (a === 'absent' || b === undefined || b === 'absent') return a === 'absent' ? (b ?? a) : a;
  const join = joinCapsules(a, b);
  return isMismatch(join) ? a : join;
}
