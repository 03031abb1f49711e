/**
 * Analyses function sources on separate threads: even a short source can keep a parser busy for minutes, or
 * crash it.
 */
import { fail, type Result } from '@stormglass/core';
import type { FunctionSource, PlannedFunction } from '@stormglass/functions/source';
import { ThreadPool } from '@stormglass/node';

/** Ten times as long as a source of the maximum size takes. */
const TIME_LIMIT_MS = 2_000;
/** Enough that a few pathological sources do not block other authors. */
const THREADS_MAX = 4;
/** The detail of a parse that ran out of time, which a busy host can cause too. */
export const TOO_SLOW =
  `Parsing the source takes longer than ${TIME_LIMIT_MS / 1_000} s. ` +
  `Nest it less, or split it into several functions.`;

/** Fails like `planFunction`, and with `syntax-error` if the parser times out or crashes. */
export type FunctionAnalyzer = (input: FunctionSource) => Promise<Result<PlannedFunction>>;

export function makeFunctionAnalyzer(): FunctionAnalyzer {
  const threads = new ThreadPool<FunctionSource, Result<PlannedFunction>>({
    entry: new URL('analyze-function-main.ts', import.meta.url),
    threadsMax: THREADS_MAX,
    timeLimitMs: TIME_LIMIT_MS,
    resourceLimits: { maxOldGenerationSizeMb: 256 },
  });
  return async (input) => {
    const outcome = await threads.run(input);
    if (outcome.ok) return outcome.answer;
    const detail =
      outcome.reason === 'time-limit'
        ? TOO_SLOW
        : 'The source is nested too deeply to be parsed. Nest it less, or split it into several functions.';
    return fail({ type: 'syntax-error', detail, function: input.name });
  };
}
