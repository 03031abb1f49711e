/** The work on a lesson's task: the selected solution and the searches. */
import { canonicalSolution, type Grade, hasTask, isSolved, type Lesson } from '@stormglass/lessons';
import { useEffect, useRef, useState } from 'react';
import { announce } from '../../../base/class/announce.ts';
import { submitSolution } from '../../../base/class/class-actions.ts';
import { grade as gradeSolution } from '../engine/engine-client.ts';
import { digestOfLesson } from '../state/library.ts';
import { changeProgress, progressOf, useProgress } from '../state/progress.ts';
import { useRoute } from '../state/route.ts';
import { nextLimitOf, type Search } from './search.ts';
import { searchWords } from './task-words.ts';

const TRIES_KEPT = 50;

interface Selection {
  readonly isWriting: boolean;
  /** In its canonical form. */
  readonly solution?: string | undefined;
}

function keepTry(lesson: Lesson, solution: string, grade: Grade): void {
  changeProgress(lesson, ({ tries, isDone, firstSolution = solution }) => ({
    firstSolution,
    tries: [...tries.filter((each) => each.solution !== solution), { solution, grade }].slice(
      -TRIES_KEPT,
    ),
    isDone: isDone || isSolved(grade),
  }));
}

/** The first try goes along, because only the last submission is sent after a time without a network. */
export function submitLastTry(lesson: Lesson): void {
  const { tries, hintsShown, firstSolution, isDone } = progressOf(
    lesson.id,
    digestOfLesson(lesson),
  );
  const last = tries.at(-1);
  if (last === undefined || 'reason' in last.grade) return;
  const { verdict, ways } = last.grade;
  submitSolution(lesson.id, {
    solution: last.solution,
    verdict,
    ways,
    hints: hintsShown,
    firstSolution,
    ...(isDone && { isDone }),
  });
}

export type TaskWork = ReturnType<typeof useTask>;

export function useTask(lesson: Lesson) {
  const shared = useRoute().solution;
  const { tries } = useProgress(lesson);
  const [selection, select] = useState<Selection>({ isWriting: false });
  /** Searches that are no part of the progress: running or failed ones, and refused solutions. */
  const [unsaved, setUnsaved] = useState<ReadonlyMap<string, Search | undefined>>(new Map());
  const [openedLink, setOpenedLink] = useState<string>();
  if (shared !== openedLink) {
    setOpenedLink(shared);
    if (shared !== undefined) select({ isWriting: true });
  }

  const editor = useRef<HTMLTextAreaElement>(null);
  // Opening the editor moves the focus. Being led back to an open editor does not.
  useEffect(() => {
    if (selection.isWriting) editor.current?.focus();
  }, [selection.isWriting]);

  const searchOf = (solution: string | undefined): Search | undefined => {
    if (solution === undefined) return undefined;
    const grade = tries.find((each) => each.solution === solution)?.grade;
    // A stored "holds" without a scope was searched with empty caches only.
    const isOutdated = grade?.verdict === 'holds' && grade.scope === undefined;
    return grade === undefined || isOutdated ? unsaved.get(solution) : { status: 'done', grade };
  };

  /** Selects the solution, searches it or continues with its search, and hands it in. */
  const attempt = async (text: string, isWriting: boolean) => {
    if (!hasTask(lesson)) return;
    const solution = canonicalSolution(lesson.task, text);
    select({ isWriting, solution });
    const known = searchOf(solution);
    if (known?.status === 'running') return;
    // Reading a card again must not replace a solution that holds.
    const isRereading = !isWriting && known?.status === 'done' && !isSolved(known.grade);
    const interleavingsMax = nextLimitOf(known);
    if (isRereading && interleavingsMax === undefined && isSolved(tries.at(-1)?.grade)) return;
    const show = (search?: Search) => setUnsaved((all) => new Map(all).set(solution, search));
    show({ status: 'running' });
    try {
      const grade =
        known?.status === 'done' && interleavingsMax === undefined
          ? known.grade
          : await gradeSolution(lesson, text, {
              interleavingsMax,
              onProgress: (progress) => show({ status: 'running', progress }),
            });
      const done = { status: 'done', grade } as const;
      announce('reason' in grade ? grade.reason : `${searchWords(done)}.`, 'search');
      if ('reason' in grade) return show(done);
      keepTry(lesson, solution, grade);
      show();
      submitLastTry(lesson);
    } catch (error) {
      const reason = error instanceof Error ? error.message : String(error);
      announce(reason, 'search');
      show({ status: 'failed', reason });
    }
  };
  return { ...selection, shared, editor, select, searchOf, attempt };
}
