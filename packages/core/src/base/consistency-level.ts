/**
 * The consistency levels and the one table of their traits (docs/reference/levels.md). Code asks for
 * a trait and never compares level names. The levels are not totally ordered by strength.
 */

/** The levels at which storage never refuses a commit because of what the run has read. */
export const consistencyLevels = [
  'lww',
  'repeatable-read',
  'single-key-causal',
  'multi-key-causal',
  'causal',
  'causal-cut',
] as const;

/** Every level that a run may have. */
export const allLevels = [...consistencyLevels, 'serializable'] as const;
export type ConsistencyLevel = (typeof allLevels)[number];

/** The level of a run that is not given one by its request, trigger, DAG or functions. */
export const DEFAULT_LEVEL: ConsistencyLevel = 'serializable';

interface LevelTraits {
  /** The session records the version of each key that it reads. */
  readonly recordsReads: boolean;
  /**
   * Writes record which versions they replace, so concurrent writes are kept as siblings. Reads must respect
   * the caller's session token.
   */
  readonly isCausal: boolean;
  /** Causality is tracked within each key: a read only determines what a later put replaces. */
  readonly ordersPerKeyOnly: boolean;
  /** A write depends on everything that the session has seen, and reads come from the cache's causal cut. */
  readonly ordersAcrossKeys: boolean;
  /** Later reads, at any cache, must cover the dependencies of the versions read so far. */
  readonly bindsLaterReads: boolean;
  /** A cache pins the versions it serves, so that other caches of the attempt can fetch them. */
  readonly pinsVersions: boolean;
  /** All reads of a key in one attempt, on any branch, return the same version. */
  readonly repeatsReads: boolean;
  /** No version that an attempt reads depends on a newer version of another key that it reads. */
  readonly readsFormCut: boolean;
  /** At the commit, every key that the attempt has read or put must still have the version that it saw. */
  readonly validatesAll: boolean;
}

export const levelTraits: Readonly<Record<ConsistencyLevel, LevelTraits>> = {
  lww: {
    recordsReads: false,
    isCausal: false,
    ordersPerKeyOnly: false,
    ordersAcrossKeys: false,
    bindsLaterReads: false,
    pinsVersions: false,
    repeatsReads: false,
    readsFormCut: false,
    validatesAll: false,
  },
  'repeatable-read': {
    recordsReads: true,
    isCausal: false,
    ordersPerKeyOnly: false,
    ordersAcrossKeys: false,
    bindsLaterReads: false,
    pinsVersions: true,
    repeatsReads: true,
    readsFormCut: false,
    validatesAll: false,
  },
  'single-key-causal': {
    recordsReads: true,
    isCausal: true,
    ordersPerKeyOnly: true,
    ordersAcrossKeys: false,
    bindsLaterReads: false,
    pinsVersions: false,
    repeatsReads: false,
    readsFormCut: false,
    validatesAll: false,
  },
  'multi-key-causal': {
    recordsReads: true,
    isCausal: true,
    ordersPerKeyOnly: false,
    ordersAcrossKeys: true,
    bindsLaterReads: false,
    pinsVersions: false,
    repeatsReads: false,
    readsFormCut: false,
    validatesAll: false,
  },
  causal: {
    recordsReads: true,
    isCausal: true,
    ordersPerKeyOnly: false,
    ordersAcrossKeys: true,
    bindsLaterReads: true,
    pinsVersions: true,
    repeatsReads: false,
    readsFormCut: false,
    validatesAll: false,
  },
  'causal-cut': {
    recordsReads: true,
    isCausal: true,
    ordersPerKeyOnly: false,
    ordersAcrossKeys: true,
    bindsLaterReads: true,
    pinsVersions: true,
    repeatsReads: true,
    readsFormCut: true,
    validatesAll: false,
  },
  serializable: {
    recordsReads: true,
    isCausal: true,
    ordersPerKeyOnly: false,
    ordersAcrossKeys: true,
    bindsLaterReads: true,
    pinsVersions: true,
    repeatsReads: true,
    readsFormCut: true,
    validatesAll: true,
  },
};

/** Whether a run at `level` has every guarantee of `stated`. */
export function isAtLeast(level: ConsistencyLevel, stated: ConsistencyLevel): boolean {
  const guarantees = [
    'isCausal',
    'ordersAcrossKeys',
    'bindsLaterReads',
    'repeatsReads',
    'readsFormCut',
    'validatesAll',
  ] as const;
  return guarantees.every((trait) => levelTraits[level][trait] || !levelTraits[stated][trait]);
}

// Shorthands for the two most frequently used traits.
export const isCausal = (level: ConsistencyLevel): boolean => levelTraits[level].isCausal;
export const ordersAcrossKeys = (level: ConsistencyLevel): boolean =>
  levelTraits[level].ordersAcrossKeys;
