/**
 * Varies what the caches hold during one interleaving. A cache matters only where a run uses a key after a
 * commit of that key, so each such use gets the few steps that change which version it finds.
 */
import { keysOf, type Line, parseLine, type RunLine } from '@stormglass/simulator/scripted';
import { isRead, isWrite, type Program } from './program.ts';

/** A step that the search adds, and the use of a key that it is meant for. */
export interface CacheStep {
  /** `warm` leaves an old copy, `push` delivers an update, `late` delays the notice of a commit. */
  readonly kind: 'warm' | 'push' | 'late';
  readonly run: string;
  readonly worker: string;
  readonly key: string;
  /** The index of the story's line before which it happens. */
  readonly before: number;
}

interface Use extends Pick<CacheStep, 'run' | 'worker' | 'key'> {
  readonly at: number;
  readonly fillsCache: boolean;
}

interface Commit {
  readonly at: number;
  readonly keys: readonly string[];
  /** The caches that are notified of it. */
  readonly workers: readonly string[];
}

/** Above the index of every line of a program. */
const ADDED_LINE_INDEX = 1_000_000;

function commitsIn(story: readonly Line[], { runs }: Program): Commit[] {
  return story.flatMap((line, at) => {
    if (line.kind === 'write' || line.kind === 'erase')
      return { at, keys: [line.key], workers: [] };
    if (line.kind !== 'run') return [];
    const steps = runs.get(line.run)?.steps ?? [line];
    if (steps.at(-1) !== line && line.operation.kind !== 'flush') return [];
    const made = steps.slice(0, steps.indexOf(line) + 1);
    return {
      at,
      keys: made.filter(isWrite).flatMap(keysOf),
      workers: made.map(({ worker }) => worker),
    };
  });
}

/** Counting is no use: it adds the same whatever the cache holds. */
const usesOf = (step: RunLine, at: number, worker = step.worker): Use[] =>
  step.operation.kind === 'count'
    ? []
    : keysOf(step).map((key) => ({ run: step.run, worker, key, at, fillsCache: isRead(step) }));

function usesIn(story: readonly Line[]): Use[] {
  const steps = story.filter((line) => line.kind === 'run');
  const workers = [...new Set(story.flatMap((line) => ('worker' in line && line.worker) || []))];
  return story.flatMap((line, at) => {
    if (line.kind === 'run') return usesOf(line, at);
    if (line.kind === 'warm')
      return line.keys.map((key) => ({ run: '', worker: line.worker, key, at, fillsCache: true }));
    if (line.kind !== 'crash') return [];
    // A run that is in progress restarts, with the first live worker in place of the dead one.
    const isInProgress = ({ run }: RunLine): boolean =>
      story.slice(at).some((later) => later.kind === 'run' && later.run === run);
    const spare = workers.toSorted().find((worker) => worker !== line.worker);
    return steps
      .filter((step) => story.indexOf(step) < at && isInProgress(step))
      .flatMap((step) => usesOf(step, at, step.worker === line.worker ? spare : step.worker));
  });
}

/** The owner of a key with replicas pushes a write only when it has heard of it. */
const gossipBefore = (story: readonly Line[], use: Use): { readonly at: number }[] =>
  story
    .slice(0, use.at)
    .flatMap((line, at) =>
      line.kind === 'gossip' && line.key === use.key && line.to === 's1' ? { at } : [],
    );

/** Each list holds alternatives: at most one of its steps happens. */
function choicesIn(story: readonly Line[], program: Program): CacheStep[][] {
  const commits = commitsIn(story, program);
  const warmOrPush: CacheStep[][] = [];
  const late: CacheStep[] = [];
  for (const uses of Map.groupBy(usesIn(story), ({ worker, key }) => `${worker} ${key}`).values()) {
    const first = uses.find(({ fillsCache }) => fillsCache) ?? uses.at(-1);
    for (const [index, use] of uses.entries()) {
      const { run, worker, key } = use;
      if (run === '') continue;
      const stepAt = (kind: CacheStep['kind'], before: number) => ({
        kind,
        run,
        worker,
        key,
        before,
      });
      const earlier = commits.filter(({ at, keys }) => at < use.at && keys.includes(key));
      const missed = [...earlier, ...gossipBefore(story, use)].filter(
        ({ at }) => at >= (uses[index - 1]?.at ?? Infinity),
      );
      // The oldest copy is made at the start, where a reader of the story expects it.
      const warm = earlier.map(({ at }, number) =>
        stepAt('warm', number === 0 ? Math.min(at, program.opening.length) : at),
      );
      warmOrPush.push(
        use === first ? warm : [],
        missed.map(({ at }) => stepAt('push', at + 1)),
      );
      for (const { at, workers } of earlier) {
        const isKnown = late.some((step) => step.worker === worker && step.before === at);
        if (workers.includes(worker) && !isKnown) late.push(stepAt('late', at));
      }
    }
  }
  const isAlwaysLate = (worker: string): boolean =>
    program.opening.some((line) => line.kind === 'late' && line.worker === worker);
  const open = late.filter(({ worker }) => !isAlwaysLate(worker));
  return [...warmOrPush, ...Map.groupBy(open, ({ worker }) => worker).values()];
}

/**
 * Lists the sets of steps to add to a story of the program, beginning with the empty one.
 * @param countMax the list is cut once it is longer than this
 */
export function cacheStatesOf(
  story: readonly Line[],
  program: Program,
  mayAdd: (step: CacheStep) => boolean,
  countMax: number,
): (readonly CacheStep[])[] {
  let states: (readonly CacheStep[])[] = [[]];
  for (const choice of choicesIn(story, program)) {
    if (states.length > countMax) break;
    const before = states;
    const added = choice.filter(mayAdd).flatMap((step) => before.map((state) => [...state, step]));
    states = [...before, ...added];
  }
  return states;
}

function textOf({ kind, worker, key }: CacheStep): string {
  const name = /[\s",=]/u.test(key) ? JSON.stringify(key) : key;
  if (kind === 'late') return `late ${worker}`;
  return kind === 'warm' ? `warm ${worker}:${name}` : `push ${name} to ${worker}`;
}

export const withCacheSteps = (story: readonly Line[], steps: readonly CacheStep[]): Line[] =>
  story.flatMap((line, at) => [
    ...steps.flatMap((step, index) =>
      step.before === at
        ? parseLine({ text: textOf(step), lineIndex: ADDED_LINE_INDEX + index })
        : [],
    ),
    line,
  ]);
