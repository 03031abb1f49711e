/**
 * Passes a call's log lines to its listener, up to a limit.
 */
import type { CallListener, FunctionCall } from '@stormglass/runtime';
import { withAuthorPlaces } from './author-places.ts';
import { fileNameOf } from './thrown-error.ts';

/** Log lines per call. Further lines are dropped after one warning. */
const LOG_LINES_MAX = 1_000;

export const takesLogLines = (linesSoFar: number): boolean => linesSoFar <= LOG_LINES_MAX;

const levels = ['debug', 'info', 'warn', 'error'] as const;

/** Returns the number of lines that the call has written, including this one. */
export function logLine(
  { call, listener }: { readonly call: FunctionCall; readonly listener: Pick<CallListener, 'log'> },
  linesBefore: number,
  level: unknown,
  text: unknown,
): number {
  const known = levels.find((candidate) => candidate === level);
  if (known === undefined || typeof text !== 'string') return linesBefore;
  if (linesBefore < LOG_LINES_MAX) {
    const { artifact } = call.definition;
    listener.log(
      known,
      artifact ? withAuthorPlaces(text, artifact, fileNameOf(call.definition)) : text,
    );
  } else if (linesBefore === LOG_LINES_MAX) {
    listener.log('warn', `Only the first ${LOG_LINES_MAX} log lines of a call are kept.`);
  }
  return linesBefore + 1;
}
