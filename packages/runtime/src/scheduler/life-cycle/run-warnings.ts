/**
 * Builds the warnings that the scheduler adds to a run's log: for calls that were rerun sequentially, a
 * stream that holds a lock for long, and a deferred cancellation.
 */
import type { EmittedEvent } from '@stormglass/contract';
import { type Key, localName, topNodeOf } from '@stormglass/core';
import type { Invocation } from '../state/invocation.ts';

export type Warning = Extract<EmittedEvent, { kind: 'log' }>;

const quoted = (key: Key): string => JSON.stringify(localName(key));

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
