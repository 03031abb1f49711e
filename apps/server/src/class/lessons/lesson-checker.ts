/**
 * Runs the lessons' engine on separate threads. Uploads are checked one at a time, within limits.
 */
import { fail, type Result, succeed } from '@stormglass/core';
import type { LessonProblem, Task } from '@stormglass/lessons';
import { ThreadPool } from '@stormglass/node';

export type CheckedLesson =
  | {
      readonly ok: true;
      readonly id: string;
      readonly ways: number;
      readonly warnings: readonly LessonProblem[];
    }
  | { readonly ok: false; readonly problems: readonly LessonProblem[] };

const TIME_LIMIT_MS = 20_000;
/** Enough to upload a course at once. */
const PENDING_MAX = 16;
const limits = {
  threadsMax: 1,
  timeLimitMs: TIME_LIMIT_MS,
  resourceLimits: { maxOldGenerationSizeMb: 512 },
};

export class LessonChecker {
  readonly #checks = new ThreadPool<string, CheckedLesson>({
    entry: new URL('check-lesson-main.ts', import.meta.url),
    ...limits,
  });
  readonly #counts = new ThreadPool<Task, number>({
    entry: new URL('count-ways-main.ts', import.meta.url),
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
    if (outcome.ok) return succeed(outcome.answer);
    const detail =
      outcome.reason === 'thread-ended'
        ? `The check could not finish (${String(outcome.error)}). Simplify the lesson's blocks.`
        : `The check takes longer than ${TIME_LIMIT_MS / 1_000} s. Use fewer tries or "maybe" lines.`;
    return succeed({ ok: false, problems: [{ line: 1, detail }] });
  }

  /** A program that cannot be read has 0 ways. */
  async countWays(task: Task): Promise<number> {
    const outcome = await this.#counts.run(task);
    return outcome.ok ? outcome.answer : 0;
  }
}
