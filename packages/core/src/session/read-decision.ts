/**
 * The input and output of `decideRead`, and the names of its rules (docs/internals/protocol.md#read-rules).
 */
import type { Failure } from '../base/failure.ts';
import type { CacheId, Key } from '../base/ids.ts';
import type { Dependencies } from '../clock/dependencies.ts';
import type { VectorClock } from '../clock/vector-clock.ts';
import type { Capsule, CapsuleOrAbsent } from '../lattice/capsule.ts';
import type { Session } from './session.ts';

/** Named as in docs and studio: `<level or family>/<what happened>`. */
export const readRules = [
  'session/own-write',
  'lww/local',
  'lww/store',
  'repeatable-read/first-local',
  'repeatable-read/first-store',
  'repeatable-read/pinned',
  'repeatable-read/local-same',
  'repeatable-read/upstream',
  'repeatable-read/store-same',
  'repeatable-read/lost',
  'single-key-causal/local',
  'single-key-causal/store',
  'multi-key-causal/cut',
  'multi-key-causal/admit',
  'causal/first-local',
  'causal/local-covers',
  'causal/pinned',
  'causal/fetch-upstream',
  'causal/admit',
  'causal/unmet',
  'causal-cut/first-local',
  'causal-cut/local-covers',
  'causal-cut/pinned',
  'causal-cut/same',
  'causal-cut/older',
  'causal-cut/fetch-upstream',
  'causal-cut/admit',
  'causal-cut/too-new',
  'causal-cut/lost',
  'causal-cut/unmet',
] as const;
export type ReadRule = (typeof readRules)[number];

export const readSources = ['own-write', 'pin', 'local', 'upstream', 'store'] as const;
export type ReadSource = (typeof readSources)[number];

/**
 * Everything that the decision may look at. In the fields that hold copies, `undefined` means that there
 * is no copy, while `'absent'` or a tombstone means that the key is known to have no value.
 */
export interface ReadInput {
  readonly key: Key;
  readonly session: Session;
  readonly self: CacheId;
  /** The live copy, which this cache would serve to a new session. */
  readonly local: CapsuleOrAbsent | undefined;
  /** The version pinned here for this attempt. */
  readonly pinned: CapsuleOrAbsent | undefined;
  /** The join of the upstream holders' replies; `undefined` until this read has fetched them. */
  readonly upstream: CapsuleOrAbsent | 'unreachable' | undefined;
  /**
   * The version that this cache had at the attempt's first read here, if it has been replaced since. Used
   * when the live copy is too new for the session's reads.
   */
  readonly snapshot?: CapsuleOrAbsent | undefined;
  /** The individual replies of upstream holders: the pinned version, or else the snapshot's. */
  readonly older?: readonly CapsuleOrAbsent[] | undefined;
  /** Whether storage was asked in this read; its answer is then in `local`. */
  readonly storeAsked: boolean;
  /** An optimisation: true if an earlier read already added all of this version's dependencies. */
  readonly isRecorded?: ((capsule: Capsule) => boolean) | undefined;
}

interface Reasoned {
  readonly rule: ReadRule;
  /** The clock that the answer has to match (repeatable read) or cover (causal), where there is one. */
  readonly required?: VectorClock | undefined;
  /** The version of the live copy, if there was one. */
  readonly found?: VectorClock | undefined;
}

export type ReadDecision =
  | (Reasoned & {
      readonly kind: 'serve';
      readonly source: ReadSource;
      readonly capsule: CapsuleOrAbsent;
      /**
       * If `capsule` includes the session's own writes: the version read without them. Uncommitted writes
       * are private, so this version is the one to record and pin.
       */
      readonly read?: CapsuleOrAbsent | undefined;
    })
  | (Reasoned & { readonly kind: 'fetch-upstream'; readonly holders: readonly CacheId[] })
  | (Reasoned & { readonly kind: 'fetch-store' })
  | (Reasoned & {
      readonly kind: 'fail';
      readonly failure: Failure;
      /** The version of the key that has caused the failure. */
      readonly version: VectorClock;
    })
  | (Reasoned & {
      readonly kind: 'restart';
      /** The versions that the next attempt's reads must cover, if this attempt's were too old. */
      readonly minimumVersions?: Dependencies | undefined;
    });
