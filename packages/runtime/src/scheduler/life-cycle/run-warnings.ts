/**
 * The scheduler's lines in a run's log: for requests that may have been repeated, for calls that ran again one
 * after another, for a stream that holds others up, and for a cancellation that waits.
 */
import type { EmittedEvent } from '@stormglass/contract';
import { type Key, localName, topNodeOf } from '@stormglass/core';
import { linesOfFindings } from '../../protocol/values/request-findings.ts';
import type { MessageOf } from '../../protocol/role-message.ts';
import type { RequestFinding } from '../../protocol/values/keyed-requests.ts';
import type { InvocationAnswer } from '../../protocol/values/request-identity.ts';
import type { Invocation } from '../state/invocation.ts';
import { cancelsAtFailure } from './pending-cancellation.ts';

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

/** The lines that give a run the mark `repeated-request`: one for each host. */
export function requestWarnings(
  invocation: Invocation,
  { abandoned, findings = [] }: MessageOf<'scheduler.outbound-ended'>,
): Warning[] {
  // An abandoned request is open too, and its warning can name the cause.
  const isTold = ({ kind, host }: RequestFinding): boolean =>
    kind === 'open' && abandoned.some((one) => one.host === host);
  const judged = linesOfFindings(findings.filter((one) => !isTold(one)));
  const hosts = new Set(judged.map(({ repeatedRequest }) => repeatedRequest.host));
  const others = abandoned.filter(({ host }) => !hosts.has(host));
  return [
    ...judged.map((one) => ({ ...lineOf(invocation, one.node, one.text), ...one })),
    ...abandonedWarnings(invocation, others),
  ];
}

function abandonedWarnings(
  invocation: Invocation,
  abandoned: MessageOf<'scheduler.outbound-ended'>['abandoned'],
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
    const text = first.wasInterrupted
      ? `A fault has interrupted a ${first.method} of ${first.node}${more} to ${host}, and the run has gone ` +
        'on without knowing its outcome. The service may have acted twice. Send cloud.invocation.key as an ' +
        'idempotency key, or first ask the service whether it has acted.'
      : `An abandoned attempt has sent a ${first.method} of ${first.node}${more} to ${host}, which the last ` +
        `attempt did not make in the same way. ${cause} The service may have acted on both attempts. ${ofKey}` +
        'Keep the time and random values out of URL and body, ' +
        'and send cloud.invocation.key as an idempotency key.';
    const repeatedRequest = { host, key: key && localName(key) };
    return [{ ...lineOf(invocation, first.node, text), repeatedRequest }];
  });
}

/** The answer tells the controller of the mark `repeated-request`, since that reads no log. */
export function withMarkOf(
  warnings: readonly Warning[],
  answer: InvocationAnswer,
): InvocationAnswer {
  const { repeatedRequest, node = '' } = warnings.find((one) => one.repeatedRequest) ?? {};
  return repeatedRequest === undefined
    ? answer
    : { ...answer, repeatedRequest: { host: repeatedRequest.host, node } };
}

export function sequenceWarning(invocation: Invocation, key: Key): Warning {
  const { nodes } = invocation.plan.dag;
  const node = nodes.find(({ each }) => each !== undefined) ?? nodes[0];
  const text =
    `Calls of this run wrote ${quoted(key)} side by side, so all its calls ran again, one after another. ` +
    'Update the key once, in a node before or after them, or give each call its own key, or use cloud.merge.';
  return lineOf(invocation, node?.id ?? '', text);
}

export const heldLockWarning = (invocation: Invocation, node: string, key: Key): Warning =>
  lineOf(
    invocation,
    node,
    `This stream has held the lock of ${quoted(key)} for over a second, so other updates of that key wait ` +
      'for its end. Call cloud.commit() after the update to free the key.',
  );

export const shieldWarning = (invocation: Invocation, node: string): Warning =>
  lineOf(
    invocation,
    node,
    `A cancellation waits, since ${node} has a shield and has begun. It takes effect at the next ` +
      (cancelsAtFailure(invocation)
        ? 'checkpoint, or when the run fails. A run that succeeds before that stays so.'
        : 'checkpoint. If the run ends before that, it keeps its outcome.'),
  );
