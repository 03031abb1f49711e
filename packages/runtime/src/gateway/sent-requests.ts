/**
 * Reconstructs a segment's unsafe requests and their outcomes from its records. The gateway has the records
 * of every run, and the controller has the records of accepted runs.
 */
import type { ResponseRecord } from '../ports/fetch-service.ts';
import type { SegmentRequests } from '../protocol/values/request-log.ts';

export class SentRequests {
  readonly #byOrdinal = new Map<number, SegmentRequests['requests'][number]>();
  readonly #results = new Map<string, string>();

  /**
   * Accepts records in any order, except that a response must not be passed in an earlier call than its
   * intent.
   */
  note(records: readonly ResponseRecord[]): void {
    for (const { ordinal, unsafe, intent, returned } of records) {
      if (returned !== undefined) this.#results.set(returned.node, returned.value);
      if (intent === undefined || unsafe === undefined || this.#byOrdinal.has(ordinal)) continue;
      const [{ node, method }, { url, idempotencyKey: key }] = [unsafe, intent];
      this.#byOrdinal.set(ordinal, {
        node,
        method,
        url,
        key,
        outcome: 'unanswered',
        delivery: 'unknown',
      });
    }
    for (const { ordinal, intent, outcome } of records) {
      const sent = intent === undefined ? this.#byOrdinal.get(ordinal) : undefined;
      if (sent === undefined) continue;
      sent.outcome = outcome.type === 'error' ? outcome.code : outcome.status;
      sent.delivery = outcome.delivery;
    }
  }

  /** Call for a request that is not sent after all. */
  forget(ordinal: number): void {
    this.#byOrdinal.delete(ordinal);
  }

  all(): SegmentRequests {
    const inOrder = [...this.#byOrdinal].toSorted(([a], [b]) => a - b);
    return { requests: inOrder.map(([, one]) => ({ ...one })), results: [...this.#results] };
  }
}
