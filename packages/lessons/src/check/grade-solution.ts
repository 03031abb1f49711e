/**
 * Grades the text of a solution by searching the ways of the changed program.
 */
import { ScheduleError } from '@stormglass/simulator/scripted';
import { isTrue } from '../format/claim.ts';
import type { Task } from '../format/lesson.ts';
import { type SearchOptions, searchProgram, type SearchRule } from '../play/search-program.ts';
import { applySolution } from '../solution/apply-solution.ts';
import type { Grade } from '../solution/grade.ts';
import { remarksOn } from '../solution/remarks.ts';

/** Only the number of ways limits the search, so a busy machine gives the same grade. */
export const WITHOUT_TIME_LIMIT: SearchOptions = { nowMs: () => 0 };

export const searchRulesOf = ({ rules }: Task): readonly SearchRule[] =>
  rules.map(({ kind, text, claim }) => ({ kind, text, isTrue: (facts) => isTrue(claim, facts) }));

/** A solution that exceeds the search's budget is `unreadable`. */
export async function gradeSolution(
  task: Task,
  solution: string,
  options?: SearchOptions,
): Promise<Grade> {
  const applied = applySolution(task, solution);
  if (applied.verdict !== 'allowed') return applied;
  const { lines, level } = applied;
  try {
    const result = await searchProgram(lines, searchRulesOf(task), level, options);
    if (result.verdict === 'over-budget') return { verdict: 'unreadable', reason: result.reason };
    const remarks = result.verdict === 'holds' ? remarksOn(task, lines) : [];
    return { level, ...result, ...(remarks.length > 0 && { remarks }) };
  } catch (error) {
    if (error instanceof ScheduleError) return { verdict: 'unreadable', reason: error.message };
    throw error;
  }
}
