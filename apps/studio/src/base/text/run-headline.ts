/** The sentence about a run that stands over the editor's canvas. Pure. */
import type { InvocationStatus } from '@stormglass/contract';
import { countText } from './format-amount.ts';
import { namesText } from './phrases.ts';
import { failureHeadline, type RunFailure } from './run-failure.ts';

interface HeadlineFacts {
  readonly status: InvocationStatus['status'];
  readonly failure: RunFailure | undefined;
  readonly refusal?: string | undefined;
  readonly waitsAt: readonly string[];
  readonly reads: number;
  readonly hits: number;
}

export const RUN_WORDS = {
  running: 'Running',
  suspended: 'Waiting',
  succeeded: 'Done',
  failed: 'Failed',
  cancelled: 'Cancelled',
} as const;

export const heldHeadline = ({ node }: RunFailure): string =>
  `${node} has stopped at a request that was not sent.`;

export function runHeadlineOf(facts: HeadlineFacts): string {
  const { status, failure, refusal, waitsAt, reads, hits } = facts;
  if (failure?.type === 'request-held') return heldHeadline(failure);
  if (failure !== undefined) {
    const cause = failure.thrown === undefined ? failure.detail : failureHeadline(failure);
    return `${failure.node ?? 'The run'} failed: ${cause}`;
  }
  if (refusal !== undefined) return `${RUN_WORDS[status]}. ${refusal}.`;
  if (status === 'suspended' && waitsAt.length > 0) return `Waiting at ${namesText(waitsAt)}.`;
  const cache = ` ${hits.toLocaleString('en')} of ${countText(reads, 'read')} hit a cache.`;
  return `${RUN_WORDS[status]}.${reads === 0 ? '' : cache}`;
}
