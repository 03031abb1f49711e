/**
 * The outcome that the bridge reports for a call.
 */
import { isProblemType } from '@stormglass/core';
import type { Outcome } from '@stormglass/runtime';
import type { ActiveCall } from './active-call.ts';
import { functionFailure } from './entry-failure.ts';
import { fileNameOf, parseThrown, thrownError } from './thrown-error.ts';

/**
 * Decodes the arguments of the bridge's `settle`. For `threw`, `texts` holds the thrown value as JSON
 * and, if the platform created the error, the problem type.
 */
export function settledOutcome(
  active: ActiveCall,
  tag: string,
  texts: readonly (string | undefined)[],
): Outcome {
  if (tag === 'returned') return { status: 'returned', value: texts[0] };
  const [thrown = '', type] = texts;
  const { definition } = active.call;
  const error = thrownError(parseThrown(thrown), fileNameOf(definition));
  const { message } = error;
  const failure = functionFailure(definition, error);
  if (!isProblemType(type)) return { status: 'failed', failure };
  const refused = active.lastRefusal;
  const fields = refused?.type === type && refused.detail === message ? refused : {};
  return { status: 'failed', failure: { ...failure, ...fields, type, detail: message } };
}
