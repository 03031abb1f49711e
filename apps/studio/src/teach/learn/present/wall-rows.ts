/** Groups the solutions that were submitted. Pure. */
import type { NodeStatus, SolutionDetail } from '@stormglass/contract';
import { canonicalSolution, isSolved, type LessonWithTask, type Prose } from '@stormglass/lessons';
import type { Search } from '../task/search.ts';
import { shuffledTries } from '../task/shuffled-tries.ts';

export interface WallRow {
  /** In its canonical form. */
  readonly solution: string;
  /** The people who handed it in last. */
  readonly names: readonly string[];
  /** The people who tried it first. */
  readonly triedFirstBy: readonly string[];
  /** The lesson's own words, if the solution is one of its tries. */
  readonly title?: Prose | undefined;
  readonly why?: Prose | undefined;
}

const peakOf = (row: WallRow): number => Math.max(row.names.length, row.triedFirstBy.length);

/** Equal solutions share a row, and the most frequent one comes first. */
export function wallRowsOf(
  lesson: LessonWithTask,
  submissions: readonly SolutionDetail[],
): WallRow[] {
  const tries = shuffledTries(lesson);
  const groupBy = (field: 'solution' | 'firstSolution') =>
    Map.groupBy(submissions, (each) =>
      canonicalSolution(lesson.task, each[field] ?? each.solution),
    );
  const [newest, first] = [groupBy('solution'), groupBy('firstSolution')];
  return [...new Set([...newest.keys(), ...first.keys()])]
    .map((solution) => ({
      ...tries.find((each) => each.solution === solution),
      solution,
      names: newest.get(solution)?.map(({ name }) => name) ?? [],
      triedFirstBy: first.get(solution)?.map(({ name }) => name) ?? [],
    }))
    .toSorted((a, b) => peakOf(b) - peakOf(a) || b.names.length - a.names.length);
}

/** Names the furthest hint that anybody needed; empty if nobody opened one. */
export function hintWords(submissions: readonly SolutionDetail[]): string {
  const furthest = Math.max(0, ...submissions.map(({ hints = 0 }) => hints));
  const { length } = submissions.filter(({ hints }) => hints === furthest);
  return furthest === 0
    ? ''
    : `hint ${furthest} was opened ${length === 1 ? 'once' : `${length} times`}`;
}

/** A search without a result does not make a solution wrong, and a remark waits for the class's judgement. */
export function markOf(search: Search): NodeStatus {
  if (search.status === 'running') return 'running';
  if (search.status === 'failed' || search.grade.verdict === 'unreadable') return 'skipped';
  if (isSolved(search.grade)) return 'succeeded';
  return search.grade.verdict === 'holds' ? 'waiting' : 'failed';
}

/** The question to the class about the selected row. It names no count below two. */
export function promptOf(row: WallRow | undefined): string {
  if (row === undefined) return 'Nobody has tried a change yet.';
  const count = peakOf(row);
  const first = count > row.names.length ? ' first' : '';
  return count < 2
    ? `Why might somebody choose this one${first}?`
    : `Who can say why ${count} of you chose it${first}?`;
}
