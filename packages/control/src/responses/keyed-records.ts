/**
 * The records of one segment's keyed requests. The controller uses them to determine what a checkpoint
 * commits.
 */
import { type ResponseRecord, tryNumberOf } from '@stormglass/runtime';

export class KeyedRecords {
  #records: ResponseRecord[] = [];
  /** By ordinal, whether the request's response may be reused. */
  readonly #keepsResponse = new Map<number, boolean>();
  #nextTry: number | undefined;

  /** The number for the segment's next try; `undefined` if it has no such records. */
  get nextTry(): number | undefined {
    return this.#nextTry;
  }

  get all(): readonly ResponseRecord[] {
    return this.#records;
  }

  /**
   * Records may come in any order within a call, but a response must not come in an earlier call than its
   * intent.
   */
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

  /** Call for a request that is not sent after all. */
  forget(ordinal: number): void {
    this.#records = this.#records.filter((record) => record.ordinal !== ordinal);
    this.#keepsResponse.delete(ordinal);
  }
}
