/**
 * Applies a solution to a task's program. A run's lines replace that run, `level` and `continues` replace
 * their like, and `after` is added. Repeating a part as it is changes nothing, so a solution may also be the
 * whole edited program. Leaving a part out never removes it.
 */
import { remedyFor as notationRemedy } from '@stormglass/contract/notation';
import { type ConsistencyLevel, consistencyLevels, levelTraits } from '@stormglass/core';
import type { LessonProblem, Task } from '../format/lesson.ts';
import { levelNameIn, partOf, runOf, runsOf, SETUP } from '../format/program-parts.ts';
import { levelNamed, quoted, unknownLevel } from '../format/text.ts';
import { readSolution } from './read-solution.ts';

export const SOLUTION_LENGTH_MAX = 8_000;

export type RefusedSolution =
  | { readonly verdict: 'not-allowed'; readonly fixed: readonly string[]; readonly reason: string }
  | { readonly verdict: 'unreadable'; readonly reason: string };

export interface AllowedSolution {
  readonly verdict: 'allowed';
  readonly level: ConsistencyLevel;
  /** The changed program, without its `level` line. */
  readonly lines: readonly string[];
}

export function findSolutionError(task: Task, solution: string): LessonProblem | undefined {
  const typed = readSolution(task, solution);
  const own = typed.map(({ text }) => text);
  for (const [index, { text, lineNumber }] of typed.entries()) {
    const detail = findLineError(task, text, own.slice(0, index));
    if (detail !== undefined) return { line: lineNumber, detail };
  }
  return undefined;
}

export function applySolution(task: Task, solution: string): AllowedSolution | RefusedSolution {
  if (solution.length > SOLUTION_LENGTH_MAX) {
    const reason = `A solution has at most ${SOLUTION_LENGTH_MAX} characters. Keep only the changed lines.`;
    return { verdict: 'unreadable', reason };
  }
  const error = findSolutionError(task, solution);
  if (error !== undefined)
    return { verdict: 'unreadable', reason: `Line ${error.line}: ${error.detail}` };
  const own = readSolution(task, solution).map(({ text }) => text);
  const changes = changesOf(task, own);
  const parts = new Set(changes.flatMap((line) => partOf(line) ?? []));
  const fixed = [...parts].filter((part) => !task.mayChange.includes(part));
  if (fixed.length > 0) {
    const reason = `This changes ${fixed.join(', ')}. Change only ${task.mayChange.join(', ')}.`;
    return { verdict: 'not-allowed', fixed, reason };
  }
  const replaced = new Set(changes.map(slotOf));
  const program = [...task.program.filter((line) => !replaced.has(slotOf(line))), ...changes];
  const [name = ''] = program.flatMap((line) => levelNameIn(line) ?? []);
  return {
    verdict: 'allowed',
    level: levelNamed(name) ?? 'lww',
    lines: program.filter((line) => levelNameIn(line) === undefined),
  };
}

/** The changed lines in a fixed order and spelling. Solutions with the same form get the same grade. */
export function canonicalSolution(task: Task, solution: string): string {
  if (applySolution(task, solution).verdict === 'unreadable') return solution;
  return changesOf(
    task,
    readSolution(task, solution).map(({ text }) => text),
  ).join('\n');
}

/** Whether a solution can replace this line of the task's program. */
export function mayChangeLine({ mayChange }: Task, line: string): boolean {
  const part = partOf(line) ?? SETUP;
  return part !== 'order' && mayChange.includes(part);
}

/** The lines of a solution replace the program's lines of the same slot. */
function slotOf(line: string): string {
  const run = runOf(line);
  if (run !== undefined) return `run ${run}`;
  const part = partOf(line) ?? SETUP;
  return part === 'order' || part === SETUP ? `line ${line}` : `part ${part}`;
}

function changesOf({ program }: Task, own: readonly string[]): readonly string[] {
  const inSlot = (lines: readonly string[], slot: string): readonly string[] => {
    const found = lines.filter((line) => slotOf(line) === slot);
    return slot.startsWith('run ') ? found : found.slice(0, 1);
  };
  const runs = runsOf(program).map((run) => `run ${run}`);
  return [...new Set(['part level', ...runs, ...own.map(slotOf).toSorted()])].flatMap((slot) => {
    const lines = inSlot(own, slot);
    return lines.join('\n') === inSlot([...program, 'level lww'], slot).join('\n') ? [] : lines;
  });
}

/** Hints quote an operation without its run, and students type it as they see it. */
function remedyFor({ program, mayChange }: Task, line: string): string {
  const level = levelNamed(line);
  if (level !== undefined) return `Write "level ${level}".`;
  const [place] = program.find((each) => mayChange.includes(runOf(each) ?? ''))?.split(' ') ?? [];
  if (place !== undefined && /^(?:get|all|put|count|delete|flush)\b/u.test(line)) {
    return `Begin with who does it and where, as in ${quoted(`${place} ${line}`)}.`;
  }
  const remedy = notationRemedy(line);
  // Its remedy for a line that resembles nothing lists verbs that no solution may use.
  if (!remedy.includes('begin with one of')) return remedy;
  return 'Write "level LEVEL", "RUN.FUNCTION@WORKER get KEY" or the like. Begin a comment with #.';
}

function findLineError(task: Task, line: string, before: readonly string[]): string | undefined {
  if (partOf(line) === undefined)
    return `${quoted(line)} is not a line of a program. ${remedyFor(task, line)}`;
  const level = levelNameIn(line);
  if (level !== undefined && levelNamed(level) === undefined) return unknownLevel(level);
  const named = level === undefined ? undefined : levelNamed(level);
  // It would solve nearly every task, so only a task that begins at this level may keep it.
  if (
    named !== undefined &&
    levelTraits[named].validatesAll &&
    !task.program.includes(`level ${named}`)
  )
    return `This task is to be solved without ${named}. Use one of ${consistencyLevels.join(', ')}.`;
  if (line.endsWith(' &')) return 'The search chooses the order of the lines. Remove "&".';
  if (runOf(line) !== undefined) return undefined;
  const other = before.find((each) => each !== line && slotOf(each) === slotOf(line));
  return other && `${quoted(line)} contradicts ${quoted(other)}. Keep one of them.`;
}
