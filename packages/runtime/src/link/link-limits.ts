/**
 * The size thresholds of a link's encodings, and the bounds on their tables. Both ends of a link evict by the
 * same rules, so they need the same limits, and a change requires a new `PROTOCOL_VERSION`.
 */
import { PACKED_ENTRIES_MIN } from '../encoding/packed-writes.ts';
import { KEYS_PER_TURN_MAX, WRITES_PER_TURN_MAX } from '../limits.ts';

export interface LinkLimits {
  /** Size of the table of interned plans. */
  readonly plansMax: number;
  /** Writes with fewer dependency entries in total are not packed. */
  readonly packedEntriesMin: number;
  readonly dependencies: {
    /** Dependency sets with fewer keys are not interned. */
    readonly keysMin: number;
    /** Limit on the clock entries of all interned sets. The oldest sets are evicted first. */
    readonly entriesMax: number;
    /**
     * A set with fewer entries counts as small. It comes from an ordinary commit and is needed only briefly.
     */
    readonly largeEntriesMin: number;
    /** A small set is evicted after this many newer sets. */
    readonly smallAgeMax: number;
  };
  readonly versions: {
    /** A result with fewer versions to validate is sent as it is. */
    readonly keysMin: number;
    /** Size of the table of interned versions. It is emptied when it is full. */
    readonly keysMax: number;
    /** The version of a longer key is not interned. */
    readonly keyLengthMax: number;
    /** A version with more writers is not interned. */
    readonly writersMax: number;
  };
  /** A session with more writes, or more other entries, travels in parts of these sizes. */
  readonly parts: { readonly writesMax: number; readonly keysMax: number };
  readonly values: {
    /** Written values shorter than this are not numbered. */
    readonly lengthMin: number;
    /** Limit on the characters of all values whose numbers are in use. The oldest are evicted first. */
    readonly lengthMax: number;
    /**
     * A value that has not been sent back after this many pings probably belongs to a failed attempt, and is
     * dropped.
     */
    readonly pingsMax: number;
  };
}

export const LINK_LIMITS: LinkLimits = {
  plansMax: 1_024,
  packedEntriesMin: PACKED_ENTRIES_MIN,
  dependencies: { keysMin: 16, entriesMax: 100_000, largeEntriesMin: 1_000, smallAgeMax: 64 },
  versions: { keysMin: 8, keysMax: 8_192, keyLengthMax: 256, writersMax: 16 },
  parts: { writesMax: WRITES_PER_TURN_MAX, keysMax: KEYS_PER_TURN_MAX },
  values: { lengthMin: 256 * 1024, lengthMax: 64 * 1024 * 1024, pingsMax: 8 },
};
