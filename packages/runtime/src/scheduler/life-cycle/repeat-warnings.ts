/**
 * The lines that a run's log gets when its calls have run again: for requests that its last attempt has not
 * made, and for calls that then ran one after another.
 */
import type { EmittedEvent } from '@stormglass/contract';
import { type Key, localName, topNodeOf } from '@stormglass/core';
import type { UnsafeRequest } from '../../protocol/values/outbound.ts';
import type { Invocation } from '../state/invocation.ts';

type Warning = Extract<EmittedEvent, { kind: 'log' }>;

const HOSTS_MAX = 5;

const quoted = (key: Key): string => JSON.stringify(localName(key));

const lineOf = (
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

/** One line for each host. */
export function abandonedWarnings(
  invocation: Invocation,
  abandoned: readonly UnsafeRequest[],
): Warning[] {
  const { conflictKeys, attempt } = invocation;
  const { lost, sideBySideKey } = invocation.contention;
  const key = lost?.key ?? sideBySideKey ?? conflictKeys.values().next().value;
  const cause =
    key === undefined
      ? (attempt.restart?.cause ?? 'The run was interrupted.')
      : `The run began again after a conflict on ${quoted(key)}.`;
  const ofKey =
    key === undefined
      ? ''
      : `Read or update ${quoted(key)} before the first request, ` +
        'and let its other writers use cloud.update. ';
  const byHost = Map.groupBy(abandoned, ({ host }) => host);
  return [...byHost].slice(0, HOSTS_MAX).flatMap(([host, [first, ...others]]) => {
    if (first === undefined) return [];
    const more = others.length === 0 ? '' : ` and ${others.length} more`;
    const text =
      `An abandoned attempt has sent a ${first.method} of ${first.node}${more} to ${host}, which the last ` +
      `attempt did not make in the same way. ${cause} The service may have acted on both attempts. ${ofKey}` +
      'Keep the time and random values out of URL and body, ' +
      'and send cloud.invocation.key as an idempotency key.';
    const repeatedRequest = { host, key: key && localName(key) };
    return [{ ...lineOf(invocation, first.node, text), repeatedRequest }];
  });
}

export function sequenceWarning(invocation: Invocation, key: Key): Warning {
  const { nodes } = invocation.plan.dag;
  const node = nodes.find(({ each }) => each !== undefined) ?? nodes[0];
  const text =
    `Calls of this run wrote ${quoted(key)} side by side, so all its calls ran again, one after another. ` +
    'Update the key once, in a node before or after them, or give each call its own key, or use cloud.merge.';
  return lineOf(invocation, node?.id ?? '', text);
}
