/**
 * Reads the receipts in an answer (docs/internals/runs.md#accounting).
 */

const OF_ANSWER = ' acted';

/** The ids of the requests that have taken effect, and whose responses these receipts are for. */
export const answeredIn = (receipts: readonly string[]): string[] =>
  receipts.flatMap((one) =>
    one.endsWith(OF_ANSWER) && !one.startsWith(OF_LOST_WORK) ? one.slice(0, -OF_ANSWER.length) : [],
  );

const OF_LOST_WORK = 'lost ';

/** The receipt of a call that has left work undone after its response, as when `waitUntil` rejects. */
export const receiptOfLostWork = (node: string): string => OF_LOST_WORK + node;

/** The paths of those calls. */
export const lostWorkIn = (receipts: Iterable<string>): string[] =>
  [...receipts].flatMap((one) =>
    one.startsWith(OF_LOST_WORK) ? one.slice(OF_LOST_WORK.length) : [],
  );
