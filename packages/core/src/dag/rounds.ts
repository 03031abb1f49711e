/**
 * The failure of a node with `repeat` whose condition still holds after its last round.
 */
import type { Failure } from '../base/failure.ts';
import type { Repeat } from './dag.ts';
import { FLOW_LIMITS } from './flow-limits.ts';
import { errorOfFailure } from './taken-edges.ts';

const TYPE = 'too-many-rounds';

/**
 * Error edges match on the name `too-many-rounds`, so the last round's error cannot replace this error. It
 * supplies its message and `code`, and becomes the cause.
 * @param last the failure of the last round, if it failed
 */
export function tooManyRounds(path: string, repeat: Repeat, last: Failure | undefined): Failure {
  const { while: when, max = FLOW_LIMITS.roundsDefault } = repeat;
  const finding = `After ${max} rounds of ${path}, its condition is still true: ${when}`;
  if (last === undefined) return { type: TYPE, detail: finding };
  const { name, message, code } = errorOfFailure(last);
  const detail = `${finding}. The last error was ${name}: ${message}`;
  const cause = last.error ?? { name, message, stack: '' };
  const stack = `${TYPE}: ${detail}`;
  const error = { name: TYPE, message: detail, stack, cause, ...(code !== undefined && { code }) };
  return { type: TYPE, detail, error };
}
