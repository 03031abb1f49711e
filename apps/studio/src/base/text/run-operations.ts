/** The words for a run's status, and the sentence about its requests, writes and reads. Pure. */
import { countText } from './format-amount.ts';
import { capital, namesText } from './phrases.ts';

export interface RunOperations {
  readonly requests: readonly {
    readonly method: string;
    readonly url: string;
    /** A dry run sends every request that it does not hold. */
    readonly notSent?: string | undefined;
    /** `unknown` if it was sent, and no response came. */
    readonly delivery?: string | undefined;
  }[];
  /** Oldest first. */
  readonly written: readonly { readonly key: string; readonly operation: string }[];
  readonly read: readonly string[];
  readonly isDryRun: boolean;
}

export const RUN_WORDS = {
  running: 'Running',
  suspended: 'Waiting',
  succeeded: 'Done',
  failed: 'Failed',
  cancelled: 'Cancelled',
} as const;

function requestsText(requests: RunOperations['requests']): string {
  const [method = '', other] = new Set(requests.map((request) => request.method));
  const { host, pathname = '/' } = URL.parse(requests[0]?.url ?? '') ?? {};
  if (requests.length === 1) return `${method} ${pathname === '/' ? host : pathname}`;
  return countText(requests.length, other === undefined ? `${method} request` : 'request');
}

function keysText(keys: readonly string[]): string {
  const distinct = [...new Set(keys)];
  return distinct.length === 1 ? distinct.join('') : countText(distinct.length, 'key');
}

/** The run's requests, which cannot be undone, and then its writes and reads. Empty without any. */
export function operationsText({ requests, written, read, isDryRun }: RunOperations): string {
  const [write, remove] = isDryRun ? ['would write', 'would delete'] : ['wrote', 'deleted'];
  const { sent, unanswered, held, reused } = Object.groupBy(requests, ({ notSent, delivery }) => {
    if (notSent === undefined) return delivery === 'unknown' ? 'unanswered' : 'sent';
    return notSent === 'recorded' && !isDryRun ? 'reused' : 'held';
  });
  // The last write of a key decides whether the run leaves a value in it.
  const last = new Map(written.map(({ key, operation }) => [key, operation]));
  const { kept, deleted } = Object.groupBy(last.keys(), (key) =>
    last.get(key) === 'delete' ? 'deleted' : 'kept',
  );
  const operations = [
    ...(unanswered ? [`got no answer to ${requestsText(unanswered)}`] : []),
    ...(sent ? [`sent ${requestsText(sent)}`] : []),
    ...(reused ? [`reused the response to ${requestsText(reused)}`] : []),
    ...(held ? [`would send ${requestsText(held)}`] : []),
    ...(kept ? [`${write} ${keysText(kept)}`] : []),
    ...(deleted ? [`${remove} ${keysText(deleted)}`] : []),
    ...(read.length > 0 ? [`read ${keysText(read)}`] : []),
  ];
  return operations.length === 0 ? '' : `${capital(namesText(operations))}.`;
}
