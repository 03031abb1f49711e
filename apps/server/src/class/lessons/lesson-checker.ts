/**
 * Runs the lessons' engine on separate threads. Uploads are checked one at a time, within limits.
 */
import { fail, type Result, succeed } from '@stormglass/core';
import type { LessonProblem, Task } from '@stormglass/lessons';
import { type TaskOutcome, ThreadPool } from '@stormglass/node';

export type CheckedLesson =
  | {
      readonly ok: true;
      readonly id: string;
      readonly ways: number;
      readonly warnings: readonly LessonProblem[];
    }
  | { readonly ok: false; readonly problems: readonly LessonProblem[] };

/** CPU time, so that a busy machine calls no true lesson untrue. */
const TIME_LIMIT_MS = 20_000;
const WAIT_MS_MAX = 90_000;
/** Enough to upload a course in one step. */
const PENDING_MAX = 16;
const limits = {
  threadsMax: 1,
  timeLimitMs: TIME_LIMIT_MS,
  waitMsMax: WAIT_MS_MAX,
  resourceLimits: { maxOldGenerationSizeMb: 512 },
};

/** Fails with `overloaded` if the check did not get its CPU time. */
export function verdictOf(outcome: TaskOutcome<CheckedLesson>): Result<CheckedLesson> {
  if (outcome.ok) return succeed(outcome.answer);
  if (outcome.reason === 'starved') {
    const detail = 'The server is too busy to check the lesson. Send it again later.';
    return fail({ type: 'overloaded', detail });
  }
  const detail =
    outcome.reason === 'thread-ended'
      ? `The check could not finish (${String(outcome.error)}). Simplify the lesson's blocks.`
      : `The check computes for more than ${TIME_LIMIT_MS / 1_000} s. Use fewer tries or "maybe" lines.`;
  return succeed({ ok: false, problems: [{ line: 1, detail }] });
}

export class LessonChecker {
  readonly #checks = new ThreadPool<string, CheckedLesson>({
    entry: new URL('check-lesson-main.ts', import.meta.url),
    ...limits,
  });
  readonly #counts = new ThreadPool<Task, number>({
    entry: new URL('count-interleavings-main.ts', import.meta.url),
    ...limits,
  });
  #pending = 0;

  /** Fails with `overloaded`. */
  async check(text: string): Promise<Result<CheckedLesson>> {
    if (this.#pending === PENDING_MAX) {
      const detail = `${PENDING_MAX} lessons are waiting for their check. Send this one again later.`;
      return fail({ type: 'overloaded', detail });
    }
    this.#pending += 1;
    const outcome = await this.#checks.run(text);
    this.#pending -= 1;
    return verdictOf(outcome);
  }

  /** A program that cannot be read has 0 interleavings. */
  async countInterleavings(task: Task): Promise<number> {
    const outcome = await this.#counts.run(task);
    if (outcome.ok) return outcome.answer;
    // The count is kept, so a busy moment must not decide it.
    return outcome.reason === 'starved' ? this.countInterleavings(task) : 0;
  }
}
