/**
 * Proves a task: the program as given and each wrong try fail, and each right try holds.
 */
import type { Task, Try } from '../format/lesson.ts';
import { paragraphOf, plainText } from '../format/prose.ts';
import { levelNameIn } from '../format/program-parts.ts';
import { listInterleavings } from '../play/list-interleavings.ts';
import { countBrokenRuns } from '../play/ordinary-runs.ts';
import { parseProgram } from '../play/program.ts';
import type { PlayedInterleavings } from '../play/search-program.ts';
import { applySolution, findSolutionError } from '../solution/apply-solution.ts';
import { applyVariant } from '../solution/apply-variant.ts';
import type { SearchResult } from '../story/search-result.ts';
import type { Findings } from './findings.ts';
import { overBudgetWords, UNATTENDED_INTERLEAVINGS_MAX } from './grade-solution.ts';
import {
  type Assumption,
  findAssumptions,
  assumptionWords,
  searchRulesOf,
  searchSolution,
} from './task-scope.ts';

export interface CheckedTry extends Pick<Try, 'isRight'> {
  readonly title: string;
  readonly result: SearchResult;
  /** For a right try that holds: how many ordinary runs broke a rule. */
  readonly brokenRuns?: number;
}

export interface CheckedTask {
  readonly tries: readonly CheckedTry[];
  /** The assumptions that the right tries need about the caches, in words. */
  readonly assumptions: readonly string[];
}

interface TaskCheck {
  readonly task: Task;
  readonly assumptions: readonly Assumption[];
  readonly played: PlayedInterleavings;
  readonly findings: Findings;
}

const withoutLevel = (lines: readonly string[]): readonly string[] =>
  lines.filter((line) => levelNameIn(line) === undefined);

/** The number of interleavings of the program as given. Throws if a line cannot be read. */
export const countInterleavings = ({ program }: Task): number =>
  listInterleavings(parseProgram(withoutLevel(program))).interleavings.length;

export async function checkTask(
  task: Task,
  ordinaryRuns: number,
  findings: Findings,
): Promise<CheckedTask> {
  const { program, rules, variants, tries, lineNumber } = task;
  const lines = [...program, ...tries.flatMap((each) => each.lines)];
  for (const rule of rules) findings.checkNames(rule.claim, rule.lineNumber, lines);
  for (const variant of variants) {
    for (const rule of variant.rules)
      findings.checkNames(rule.claim, rule.lineNumber, [...lines, ...variant.lines]);
    // Read by itself, so that an error is reported at its own line.
    const varied = applyVariant(withoutLevel(program), variant);
    const parsed = await findings.play(varied, lineNumber, async (own) => parseProgram(own));
    if (parsed === undefined) return { tries: [], assumptions: [] };
  }
  const played: PlayedInterleavings = new Map();
  const check = { task, assumptions: await findAssumptions(task, played), played, findings };
  const assumptions = check.assumptions.map(assumptionWords);
  const given: Try = {
    title: paragraphOf([{ kind: 'text', text: 'The program as given' }]),
    isRight: false,
    why: [],
    lines: [],
    lineNumber,
  };
  // An error in the program would come up again in every try.
  if ((await checkTry(check, given, 0)) === undefined) return { tries: [], assumptions };
  const checked: CheckedTry[] = [];
  for (const each of tries) {
    const outcome = await checkTry(check, each, ordinaryRuns);
    if (outcome !== undefined) checked.push(outcome);
  }
  return { tries: checked, assumptions };
}

async function checkTry(
  { task, assumptions, played, findings }: TaskCheck,
  tried: Try,
  ordinaryRuns: number,
): Promise<CheckedTry | undefined> {
  const { isRight, lineNumber } = tried;
  const title = plainText(tried.title);
  const add = (detail: string): void => findings.add(lineNumber, `"${title}" ${detail}`);
  const applied = applySolution(task, tried.lines.join('\n'));
  if (applied.verdict !== 'allowed') {
    const error = findSolutionError(task, tried.lines.join('\n'));
    if (error === undefined) add(`cannot be applied. ${applied.reason}`);
    else findings.addAt(tried.lines[error.line - 1], lineNumber, error.detail);
    return undefined;
  }
  const rules = searchRulesOf(task);
  return findings.play(applied.lines, lineNumber, async (lines) => {
    const result = await searchSolution(task, applied, assumptions, {
      interleavingsMax: UNATTENDED_INTERLEAVINGS_MAX,
      played,
    });
    const problem = problemOf(tried, result);
    if (problem !== undefined) add(problem);
    if (!isRight || problem !== undefined || ordinaryRuns === 0) return { title, isRight, result };
    const brokenRuns = await countBrokenRuns(lines, rules, applied.level, ordinaryRuns);
    if (brokenRuns > 0) {
      add(
        `breaks a rule in ${brokenRuns} of ${ordinaryRuns} ordinary runs, though in no order of the search. ` +
          'Add the missing "maybe" line to the program, and mark the try as wrong.',
      );
    }
    return { title, isRight, result, brokenRuns };
  });
}

function problemOf({ isRight, lines }: Try, result: SearchResult): string | undefined {
  if (result.verdict === 'over-budget') return `cannot be searched. ${overBudgetWords(result)}`;
  if (isRight === (result.verdict === 'holds')) return undefined;
  if (result.verdict === 'holds') {
    const remedy = lines.length === 0 ? 'Leave something to repair' : 'Mark it as right';
    return `holds in every order. ${remedy}, or add a rule that it breaks.`;
  }
  const failure =
    result.verdict === 'broken'
      ? `breaks "${result.rule}" in this order: ${result.schedule.join('; ')}`
      : `meets "${result.rule}" in no order`;
  const place = result.variant === undefined ? '' : `in the variant "${result.variant}" `;
  return `${place}${failure}. Mark it as wrong, or repair it.`;
}
