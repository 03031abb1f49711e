/** A learner's answers and tries, kept in the browser for each lesson. */
import type { Grade, Lesson } from '@stormglass/lessons';
import { createStore, useStore } from 'zustand';
import { browserStorage } from '../../../base/storage/safe-storage.ts';
import { digestOfLesson } from './library.ts';

export interface AnsweredQuestion {
  readonly mine?: number | undefined;
  /** Whether `mine` was given in a vote, so that it reveals nothing by itself. */
  readonly isVote?: boolean;
  /** Whether the right answer to a vote has been revealed. */
  readonly isShown?: boolean;
  readonly counts?: readonly number[] | undefined;
  /** The counts of the vote before the last one. */
  readonly before?: readonly number[] | undefined;
}

export interface Progress {
  readonly digest: string;
  /** The step at which the list opens the lesson. */
  readonly step: number;
  /** By the number of the step. */
  readonly questions: Readonly<Record<number, AnsweredQuestion>>;
  readonly tries: readonly { readonly solution: string; readonly grade: Grade }[];
  /** Kept apart from `tries`, which are in the order of their last use. */
  readonly firstSolution?: string;
  readonly hintsShown: number;
  /** The text in Write it yourself. */
  readonly draft?: string;
  /** Whether the task was solved, or given up with Show me. */
  readonly isDone: boolean;
}

/** The number rises when `Progress` changes its shape. */
const PREFIX = 'stormglass.lesson.1.';

const revision = createStore(() => 0);
const notify = (): void => revision.setState((count) => count + 1);
addEventListener('storage', notify);

/** Answers and grades belong to one text of the lesson. Only the tick outlasts a change of it. */
export function progressOf(id: string, digest: string): Progress {
  const fresh = { digest, step: 1, questions: {}, tries: [], hintsShown: 0, isDone: false };
  try {
    const stored: Partial<Progress> = JSON.parse(browserStorage.getItem(PREFIX + id) ?? '{}');
    return {
      ...fresh,
      ...(stored.digest === digest ? stored : { isDone: stored.isDone === true }),
    };
  } catch {
    return fresh;
  }
}

export function useProgress(lesson: Lesson): Progress {
  useStore(revision);
  return progressOf(lesson.id, digestOfLesson(lesson));
}

export function changeProgress(
  lesson: Lesson,
  change: (before: Progress) => Partial<Progress>,
): void {
  const before = progressOf(lesson.id, digestOfLesson(lesson));
  browserStorage.setItem(PREFIX + lesson.id, JSON.stringify({ ...before, ...change(before) }));
  notify();
}

export function forgetProgress(lesson: Lesson): void {
  browserStorage.removeItem(PREFIX + lesson.id);
  notify();
}
