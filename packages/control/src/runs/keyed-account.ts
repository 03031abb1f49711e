/**
 * The controller's side of the judge (docs/internals/runs.md#the-judge): it reads a segment's records at a
 * checkpoint, or at an end that no scheduler has told.
 */
import {
  attemptTagOf,
  type InvocationAnswer,
  KeyedRequests,
  linesOfFindings,
  NO_KEYED_REQUESTS,
  type ResponseRecord,
} from '@stormglass/runtime';

type End = Pick<InvocationAnswer, 'attempts' | 'tryNumber' | 'checkpoint' | 'failure'>;

/**
 * `undefined` if neither the segment nor one before it has left a keyed request.
 * @param earlier the text that the segment has begun with
 */
export function accountOf(
  earlier: string | undefined,
  records: readonly ResponseRecord[] = [],
  { attempts, tryNumber, checkpoint, failure }: End,
) {
  if (earlier === undefined && records.length === 0) return undefined;
  const requests = new KeyedRequests(earlier);
  requests.noteSaved(records);
  const attempt = attemptTagOf(tryNumber, attempts);
  const end = { attempt, checkpoint, hasFailed: failure !== undefined };
  return {
    /** The text for the next segment or a retry; `undefined` if nothing is left. */
    text: (): string | undefined => {
      const text = requests.textAfter(end);
      return text === NO_KEYED_REQUESTS ? undefined : text;
    },
    warnings: () => linesOfFindings(requests.findingsAt(end)),
  };
}
