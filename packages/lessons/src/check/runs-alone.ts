/**
 * Stands in for the variants of a task that has none. A run that waits for no other may come first or last,
 * and without a race the program as given does its job. So where that program and every right try agree on
 * what the run does alone, a solution that does something else gets a remark.
 */
import { ScheduleError } from '@stormglass/simulator/scripted';
import type { Claim } from '../format/claim.ts';
import type { Task } from '../format/lesson.ts';
import { runsNamedIn, runsOf } from '../format/program-parts.ts';
import { capitalized } from '../format/text.ts';
import { statedInterleavings } from '../play/plan-search.ts';
import { parseProgram } from '../play/program.ts';
import { type PlayedInterleavings, playInterleaving } from '../play/search-program.ts';
import { type AllowedSolution, applySolution } from '../solution/apply-solution.ts';
import { applyVariant } from '../solution/apply-variant.ts';
import type { StoryFacts } from '../story/played-story.ts';

/** Plays the program in its first order, without its `maybe` lines. */
async function playOnce(
  { lines, level }: AllowedSolution,
  runs: readonly string[],
  starts: readonly string[],
  played: PlayedInterleavings,
): Promise<StoryFacts | undefined> {
  const certain = lines.filter((line) => !line.startsWith('maybe '));
  const absent = runsOf(certain).filter((run) => !runs.includes(run));
  try {
    const [interleaving] = statedInterleavings(
      parseProgram(applyVariant(certain, { absent, lines: starts })),
    ).interleavings;
    return interleaving && (await playInterleaving(interleaving.story, level, played));
  } catch (error) {
    // A program may need the other runs, which is no fault of the solution.
    if (error instanceof ScheduleError) return undefined;
    throw error;
  }
}

const keysIn = (conditions: Claim['alternatives'][number]): readonly string[] =>
  conditions.flatMap((each) => ('key' in each ? each.key : []));

/** The keys of the rules, except where a rule lets a solution choose between keys. */
function comparedKeys({ rules }: Task): readonly string[] {
  const chosen = rules.flatMap(({ kind, claim: { alternatives } }) => {
    const choices = new Set(
      alternatives.map((each) => [...new Set(keysIn(each))].toSorted().join()),
    );
    return kind !== 'never' && choices.size > 1 ? keysIn(alternatives.flat()) : [];
  });
  const all = new Set(rules.flatMap(({ claim }) => keysIn(claim.alternatives.flat())));
  return [...all].filter((key) => !chosen.includes(key));
}

/** For each compared key, what the run leaves in the store, and what it reads if a rule asks for that. */
function outcomesOf(task: Task, run: string, { keys, runs }: StoryFacts): readonly string[] {
  const conditions = task.rules.flatMap(({ claim }) => claim.alternatives.flat());
  const reads = runs.find(({ name }) => name === run)?.reads ?? [];
  return comparedKeys(task).flatMap((key) => {
    const left = `leaves ${key}=${keys.find((each) => each.key === key)?.stored ?? 'nothing'}`;
    const isAsked = conditions.some(
      (each) => 'run' in each && 'key' in each && each.run === run && each.key === key,
    );
    const value = reads.findLast((read) => read.key === key)?.value;
    if (!isAsked) return left;
    return [left, value === undefined ? `does not read ${key}` : `reads ${key}=${value}`];
  });
}

/** The runs that a solution may change, and that wait for no other. */
const independentRuns = ({ program, mayChange }: Task): readonly string[] =>
  runsOf(program).filter(
    (run) =>
      mayChange.includes(run) &&
      !program.map(runsNamedIn).some(([later, earlier]) => later === run && earlier !== undefined),
  );

export async function remarksOnRunsAlone(
  task: Task,
  solution: AllowedSolution,
  played: PlayedInterleavings,
): Promise<readonly string[]> {
  const models = [[], ...task.tries.filter(({ isRight }) => isRight).map(({ lines }) => lines)]
    .map((lines) => applySolution(task, lines.join('\n')))
    .filter((applied) => applied.verdict === 'allowed');
  const [given] = models;
  if (given === undefined) return [];
  const remarks: string[] = [];
  for (const run of independentRuns(task)) {
    const others = runsOf(given.lines).filter((each) => each !== run);
    const before = others.length === 0 ? undefined : await playOnce(given, others, [], played);
    const changed = (before?.keys ?? [])
      .filter(({ stored, siblings }) => stored !== 'nothing' && siblings.length === 1)
      .map(({ key, stored }) => `${key}=${stored}`)
      .filter((pair) => !given.lines.includes(`init ${pair}`));
    for (const pairs of changed.length === 0 ? [[]] : [[], changed]) {
      const starts = pairs.map((pair) => `init ${pair}`);
      const outcomes: (readonly string[] | undefined)[] = [];
      for (const each of [solution, ...models]) {
        const facts = await playOnce(each, [run], starts, played);
        outcomes.push(facts && outcomesOf(task, run, facts));
      }
      const [own = [], wanted, ...rest] = outcomes;
      const at = own.findIndex(
        (outcome, index) =>
          wanted !== undefined &&
          outcome !== wanted[index] &&
          rest.every((each) => each?.[index] === wanted[index]),
      );
      if (at === -1) continue;
      const person = capitalized(run);
      const place = pairs.length === 0 ? 'Alone' : `Alone and starting from ${pairs.join(', ')}`;
      remarks.push(`${place}, ${person} ${own[at]}; in the task, ${person} ${wanted?.[at]}.`);
      break;
    }
  }
  return remarks;
}
