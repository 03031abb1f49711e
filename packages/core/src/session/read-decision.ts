/**
 * The one place that decides a read, and names the rule (protocols.md decision 8). Pure: the cache
 * gathers what it holds, asks, does what it is told, and emits the decision as the `cache.read`
 * event.
 */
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
 * Everything the decision may look at. A cache asks again after each fetch, with what the fetch brought;
 * `undefined` means "not here", a capsule of a tombstone or the `ABSENT` marker means "known to be absent".
 */
export interface ReadInput {
  readonly key: Key;
  readonly session: Session;
  readonly self: CacheId;
  /**
   * What this cache would serve to a newcomer: its live copy, or `'absent'` when storage said there
   * is none.
   */
  readonly local: CapsuleOrAbsent | undefined;
  /** What is pinned here for this attempt. */
  readonly pinned: CapsuleOrAbsent | undefined;
  /** The join of what upstream holders answered in this read, once asked. */
  readonly upstream: CapsuleOrAbsent | 'unreachable' | undefined;
  /**
   * What this cache had when the attempt first read here, where that has been replaced since.
   * Looked at where what is live is too new for what was read.
   */
  readonly snapshot?: CapsuleOrAbsent | undefined;
  /** The answers of upstream holders one by one: their pins, or else what their snapshots have. */
  readonly older?: readonly CapsuleOrAbsent[] | undefined;
  /** Whether storage was asked in this read; its answer is then in `local`. */
  readonly storeAsked: boolean;
  /** True where an earlier read has added all that this version depends on to the session. Saves time. */
  readonly isRecorded?: ((capsule: Capsule) => boolean) | undefined;
}

interface Reasoned {
  readonly rule: ReadRule;
  /** The clock that the answer has to match (repeatable read) or cover (causal), where there is one. */
  readonly required?: VectorClock | undefined;
  /** The version that this cache held when asked, where it held one. */
  readonly found?: VectorClock | undefined;
}

export type ReadDecision =
  | (Reasoned & {
      readonly kind: 'serve';
      readonly source: ReadSource;
      readonly capsule: CapsuleOrAbsent;
      /**
       * What was read of the key, where the session's own writes are joined to it in `capsule`:
       * nobody else has those, so this is what is recorded and pinned.
       */
      readonly read?: CapsuleOrAbsent | undefined;
    })
  | (Reasoned & { readonly kind: 'fetch-upstream'; readonly holders: readonly CacheId[] })
  | (Reasoned & { readonly kind: 'fetch-store' })
  | (Reasoned & {
      readonly kind: 'restart';
      /** What the next attempt has to read at least, where this one read too little. */
      readonly minimumVersions?: Dependencies | undefined;
    });
