/**
 * Grades the text of a solution by searching the interleavings of the changed program.
 */
import { ScheduleError } from '@stormglass/simulator/scripted';
import type { Task } from '../format/lesson.ts';
import type { SearchOptions } from '../play/search-program.ts';
import { applySolution } from '../solution/apply-solution.ts';
import type { Grade } from '../solution/grade.ts';
import { remarksOn } from '../solution/remarks.ts';
import type { SearchProgress } from '../story/search-result.ts';
import { remarksOnRunsAlone } from './runs-alone.ts';
import { findAssumptions, scopeWords, searchSolution } from './task-scope.ts';

/** The limit of a command, which cannot ask whether to continue. */
export const UNATTENDED_INTERLEAVINGS_MAX = 20_000;

export function overBudgetWords({ ways, waysTotal }: SearchProgress): string {
  const [played, total] = [ways, waysTotal].map((count) => count.toLocaleString('en'));
  return ways < waysTotal
    ? `The first ${played} of ${total} orders break no rule. The others were not tried.`
    : `This has too many orders to list. The first ${played} break no rule. Use fewer lines.`;
}

/** A solution that exceeds the search's limit is `unreadable`. */
export async function gradeSolution(
  task: Task,
  solution: string,
  { played = new Map(), ...options }: SearchOptions = {},
): Promise<Grade> {
  const applied = applySolution(task, solution);
  if (applied.verdict !== 'allowed') return applied;
  const { lines, level } = applied;
  const assumptions = await findAssumptions(task, played);
  try {
    const result = await searchSolution(task, applied, assumptions, { ...options, played });
    if (result.verdict === 'over-budget') {
      const { ways, waysTotal } = result;
      const refusal = { verdict: 'unreadable', reason: overBudgetWords(result) } as const;
      return ways < waysTotal ? { ...refusal, stoppedAt: { ways, waysTotal } } : refusal;
    }
    if (result.verdict !== 'holds') return { level, ...result };
    const written = remarksOn(task, lines);
    const needsMore = written.length === 0 && task.variants.length === 0;
    const remarks = needsMore ? await remarksOnRunsAlone(task, applied, played) : written;
    const scope = scopeWords(task, applied, assumptions);
    return { level, ...result, scope, ...(remarks.length > 0 && { remarks }) };
  } catch (error) {
    if (error instanceof ScheduleError) return { verdict: 'unreadable', reason: error.message };
    throw error;
  }
}
