/**
 * Distributed session repeatable read, corrected (protocols.md 2.5): every read of a key in one
 * attempt returns the version first read, wherever it happens; being absent is a version.
 */
import { clocksEqual, covers, type VectorClock } from '../clock/vector-clock.ts';
import { versionOf } from '../lattice/capsule-view.ts';
import type { CapsuleOrAbsent } from '../lattice/capsule.ts';
import type { ReadDecision, ReadInput } from './read-decision.ts';
import type { SessionRead } from './session.ts';
import { foundIn } from './version-held.ts';

export function decideRepeatableRead(question: ReadInput): ReadDecision {
  const read = question.session.reads.get(question.key);
  return read === undefined ? decideFirst(question) : decideAgain(question, read);
}

function decideFirst(question: ReadInput): ReadDecision {
  const { local, pinned, storeAsked } = question;
  if (pinned !== undefined) {
    return {
      kind: 'serve',
      source: 'pin',
      capsule: pinned,
      rule: 'repeatable-read/pinned',
      ...foundIn(local),
    };
  }
  if (local === undefined) {
    return { kind: 'fetch-store', rule: 'repeatable-read/first-store' };
  }
  return {
    kind: 'serve',
    source: storeAsked ? 'store' : 'local',
    capsule: local,
    rule: storeAsked ? 'repeatable-read/first-store' : 'repeatable-read/first-local',
    ...foundIn(local),
  };
}

function decideAgain(question: ReadInput, read: SessionRead): ReadDecision {
  const { local, pinned, upstream, storeAsked } = question;
  const required = read.version;
  const asked = { required, ...foundIn(local) };
  if (isVersion(pinned, required)) {
    return {
      kind: 'serve',
      source: 'pin',
      capsule: pinned,
      rule: 'repeatable-read/pinned',
      ...asked,
    };
  }
  if (isVersion(local, required)) {
    return {
      kind: 'serve',
      source: storeAsked ? 'store' : 'local',
      capsule: local,
      rule: storeAsked ? 'repeatable-read/store-same' : 'repeatable-read/local-same',
      ...asked,
    };
  }
  if (upstream !== 'unreachable' && isVersion(upstream, required)) {
    return {
      kind: 'serve',
      source: 'upstream',
      capsule: upstream,
      rule: 'repeatable-read/upstream',
      ...asked,
    };
  }
  const holders = othersThan(question, read);
  if (upstream === undefined && holders.length > 0) {
    return { kind: 'fetch-upstream', holders, rule: 'repeatable-read/upstream', ...asked };
  }
  if (!storeAsked && mayBeBehind(local, required)) {
    return { kind: 'fetch-store', rule: 'repeatable-read/store-same', ...asked };
  }
  return { kind: 'restart', rule: 'repeatable-read/lost', ...asked };
}

const isVersion = (
  held: CapsuleOrAbsent | undefined,
  version: VectorClock,
): held is CapsuleOrAbsent => held !== undefined && clocksEqual(versionOf(held), version);

const othersThan = ({ self }: ReadInput, read: SessionRead) =>
  read.holders.filter((holder) => holder !== self);

/**
 * Whether storage may have `version` although this cache has another one: storage is never behind a
 * cache, so only a cache that is behind can learn.
 */
export const mayBeBehind = (local: CapsuleOrAbsent | undefined, version: VectorClock): boolean =>
  local === undefined || covers(version, versionOf(local));
