/**
 * Builds the warnings that the scheduler adds to a run's log: for calls that were rerun sequentially, a
 * stream that holds a lock for long, a deferred cancellation, and a key listing that was not read to the end.
 */
import type { EmittedEvent } from '@stormglass/contract';
import {
  type Key,
  KEY_PAGE_SIZE_DEFAULT,
  localName,
  type Session,
  topNodeOf,
} from '@stormglass/core';
import { unfinishedPrefixesOf } from '../../protocol/values/page-receipts.ts';
import type { Invocation } from '../state/invocation.ts';

export type Warning = Extract<EmittedEvent, { kind: 'log' }>;

export const quoted = (key: Key): string => JSON.stringify(localName(key));

export const logLineOf = (
  { id, attempt, request, workers }: Invocation,
  node: string,
  text: string,
): Warning => ({
  kind: 'log',
  space: request.space,
  invocation: id,
  attempt: attempt.number,
  node: topNodeOf(node),
  worker: workers[0] ?? '',
  level: 'warn',
  text,
});

export function sequenceWarning(invocation: Invocation, key: Key): Warning {
  const { nodes } = invocation.plan.dag;
  const node = nodes.find(({ each }) => each !== undefined) ?? nodes[0];
  const text =
    `Calls of this run wrote ${quoted(key)} concurrently, so all its calls ran again, one ` +
    'after another. Update the key once, in a node before or after them, or give each call ' +
    'its own key, or use cloud.merge.';
  return logLineOf(invocation, node?.id ?? '', text);
}

const PAGE_WARNINGS_MAX = 3;

/**
 * Warns about key listings whose next page was never read. There are no warnings at a checkpoint, because a
 * later segment may still read the page.
 */
export function unreadPageWarnings(invocation: Invocation, session: Session): readonly Warning[] {
  if (session.receipts === undefined || invocation.attempt.results.checkpoint !== undefined)
    return [];
  return unfinishedPrefixesOf(session)
    .slice(0, PAGE_WARNINGS_MAX)
    .map((prefix) => {
      const text =
        `cloud.list(${JSON.stringify(prefix)}) returned a full page of ${KEY_PAGE_SIZE_DEFAULT} names, and the run did not read ` +
        'the next page, so it may have missed keys. Pass the last name as "after" until a page is shorter, ' +
        'or state a "limit" if one page is enough.';
      return { ...logLineOf(invocation, '', text), node: undefined };
    });
}

export const heldLockWarning = (invocation: Invocation, node: string, key: Key): Warning =>
  logLineOf(
    invocation,
    node,
    `This stream has held the lock of ${quoted(key)} for over a second, so other updates of ` +
      'that key must wait until the stream ends. Call cloud.commit() after the update to ' +
      'release the lock.',
  );

export const shieldWarning = (invocation: Invocation, node: string): Warning =>
  logLineOf(
    invocation,
    node,
    `The cancellation is delayed, because ${node} has a shield and has already started. It ` +
      'takes effect at the next checkpoint, or when the run fails. If the run succeeds first, ' +
      'it stays succeeded.',
  );
