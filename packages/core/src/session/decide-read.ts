/**
 * Decides which version of a key a read may return.
 *
 * The functions of one DAG run on different workers, and each worker's cache can lag behind storage.
 * If every function simply read its local cache, this could happen:
 *
 *   1. A client writes post v2, then a reply that depends on it. Cache B still holds post v1.
 *   2. Function f, on worker A, reads the reply.
 *   3. Function g, downstream on worker B, reads post v1. The run sees a reply to text it cannot see.
 *
 * To prevent this, the session travels with the run and records the versions it has read and their
 * dependencies. In step 3, B sees that v1 is too old and fetches v2 from A, which has pinned it.
 *
 * Invariant: at `causal`, the version served covers every version of the key that the session has read
 * or depends on. At `repeatable-read`, it equals the version first read. If no cache or storage node
 * can supply such a version, the attempt restarts. We never serve a version that is too old.
 *
 * This implements Algorithms 1 and 2 of Sreekanti et al., "Cloudburst: Stateful Functions-as-a-Service"
 * (VLDB 2020, arXiv:2001.04592). Line numbers follow the listings as reprinted in a public talk, and have
 * not been checked against the paper's own text:
 *
 *   Algorithm 1, line 2             was the key read before?       decideRepeatableRead
 *                lines 3-7          same version, or go upstream   laterRepeatableRead
 *                lines 8-9          first read                     firstRepeatableRead
 *   Algorithm 2, lines 2, 9         which version is required?     decideCausal
 *                lines 3-6, 10-12   serve the local copy           causalFromHere
 *                lines 7-8, 13-14   fetch_from_upstream            causalFromElsewhere
 *
 * We differ from the listings in these ways (docs/internals/protocol.md#published-defects):
 *
 * - Algorithm 2, line 4, accepts a cached version that is at most the required one, which would serve
 *   v1 above. We require the cached version to cover the required one.
 * - Lines 2-8 return before line 9 checks dependencies, so a run that read v1 before the reply could
 *   read v1 again. We check once, against the join of both requirements.
 * - Algorithm 2 has no case for a cache miss, or for a key that is new to the session. We handle both.
 * - Both listings assume one upstream cache that answers. After a fan-in there are several, and any may
 *   have crashed. We ask every holder, then storage, and then restart the attempt.
 * - Both ignore the run's own writes and absent keys. We apply own writes, and treat absence as a
 *   version, so that a key cannot appear halfway through a repeatable read.
 * - Algorithm 2 only checks later reads against earlier ones. `decideCausalCut` checks both directions.
 *
 * docs/internals/protocol.md#read-rules lists the rules of every level.
 *
 * `decideRead` is pure: the cache performs each fetch and calls it again, until it returns `serve`, `fail`
 * or `restart`. decide-read.test.ts checks the invariant, and read-scenarios.test.ts replays the timeline
 * above (T17). The simulator's read-defects.ts plants the listings' defects to prove we would catch them.
 */
import { assert } from '../base/assert.ts';
import { type ConsistencyLevel, ordersAcrossKeys } from '../base/consistency-level.ts';
import type { CacheId, Key } from '../base/ids.ts';
import { type Dependencies, NO_DEPENDENCIES } from '../clock/dependencies.ts';
import {
  clocksEqual,
  covers,
  EMPTY_CLOCK,
  joinClocks,
  type VectorClock,
} from '../clock/vector-clock.ts';
import { dependenciesOf, versionOf } from '../lattice/capsule-view.ts';
import type { Capsule, CapsuleOrAbsent } from '../lattice/capsule.ts';
import { withoutGaps } from '../lattice/delta.ts';
import { isMismatch, joinCapsules, joinCopies, mismatchFailure } from '../lattice/join-capsules.ts';
import type { ReadDecision, ReadInput, ReadRule, ReadSource } from './read-decision.ts';
import { requiredVersionOf } from './session-steps.ts';
import type { Session, SessionRead } from './session.ts';

/** The state of a key at one place; `undefined` if that place has no copy. */
type Copy = CapsuleOrAbsent | undefined;

/**
 * The session's own put or delete is served immediately, unless the session knows of a version that this
 * write did not replace. In that case, and after a merge, the key is read by the rules of the level
 * and the session's write is joined into the result.
 */
export function decideRead(input: ReadInput): ReadDecision {
  const { key, session } = input;
  const own = session.writes.get(key);
  if (own === undefined) return deciders[session.level](input);
  if (own.kind === 'register' && coversKnown(session, key, own)) return serveOwn(own);

  const decision = deciders[session.level](input);
  if (decision.kind !== 'serve') return decision;
  const joined = decision.capsule === 'absent' ? own : joinCapsules(decision.capsule, own);
  // The own write alone would be a value that the key never had. The other kind may have been deleted since
  // this cache received it, so storage is asked before the read fails.
  if (isMismatch(joined)) {
    const { rule, found, capsule } = decision;
    if (!input.storeAsked) return { kind: 'fetch-store', rule, found };
    const failure = mismatchFailure(key, joined.mismatch);
    return { kind: 'fail', rule, failure, version: versionOf(capsule) };
  }
  return { ...decision, capsule: withoutGaps(joined, decision.capsule), read: decision.capsule };
}

const deciders: Readonly<Record<ConsistencyLevel, (input: ReadInput) => ReadDecision>> = {
  lww: (input) => decideLocally(input, 'lww/local', 'lww/store'),
  'repeatable-read': decideRepeatableRead,
  'single-key-causal': (input) =>
    decideLocally(input, 'single-key-causal/local', 'single-key-causal/store'),
  'multi-key-causal': (input) =>
    decideLocally(input, 'multi-key-causal/cut', 'multi-key-causal/admit'),
  causal: decideCausal,
  'causal-cut': decideCausalCut,
  serializable: decideCausalCut,
};

const serveOwn = (own: Capsule): ReadDecision => ({
  kind: 'serve',
  source: 'own-write',
  capsule: own,
  rule: 'session/own-write',
  found: versionOf(own),
});

/** Whether the session's write replaced every version of the key that the level obliges it to see. */
function coversKnown(session: Session, key: Key, own: Capsule): boolean {
  if (!ordersAcrossKeys(session.level)) return true;
  const known = joinClocks(
    requiredVersionOf(session, key),
    session.causalContext.get(key) ?? EMPTY_CLOCK,
  );
  return covers(versionOf(own), known);
}

/**
 * For levels at which earlier reads do not constrain later reads, so only a session token can require a
 * version. At `multi-key-causal`, `local` comes from the cache's causal cut.
 */
function decideLocally(input: ReadInput, localRule: ReadRule, storeRule: ReadRule): ReadDecision {
  const { key, session, local, storeAsked } = input;
  const required = session.readRequirements.get(key)?.clock;
  let decision: ReadDecision;
  if (coversRequired(local, required ?? EMPTY_CLOCK))
    decision = serveLocal(input, local, localRule, storeRule);
  else if (local === undefined || !storeAsked) decision = { kind: 'fetch-store', rule: storeRule };
  else decision = { kind: 'restart', rule: 'causal/unmet' };
  return withClocks(decision, input, required);
}

/** Every read of a key in one attempt returns the version first read. Absence counts as a version. */
function decideRepeatableRead(input: ReadInput): ReadDecision {
  const read = input.session.reads.get(input.key);
  const decision =
    read === undefined ? firstRepeatableRead(input) : laterRepeatableRead(input, read);
  return withClocks(decision, input, read?.version);
}

/** A first read has a required version only if an earlier attempt's commit was refused. */
function firstRepeatableRead(input: ReadInput): ReadDecision {
  const { key, session, local, pinned, storeAsked } = input;
  if (pinned !== undefined) return serve(pinned, 'pin', 'repeatable-read/pinned');
  if (local === undefined) return { kind: 'fetch-store', rule: 'repeatable-read/first-store' };
  if (!coversRequired(local, session.readRequirements.get(key)?.clock ?? EMPTY_CLOCK)) {
    return storeAsked
      ? { kind: 'restart', rule: 'causal/unmet' }
      : { kind: 'fetch-store', rule: 'repeatable-read/first-store' };
  }
  return serveLocal(input, local, 'repeatable-read/first-local', 'repeatable-read/first-store');
}

function laterRepeatableRead(input: ReadInput, { version, holders }: SessionRead): ReadDecision {
  const { local, pinned } = input;
  if (hasVersion(pinned, version)) return serve(pinned, 'pin', 'repeatable-read/pinned');
  if (hasVersion(local, version)) {
    return serveLocal(input, local, 'repeatable-read/local-same', 'repeatable-read/store-same');
  }
  const fetched = upstreamCopyOf(input);
  if (hasVersion(fetched, version)) return serve(fetched, 'upstream', 'repeatable-read/upstream');
  const fetch = fetchUpstream(input, holders, 'repeatable-read/upstream');
  if (fetch !== undefined) return fetch;
  if (storageMayHave(input, version))
    return { kind: 'fetch-store', rule: 'repeatable-read/store-same' };
  return { kind: 'restart', rule: 'repeatable-read/lost' };
}

/**
 * The version served covers both the session's earlier reads of the key and the dependencies of its
 * other reads. One test against their join accepts a newer local copy (T18) and overlooks no newer
 * requirement (T20).
 */
function decideCausal(input: ReadInput): ReadDecision {
  const required = requiredVersionOf(input.session, input.key);
  const decision = causalFromHere(input, required) ?? causalFromElsewhere(input, required);
  assert(
    decision.kind !== 'serve' || coversRequired(decision.capsule, required),
    'a causal read serves a version that covers the required one',
  );
  return withClocks(decision, input, required.size > 0 ? required : undefined);
}

function causalFromHere(input: ReadInput, required: VectorClock): ReadDecision | undefined {
  const { local, pinned } = input;
  if (coversRequired(local, required)) {
    const rule = required.size === 0 ? 'causal/first-local' : 'causal/local-covers';
    return serveLocal(input, local, rule, 'causal/admit');
  }
  const capsule = [pinned, joinedWith(pinned, local)].find((copy) =>
    coversRequired(copy, required),
  );
  return capsule && serve(capsule, 'pin', 'causal/pinned');
}

/** Tries upstream caches, then storage, then restarts the attempt. */
function causalFromElsewhere(input: ReadInput, required: VectorClock): ReadDecision {
  const rule = 'causal/fetch-upstream';
  const fetch = fetchUpstream(input, holdersOf(input, required), rule);
  if (fetch !== undefined) return fetch;
  const joined = joinedUpstreamOf(input);
  if (coversRequired(joined, required)) return serve(joined, 'upstream', rule);
  if (!input.storeAsked || input.local === undefined)
    return { kind: 'fetch-store', rule: 'causal/admit' };
  return { kind: 'restart', rule: 'causal/unmet' };
}

/**
 * An attempt reads one version of each key, and these versions form a causal cut (S4b). Beyond the rule
 * of `causal`, a version is refused if it depends on a newer version of a key already read. An older one
 * that fits is served instead, or the attempt restarts with the missing versions as its minimum.
 */
function decideCausalCut(input: ReadInput): ReadDecision {
  const required = requiredVersionOf(input.session, input.key);
  const read = input.session.reads.get(input.key);
  const decision =
    read === undefined ? firstCutRead(input, required) : laterCutRead(input, read, required);
  return withClocks(decision, input, required.size > 0 ? required : undefined);
}

function firstCutRead(input: ReadInput, required: VectorClock): ReadDecision {
  const { pinned, local } = input;
  if (fitsCut(input, pinned, required)) return serve(pinned, 'pin', 'causal-cut/pinned');
  if (fitsCut(input, local, required)) {
    const rule = required.size === 0 ? 'causal-cut/first-local' : 'causal-cut/local-covers';
    return serveLocal(input, local, rule, 'causal-cut/admit');
  }
  return olderCutVersion(input, required) ?? cutFromElsewhere(input, required);
}

/** If the live copy is too new: a version that fits, from the attempt's snapshot here or upstream. */
function olderCutVersion(input: ReadInput, required: VectorClock): ReadDecision | undefined {
  const { snapshot, older = [], local } = input;
  if (cutConflictsOf(input, local ?? 'absent').size === 0) return undefined;
  const capsule = [snapshot, ...older].find((copy) => fitsCut(input, copy, required));
  return capsule && serve(capsule, capsule === snapshot ? 'pin' : 'upstream', 'causal-cut/older');
}

/** Tries upstream caches, then storage, then restarts the attempt. */
function cutFromElsewhere(input: ReadInput, required: VectorClock): ReadDecision {
  const { session, local, older = [], storeAsked } = input;
  const rule = 'causal-cut/fetch-upstream';
  const conflicts = cutConflictsOf(input, local ?? 'absent');
  const isTooNew = conflicts.size > 0;
  // Any cache of the attempt may have an older version in its snapshot.
  const fetch = fetchUpstream(
    input,
    isTooNew ? session.participants : holdersOf(input, required),
    rule,
  );
  if (fetch !== undefined) return fetch;

  const fetched = upstreamCopyOf(input);
  const capsule =
    fetched &&
    [joinedUpstreamOf(input), fetched, ...older].find((copy) => fitsCut(input, copy, required));
  if (capsule !== undefined) return serve(capsule, 'upstream', rule);
  if (local === undefined || (!storeAsked && !coversRequired(local, required))) {
    return { kind: 'fetch-store', rule: 'causal-cut/admit' };
  }
  if (isTooNew) return { kind: 'restart', rule: 'causal-cut/too-new', minimumVersions: conflicts };
  return { kind: 'restart', rule: 'causal-cut/unmet' };
}

/** Serves exactly the version read before: two versions of one key would not be a cut. */
function laterCutRead(
  input: ReadInput,
  { version, holders }: SessionRead,
  required: VectorClock,
): ReadDecision {
  const { key, pinned, local, snapshot, older = [] } = input;
  if (!covers(version, required)) {
    return {
      kind: 'restart',
      rule: 'causal-cut/too-new',
      minimumVersions: new Map([[key, required]]),
    };
  }
  const rule = 'causal-cut/same';
  if (hasVersion(pinned, version)) return serve(pinned, 'pin', rule);
  if (hasVersion(snapshot, version)) return serve(snapshot, 'pin', rule);
  if (hasVersion(local, version)) return serveLocal(input, local, rule, rule);
  const fetched = [upstreamCopyOf(input), ...older].find((copy) => hasVersion(copy, version));
  if (fetched !== undefined) return serve(fetched, 'upstream', rule);
  const fetch = fetchUpstream(input, holders, rule);
  if (fetch !== undefined) return fetch;
  if (storageMayHave(input, version)) return { kind: 'fetch-store', rule };
  return { kind: 'restart', rule: 'causal-cut/lost' };
}

const fitsCut = (input: ReadInput, copy: Copy, required: VectorClock): copy is CapsuleOrAbsent =>
  coversRequired(copy, required) && cutConflictsOf(input, copy).size === 0;

/** The dependencies of `copy` on other keys that the session has read in a version that is too old. */
export function cutConflictsOf(
  { session, key, isRecorded }: ReadInput,
  copy: CapsuleOrAbsent,
): Dependencies {
  // Recorded dependencies cannot conflict: they were checked against earlier reads, and constrained later
  // reads.
  if (copy === 'absent' || isRecorded?.(copy) === true) return NO_DEPENDENCIES;
  const conflicts = new Map<Key, VectorClock>();
  for (const [other, required] of dependenciesOf(copy)) {
    const read = other === key ? undefined : session.reads.get(other)?.version;
    if (read !== undefined && !covers(read, required)) conflicts.set(other, required);
  }
  return conflicts;
}

// Steps that the levels share.

const serve = (capsule: CapsuleOrAbsent, source: ReadSource, rule: ReadRule): ReadDecision => ({
  kind: 'serve',
  source,
  capsule,
  rule,
});

/** Serves the live copy, which counts as coming from storage if this read fetched it. */
const serveLocal = (
  { storeAsked }: ReadInput,
  local: CapsuleOrAbsent,
  localRule: ReadRule,
  storeRule: ReadRule,
): ReadDecision =>
  storeAsked ? serve(local, 'store', storeRule) : serve(local, 'local', localRule);

/** `undefined` if this read has already fetched upstream, or if `caches` names no other cache. */
function fetchUpstream(
  { upstream, self }: ReadInput,
  caches: readonly CacheId[],
  rule: ReadRule,
): ReadDecision | undefined {
  const holders = caches.filter((cache) => cache !== self);
  return upstream === undefined && holders.length > 0
    ? { kind: 'fetch-upstream', holders, rule }
    : undefined;
}

/** The caches that have pinned a part of the required version for this attempt, sorted. */
function holdersOf({ key, session }: ReadInput, required: VectorClock): readonly CacheId[] {
  if (required.size === 0) return [];
  const holders = new Set([
    ...(session.reads.get(key)?.holders ?? []),
    ...(session.readRequirements.get(key)?.holders ?? []),
  ]);
  return [...holders].toSorted();
}

const upstreamCopyOf = ({ upstream }: ReadInput): Copy =>
  upstream === 'unreachable' ? undefined : upstream;

/** The upstream copy joined with the pinned and the live one; `undefined` without an upstream copy. */
function joinedUpstreamOf(input: ReadInput): Copy {
  const fetched = upstreamCopyOf(input);
  return fetched && joinedWith(joinedWith(fetched, input.pinned), input.local);
}

const joinedWith = (preferred: Copy, other: Copy): Copy =>
  other === undefined ? preferred : joinCopies(preferred, other, joinOrKeepFirst);

function joinOrKeepFirst(a: Capsule, b: Capsule): Capsule {
  const joined = joinCapsules(a, b);
  return isMismatch(joined) ? a : joined;
}

const coversRequired = (copy: Copy, required: VectorClock): copy is CapsuleOrAbsent =>
  copy !== undefined && (required.size === 0 || covers(versionOf(copy), required));

const hasVersion = (copy: Copy, version: VectorClock): copy is CapsuleOrAbsent =>
  copy !== undefined && clocksEqual(versionOf(copy), version);

/** Storage is never behind a cache, so a fetch can only bring `version` to a cache that is behind it. */
const storageMayHave = ({ storeAsked, local }: ReadInput, version: VectorClock): boolean =>
  !storeAsked && covers(version, versionOf(local));

/** Adds `required` and `found` to a new decision in place: a copy would cost more than deciding did. */
function withClocks(
  decision: ReadDecision,
  { local }: ReadInput,
  required: VectorClock | undefined,
): ReadDecision {
  const clocks: { required?: VectorClock | undefined; found?: VectorClock | undefined } = decision;
  if (required !== undefined) clocks.required = required;
  if (local !== undefined) clocks.found = versionOf(local);
  return decision;
}
