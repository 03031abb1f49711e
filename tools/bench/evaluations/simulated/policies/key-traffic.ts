/**
 * The requests that reach storage when keys are as popular as Zipf's law says, and workers have caches.
 */

const KEYS = 200_000;
const CACHED_KEYS = 20_000;
/** The most popular keys are followed one by one; the others in classes of about equal rank. */
export const SINGLE_KEYS = 256;
const CLASS_GROWTH = 1.15;
/** A key's writes within a tenth of a second reach a cache as one push. */
const PUSHES_MAX = 10;

export interface KeyClass {
  readonly count: number;
  /** The share of all accesses that each of its keys gets. */
  readonly share: number;
}

/** A class with the requests a second for each of its keys. */
export interface ClassTraffic {
  readonly count: number;
  readonly fetches: number;
  readonly writes: number;
  readonly pushes: number;
}

/** The most popular first. */
export function keyClassesOf(zipf: number): readonly KeyClass[] {
  const classes: KeyClass[] = [];
  for (let from = 1; from <= KEYS;) {
    const to = from <= SINGLE_KEYS ? from : Math.min(KEYS, Math.floor(from * CLASS_GROWTH));
    classes.push({ count: to - from + 1, share: Math.sqrt(from * to) ** -zipf });
    from = to + 1;
  }
  const sum = classes.reduce((total, { count, share }) => total + count * share, 0);
  return classes.map(({ count, share }) => ({ count, share: share / sum }));
}

/** The seconds for which an unused key stays in an LRU cache, by Che's approximation. */
function stayOf(classes: readonly KeyClass[], reads: number): number {
  let [low, high] = [0.01, 1e6];
  while (high / low > 1.01) {
    const middle = Math.sqrt(low * high);
    let held = 0;
    for (const { count, share } of classes) held += count * (1 - Math.exp(-reads * share * middle));
    if (held > CACHED_KEYS) high = middle;
    else low = middle;
  }
  return low;
}

export interface Accesses {
  /** Per second, over all caches. */
  readonly reads: number;
  readonly writes: number;
  readonly caches: number;
  /** The seconds for which these keys have been the popular ones. */
  readonly popularS: number;
}

export function trafficOf(
  classes: readonly KeyClass[],
  { reads, writes, caches, popularS }: Accesses,
): readonly ClassTraffic[] {
  const stayS = Math.min(stayOf(classes, reads / caches), popularS);
  return classes.map(({ count, share }) => {
    const cachedShare = 1 - Math.exp((-reads / caches) * share * stayS);
    return {
      count,
      fetches: reads * share * (1 - cachedShare),
      writes: writes * share,
      pushes: caches * cachedShare * Math.min(writes * share, PUSHES_MAX),
    };
  });
}
