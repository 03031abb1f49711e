/** The sentence about a run that stands over the editor's canvas. Pure. */
import type { InvocationStatus } from '@stormglass/contract';
import { countText } from './format-amount.ts';
import { capital, namesText } from './phrases.ts';
import { failureHeadline, type RunFailure } from './run-failure.ts';

interface HeadlineFacts {
  readonly status: InvocationStatus['status'];
  readonly failure: RunFailure | undefined;
  readonly refusal?: string | undefined;
  /** The words of the block that has failed. */
  readonly block?: string | undefined;
  readonly waitsAt: readonly string[];
  readonly requests: readonly { readonly method: string; readonly url: string }[];
  /** Oldest first. */
  readonly written: readonly { readonly key: string; readonly operation: string }[];
  readonly read: readonly string[];
  readonly isDryRun: boolean;
  /** Such as `1 of 5 items failed`. */
  readonly shortfall?: string | undefined;
}

export const RUN_WORDS = {
  running: 'Running',
  suspended: 'Waiting',
  succeeded: 'Done',
  failed: 'Failed',
  cancelled: 'Cancelled',
} as const;

/** `undefined` unless the run has stopped itself. The long reason then stands below the headline. */
export function stoppedHeadline({ type, node = 'The run' }: RunFailure): string | undefined {
  if (type === 'request-held') return `${node} stopped at a request that was not sent.`;
  return type === 'retry-does-not-fit'
    ? `${node} stopped: it does not match what the run did before.`
    : undefined;
}

function requestsText(requests: HeadlineFacts['requests']): string {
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
function operationsText({ requests, written, read, isDryRun }: HeadlineFacts): string {
  const [send, write, remove] = isDryRun
    ? ['would send', 'would write', 'would delete']
    : ['sent', 'wrote', 'deleted'];
  // The last write of a key decides whether the run leaves a value in it.
  const last = new Map(written.map(({ key, operation }) => [key, operation]));
  const { kept, deleted } = Object.groupBy(last.keys(), (key) =>
    last.get(key) === 'delete' ? 'deleted' : 'kept',
  );
  const operations = [
    ...(requests.length > 0 ? [`${send} ${requestsText(requests)}`] : []),
    ...(kept ? [`${write} ${keysText(kept)}`] : []),
    ...(deleted ? [`${remove} ${keysText(deleted)}`] : []),
    ...(read.length > 0 ? [`read ${keysText(read)}`] : []),
  ];
  return operations.length === 0 ? '' : ` ${capital(namesText(operations))}.`;
}

export function runHeadlineOf(facts: HeadlineFacts): string {
  const { status, failure, refusal, waitsAt } = facts;
  const stopped = failure && stoppedHeadline(failure);
  if (stopped !== undefined) return stopped;
  if (facts.block !== undefined) return `${facts.block} failed: ${failure?.thrown?.message}`;
  if (failure !== undefined) {
    const cause = failure.thrown === undefined ? failure.detail : failureHeadline(failure);
    return `${failure.node ?? 'The run'} failed: ${cause}`;
  }
  if (refusal !== undefined) return `${RUN_WORDS[status]}. ${refusal}.`;
  if (status === 'suspended' && waitsAt.length > 0) return `Waiting at ${namesText(waitsAt)}.`;
  if (status === 'succeeded' && facts.shortfall !== undefined)
    return `Done, but ${facts.shortfall}.${operationsText(facts)}`;
  return `${RUN_WORDS[status]}.${status === 'succeeded' ? operationsText(facts) : ''}`;
}
