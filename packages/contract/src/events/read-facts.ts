/**
 * Lists the copies that a read decision chose from. Only traced reads and restarts pay for this.
 */
import {
  type CacheId,
  type CapsuleOrAbsent,
  clocksEqual,
  covers,
  cutConflictsOf,
  EMPTY_CLOCK,
  levelTraits,
  type ReadDecision,
  type ReadInput,
  type StorageId,
  versionOf,
} from '@stormglass/core';
import { toVersionVector, toVersionVectors } from '../values/version-vector.ts';
import type { ReadCandidate } from './read-candidate.ts';
import { becauseOf } from './read-sentences.ts';

/** `undefined`: the place has no copy. */
type Found = CapsuleOrAbsent | 'unreachable' | undefined;

/** The individual results of a read's fetches. The final `ReadInput` has only their join. */
export interface ReadFetches {
  /** The cache's live copy before the first fetch. */
  readonly localBefore?: CapsuleOrAbsent | undefined;
  readonly upstreamAnswers?: ReadonlyMap<CacheId, Found> | undefined;
  readonly storage?: StorageId | undefined;
}

interface Copy extends Pick<ReadCandidate, 'source' | 'from'> {
  readonly found: Found;
}

const CONFLICTS_SHOWN_MAX = 16;

function copiesOf(input: ReadInput, fetches: ReadFetches): readonly Copy[] {
  const { pinned, snapshot, local, storeAsked } = input;
  const copies: Copy[] = [];
  if (pinned !== undefined) copies.push({ source: 'pin', found: pinned });
  copies.push({ source: 'local', found: storeAsked ? fetches.localBefore : local });
  if (snapshot !== undefined) copies.push({ source: 'snapshot', found: snapshot });
  for (const [from, found] of fetches.upstreamAnswers ?? []) {
    copies.push({ source: 'upstream', from, found });
  }
  if (storeAsked) copies.push({ source: 'store', from: fetches.storage, found: local });
  return copies;
}

/** The copy that was served, or the copies whose join was served. */
function takenOf(copies: readonly Copy[], decision: ReadDecision): readonly Copy[] {
  if (decision.kind !== 'serve') return [];
  const served = versionOf(decision.read ?? decision.capsule);
  const parts: Copy[] = [];
  for (const copy of copies) {
    const { source, found } = copy;
    if (found === undefined || found === 'unreachable') continue;
    const version = versionOf(found);
    const isSource = decision.source === (source === 'snapshot' ? 'pin' : source);
    if (isSource && clocksEqual(version, served)) return [copy];
    const mayBeJoined = source === 'upstream' ? isSource : source !== 'snapshot';
    if (mayBeJoined && version.size > 0 && covers(served, version)) parts.push(copy);
  }
  return parts;
}

function refusalOf(
  found: CapsuleOrAbsent,
  input: ReadInput,
  { required = EMPTY_CLOCK }: ReadDecision,
): Pick<ReadCandidate, 'verdict' | 'dependsOn'> {
  const { level, reads } = input.session;
  const version = versionOf(found);
  const isExact = levelTraits[level].repeatsReads;
  const earlier = isExact ? reads.get(input.key)?.version : undefined;
  if (earlier !== undefined && !clocksEqual(version, earlier)) return { verdict: 'different' };
  if (earlier === undefined && levelTraits[level].readsFormCut) {
    const conflicts = new Map(cutConflictsOf(input, found).entries().take(CONFLICTS_SHOWN_MAX));
    if (conflicts.size > 0) return { verdict: 'too-new', dependsOn: toVersionVectors(conflicts) };
  }
  return { verdict: covers(version, required) ? 'unused' : 'too-old' };
}

/** Nearly every read: the live copy was served, and there was no other. */
export const isPlainHit = (input: ReadInput, decision: ReadDecision): boolean =>
  decision.kind === 'serve' &&
  decision.source === 'local' &&
  (decision.read ?? input.pinned ?? input.snapshot ?? input.upstream) === undefined;

/** The `held` of a `cache.read` event. */
export function candidatesOf(
  input: ReadInput,
  decision: ReadDecision,
  fetches: ReadFetches,
): ReadCandidate[] {
  if (decision.rule === 'session/own-write') return [{ source: 'own-write', verdict: 'served' }];
  const own = decision.kind === 'serve' ? input.session.writes.get(input.key) : undefined;
  const ownCopies: readonly Copy[] = own === undefined ? [] : [{ source: 'own-write', found: own }];
  const copies = copiesOf(input, fetches);
  const taken = [...ownCopies, ...takenOf(copies, decision)];
  return [...ownCopies, ...copies].map((copy): ReadCandidate => {
    const { source, from, found } = copy;
    if (found === undefined) return { source, from, verdict: 'none' };
    if (found === 'unreachable') return { source, from, verdict: 'no-answer' };
    if (taken.length === 1 && taken[0] === copy) return { source, from, verdict: 'served' };
    const version = toVersionVector(versionOf(found));
    if (taken.includes(copy)) return { source, from, verdict: 'joined', version };
    const { verdict, dependsOn } = refusalOf(found, input, decision);
    return { source, from, verdict, version, dependsOn };
  });
}

/** Why a read made its invocation start again. */
export function restartCauseOf(
  input: ReadInput,
  decision: ReadDecision,
  fetches: ReadFetches,
): string {
  const { key, self, session } = input;
  return becauseOf({
    key,
    worker: self,
    rule: decision.rule,
    version: toVersionVector(session.reads.get(key)?.version ?? EMPTY_CLOCK),
    required: decision.required && toVersionVector(decision.required),
    held: candidatesOf(input, decision, fetches),
  });
}
