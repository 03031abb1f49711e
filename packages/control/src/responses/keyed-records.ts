/**
 * The controller's side of the judge (docs/internals/runs.md#the-judge): the records of one segment's keyed
 * requests, and what follows from them at a checkpoint, or at an end that no scheduler has told.
 */
import {
  attemptTagOf,
  type InvocationAnswer,
  KeyedRequests,
  linesOfFindings,
  NO_KEYED_REQUESTS,
  type ResponseRecord,
  tryNumberOf,
} from '@stormglass/runtime';

export class KeyedRecords {
  readonly #records: ResponseRecord[] = [];
  /** By ordinal, whether the request's response may be lent. */
  readonly #keepsResponse = new Map<number, boolean>();
  #nextTry: number | undefined;

  /** The number for the segment's next try; `undefined` if it has no such records. */
  get nextTry(): number | undefined {
    return this.#nextTry;
  }

  get all(): readonly ResponseRecord[] {
    return this.#records;
  }

  /** Takes records in any order, but no response before the call with its intent. */
  note(records: readonly ResponseRecord[]): void {
    for (const record of records) {
      const { keyed } = record.intent ?? {};
      const { attempt } = keyed ?? record.claim ?? {};
      if (attempt === undefined) continue;
      this.#records.push(record);
      this.#nextTry = Math.max(this.#nextTry ?? 0, tryNumberOf(attempt) + 1);
      if (keyed !== undefined)
        this.#keepsResponse.set(record.ordinal, keyed.request.keepsResponse === true);
    }
    for (const record of records) {
      const keeps =
        record.intent === undefined ? this.#keepsResponse.get(record.ordinal) : undefined;
      const { outcome } = record;
      if (keeps === undefined) continue;
      const isWhole = keeps || outcome.type === 'error';
      this.#records.push(isWhole ? record : { ...record, outcome: { ...outcome, body: '' } });
    }
  }
}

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
