/**
 * Analyses function sources on separate threads: even a short source can keep a parser busy for minutes, or
 * crash it.
 */
import { fail, type Result } from '@stormglass/core';
import type { FunctionSource, PlannedFunction } from '@stormglass/functions/source';
import { ThreadPool } from '@stormglass/node';

/** CPU time: ten times as much as a source of the maximum size takes. */
const TIME_LIMIT_MS = 2_000;
const WAIT_MS_MAX = 30_000;
/** Enough that a few pathological sources do not block other authors. */
const THREADS_MAX = 4;
/** A shorter text that takes too long has stalled the parser, not the search for warnings. */
const ALWAYS_CHECKED_LENGTH = 10_000;
const TOO_SLOW =
  `Parsing the source takes longer than ${TIME_LIMIT_MS / 1_000} s. ` +
  `Nest it less, or split it into several functions.`;

const lengthOf = ({ source, files = {} }: FunctionSource): number =>
  Object.values(files).reduce((sum, text) => sum + text.length, source.length);

/** Fails like `planFunction`, and with `syntax-error` if the parser times out or crashes. */
export type FunctionAnalyzer = (input: FunctionSource) => Promise<Result<PlannedFunction>>;

export function makeFunctionAnalyzer(): FunctionAnalyzer {
  const threads = new ThreadPool<FunctionSource, Result<PlannedFunction>>({
    entry: new URL('analyze-function-main.ts', import.meta.url),
    threadsMax: THREADS_MAX,
    timeLimitMs: TIME_LIMIT_MS,
    waitMsMax: WAIT_MS_MAX,
    resourceLimits: { maxOldGenerationSizeMb: 256 },
  });
  return async (input) => {
    const first = await threads.run(input);
    // Warnings must not be the reason why a source is refused.
    const mayFit =
      !first.ok && first.reason !== 'starved' && lengthOf(input) > ALWAYS_CHECKED_LENGTH;
    const outcome = mayFit ? await threads.run({ ...input, isUnchecked: true }) : first;
    if (outcome.ok) return outcome.answer;
    if (outcome.reason === 'starved')
      return fail({
        type: 'overloaded',
        detail: 'The server is too busy to parse the source. Try again.',
      });
    const detail =
      outcome.reason === 'time-limit'
        ? TOO_SLOW
        : 'The source is nested too deeply to be parsed. Nest it less, or split it into several functions.';
    return fail({ type: 'syntax-error', detail, function: input.name });
  };
}
