/**
 * Decides what a task's solutions are searched with: caches, crashes and variants.
 */
import { ScheduleError } from '@stormglass/simulator/scripted';
import { isTrue } from '../format/claim.ts';
import type { Task } from '../format/lesson.ts';
import { machinesIn } from '../format/program-parts.ts';
import { capitalized } from '../format/text.ts';
import { type CacheStep, withCacheSteps } from '../play/cache-states.ts';
import { cacheInterleavings } from '../play/plan-search.ts';
import { parseProgram } from '../play/program.ts';
import {
  brokenRule,
  type PlayedInterleavings,
  playInterleaving,
  type SearchOptions,
  searchProgram,
  type SearchRule,
} from '../play/search-program.ts';
import { type AllowedSolution, applySolution } from '../solution/apply-solution.ts';
import { applyVariant } from '../solution/apply-variant.ts';
import { type SearchResult, INTERLEAVINGS_MAX } from '../story/search-result.ts';

/** A kind of cache step that a run never meets at a key, on whichever machine it runs. */
export type Assumption = Pick<CacheStep, 'kind' | 'run' | 'key'>;

export const searchRulesOf = ({ rules }: Pick<Task, 'rules'>): readonly SearchRule[] =>
  rules.map(({ kind, text, claim }) => ({ kind, text, isTrue: (facts) => isTrue(claim, facts) }));

/** Warming is a trip to the store, so it would falsify a rule that counts trips. */
const keysWithTrips = ({ rules, variants }: Task): readonly string[] => [
  ...new Set(
    [...rules, ...variants.flatMap((variant) => variant.rules)]
      .flatMap(({ claim }) => claim.alternatives.flat())
      .flatMap((each) => (each.kind === 'trips' ? each.key : [])),
  ),
];

const mayAddIn =
  (task: Task, assumptions: readonly Assumption[]) =>
  ({ kind, run, key }: CacheStep): boolean =>
    !(kind === 'warm' && keysWithTrips(task).includes(key)) &&
    !assumptions.some((each) => each.kind === kind && each.run === run && each.key === key);

/**
 * Finds the cache steps that a task rules out: those that its own right tries do not survive. A task about
 * siblings may need a reader without a stale copy, and no solution could hold if the search gave her one.
 */
export async function findAssumptions(
  task: Task,
  played?: PlayedInterleavings,
): Promise<Assumption[]> {
  const assumptions: Assumption[] = [];
  const mayAdd = mayAddIn(task, assumptions);
  const rules = searchRulesOf(task);
  for (const { lines } of task.tries.filter(({ isRight }) => isRight)) {
    const applied = applySolution(task, lines.join('\n'));
    if (applied.verdict !== 'allowed') continue;
    try {
      const { interleavings } = cacheInterleavings(parseProgram(applied.lines), mayAdd);
      for (const { story, added } of interleavings.slice(0, INTERLEAVINGS_MAX)) {
        if (!added.every(mayAdd)) continue;
        const facts = await playInterleaving(withCacheSteps(story, added), applied.level, played);
        if (brokenRule(rules, facts) === undefined) continue;
        // A try that fails with empty caches is wrong, and shows nothing about the task.
        if (added.length === 0) break;
        assumptions.push(...added.map(({ kind, run, key }) => ({ kind, run, key })));
      }
    } catch (error) {
      // `checkLesson` reports a try that cannot be played.
      if (!(error instanceof ScheduleError)) throw error;
    }
  }
  return assumptions;
}

const crashOf = (worker: string): string => `maybe crash ${worker}`;

const mayCrash = (lines: readonly string[]): boolean =>
  lines.some((line) => line.startsWith('maybe crash '));

/**
 * Where the task's workers may die, so may those that a solution brings. Each takes the place of a worker
 * that the solution has left, because a crash more multiplies the interleavings.
 */
function withCrashes({ program, tries }: Task, lines: readonly string[]): readonly string[] {
  if (!mayCrash(program)) return lines;
  const right = tries.filter(({ isRight }) => isRight).flatMap((each) => each.lines);
  const known = machinesIn([...program, ...right]);
  const used = machinesIn(lines.filter((line) => line.includes('@')));
  const brought = used.filter((name) => !known.includes(name)).map(crashOf);
  const left = known
    .filter((name) => !used.includes(name))
    .map(crashOf)
    .filter((line) => lines.includes(line))
    .slice(0, brought.length);
  return [...lines.filter((line) => !left.includes(line)), ...brought];
}

/** Rejects with a `ScheduleError` if a line cannot be read or played. */
export function searchSolution(
  task: Task,
  solution: AllowedSolution,
  assumptions: readonly Assumption[],
  options?: SearchOptions,
): Promise<SearchResult> {
  const lines = withCrashes(task, solution.lines);
  const variants = task.variants.map((variant) => ({
    title: variant.title,
    lines: applyVariant(lines, variant),
    rules: searchRulesOf(variant),
  }));
  const scope = { mayAdd: mayAddIn(task, assumptions), variants };
  return searchProgram(lines, searchRulesOf(task), solution.level, { ...options, scope });
}

export function assumptionWords({ kind, run, key }: Assumption): string {
  const person = capitalized(run);
  if (kind === 'warm') return `nobody has left a stale copy of ${key} on ${person}'s worker`;
  return kind === 'late'
    ? `${person}'s worker hears immediately of its own writes to ${key}`
    : `no update of ${key} reaches ${person}'s worker`;
}

/** The sentences that stand beside "holds". */
export function scopeWords(
  task: Task,
  { lines }: AllowedSolution,
  assumptions: readonly Assumption[],
): string {
  const machines = machinesIn(lines.filter((line) => line.includes('@'))).toSorted();
  const titles = task.variants.map(({ title }) => title);
  const crashes = mayCrash(lines);
  const counted = keysWithTrips(task);
  return [
    `Searched with empty, warm and late caches on ${machines.length > 1 ? 'workers' : 'worker'} ${machines.join(', ')}${crashes ? ', and with crashes' : ''}.`,
    counted.length > 0 &&
      `No cache is warmed with ${counted.join(', ')}, because the task counts trips.`,
    titles.length > 0
      ? `Variants: ${titles.join('; ')}.`
      : 'The lesson has no variants, so this may hold only for these values.',
    assumptions.length > 0 &&
      `The task assumes that ${assumptions.map(assumptionWords).join(', and ')}.`,
    `Not tried: ${titles.length === 0 ? 'other values, ' : ''}more runs, or faults that the task does not name.`,
  ]
    .filter(Boolean)
    .join(' ');
}
