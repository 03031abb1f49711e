/**
 * Session causality with a check in both directions (protocols.md decision 3, correctness.md 6.7
 * and S4b): the versions that one attempt reads are one version of each key, and together a causal
 * cut. Forward as `causal`; backward, a version that depends on a newer version of a key that was
 * read is not served: an older one that fits is, from this cache or one upstream, or the attempt
 * starts again with the missing version as a floor.
 */
import type { Dependencies } from '../causality/dependencies.ts';
import { clocksEqual, covers, type VectorClock } from '../clock/vector-clock.ts';
import type { CacheId } from '../ids.ts';
import { dependenciesOf, versionOf } from '../lattice/capsule-view.ts';
import type { CapsuleOrAbsent } from '../lattice/capsule.ts';
import { missingFromReads } from './cut-of-reads.ts';
import { isEnough, joinHeld, withClocks } from './decide-causal.ts';
import { mayBeBehind } from './decide-repeatable-read.ts';
import type { ReadDecision, ReadInput } from './read-decision.ts';
import { requiredVersionOf } from './session-steps.ts';
import type { SessionRead } from './session.ts';

type Held = CapsuleOrAbsent;

export function decideCausalCut(question: ReadInput): ReadDecision {
  const need = requiredVersionOf(question.session, question.key);
  const read = question.session.reads.get(question.key);
  const decision =
    read === undefined ? decideFirst(question, need) : decideAgain(question, read, need);
  return withClocks(decision, question, need);
}

/** What was read of a key stays: two versions of one key are no cut. */
function decideAgain(question: ReadInput, read: SessionRead, need: VectorClock): ReadDecision {
  const { key, self, pinned, local, snapshot, upstream, older = [], storeAsked } = question;
  const isVersion = (held: Held | undefined): held is Held =>
    held !== undefined && clocksEqual(versionOf(held), read.version);
  const serve = { kind: 'serve', rule: 'causal-cut/same' } as const;
  if (!covers(read.version, need)) {
    const minimumVersions = new Map([[key, need]]);
    return { kind: 'restart', rule: 'causal-cut/too-new', minimumVersions };
  }
  const kept = [pinned, snapshot].find(isVersion);
  if (kept !== undefined) {
    return { ...serve, source: 'pin', capsule: kept };
  }
  if (isVersion(local)) {
    const source = storeAsked ? 'store' : 'local';
    return { ...serve, source, capsule: local };
  }
  const fetched = upstream === 'unreachable' ? undefined : upstream;
  const sent = [fetched, ...older].find(isVersion);
  const holders = read.holders.filter((holder) => holder !== self);
  if (sent !== undefined) {
    return { ...serve, source: 'upstream', capsule: sent };
  }
  if (upstream === undefined && holders.length > 0) {
    return { kind: 'fetch-upstream', holders, rule: 'causal-cut/same' };
  }
  if (!storeAsked && mayBeBehind(local, read.version)) {
    return { kind: 'fetch-store', rule: 'causal-cut/same' };
  }
  return { kind: 'restart', rule: 'causal-cut/lost' };
}

function decideFirst(question: ReadInput, need: VectorClock): ReadDecision {
  const { pinned, local } = question;
  const fits = (held: Held | undefined): held is Held =>
    isEnough(held, need) && cutConflictsOf(question, held).size === 0;
  if (fits(pinned)) return serveLocally(question, 'pinned', pinned, need);
  if (fits(local)) return serveLocally(question, 'local', local, need);
  const older = olderThatFits(question, fits);
  if (older !== undefined) return older;
  return fromElsewhere(question, need, fits);
}

/** What a version depends on that is newer than what the session has read. */
export function cutConflictsOf({ session, key, isRecorded }: ReadInput, held: Held): Dependencies {
  // Earlier reads were held against a set when it was recorded, and later ones have been bound by it.
  if (held === 'absent' || isRecorded?.(held) === true) return new Map();
  return missingFromReads(session.reads, key, dependenciesOf(held));
}

function serveLocally(
  { storeAsked }: ReadInput,
  place: 'pinned' | 'local',
  capsule: Held,
  need: VectorClock,
): ReadDecision {
  const served = { kind: 'serve', capsule } as const;
  if (place === 'pinned') {
    return { ...served, source: 'pin', rule: 'causal-cut/pinned' };
  }
  if (storeAsked) {
    return { ...served, source: 'store', rule: 'causal-cut/admit' };
  }
  const rule = need.size === 0 ? 'causal-cut/first-local' : 'causal-cut/local-covers';
  return { ...served, source: 'local', rule };
}

/** The snapshots that this cache and upstream ones keep for the attempt. */
function olderThatFits(
  question: ReadInput,
  fits: (held: Held | undefined) => held is Held,
): ReadDecision | undefined {
  const { snapshot, older = [], local } = question;
  if (local === undefined || cutConflictsOf(question, local).size === 0) return undefined;
  const capsule = [snapshot, ...older].find(fits);
  if (capsule === undefined) return undefined;
  const isHere = capsule === snapshot;
  const source = isHere ? 'pin' : 'upstream';
  return { kind: 'serve', source, capsule, rule: 'causal-cut/older' };
}

/** Upstream caches, then storage, then a new attempt. */
function fromElsewhere(
  question: ReadInput,
  need: VectorClock,
  fits: (held: Held | undefined) => held is Held,
): ReadDecision {
  const { local, pinned, upstream, older = [], storeAsked } = question;
  const conflicts = local === undefined ? undefined : cutConflictsOf(question, local);
  const isTooNew = conflicts !== undefined && conflicts.size > 0;
  const holders = isTooNew ? othersTouched(question) : holdersOf(question);
  const isWorthAsking = isTooNew || need.size > 0;
  if (isWorthAsking && upstream === undefined && holders.length > 0) {
    return { kind: 'fetch-upstream', holders, rule: 'causal-cut/fetch-upstream' };
  }
  const answer = upstream === 'unreachable' ? undefined : upstream;
  const merged = answer === undefined ? undefined : joinHeld(joinHeld(answer, pinned), local);
  const sent = answer === undefined ? undefined : [merged, answer, ...older].find(fits);
  if (sent !== undefined) {
    const rule = 'causal-cut/fetch-upstream';
    return { kind: 'serve', source: 'upstream', capsule: sent, rule };
  }
  if (local === undefined || (!storeAsked && !isEnough(local, need))) {
    return { kind: 'fetch-store', rule: 'causal-cut/admit' };
  }
  if (isTooNew) {
    return { kind: 'restart', rule: 'causal-cut/too-new', minimumVersions: conflicts };
  }
  return { kind: 'restart', rule: 'causal-cut/unmet' };
}

const othersTouched = ({ session, self }: ReadInput): readonly CacheId[] =>
  session.participants.filter((cache) => cache !== self);

const holdersOf = ({ key, session, self }: ReadInput): readonly CacheId[] =>
  (session.readRequirements.get(key)?.holders ?? []).filter((holder) => holder !== self);
