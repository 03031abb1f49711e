/**
 * Adds the `repeated-request` mark to a segment's answer and to the run's log. The mark reports the repeat
 * guard's findings, and requests without an idempotency key that an earlier attempt abandoned
 * (docs/internals/runs.md#accounting).
 */
import { localName, topNodeOf } from '@stormglass/core';
import { MARKED_HOSTS_MAX } from '../../limits.ts';
import type { MessageOf } from '../../protocol/role-message.ts';
import type { Findings } from '../../protocol/values/keyed-requests.ts';
import {
  harmlessRemedy,
  keylessCaseOf,
  type MarkLine,
  marksOfFindings,
  withdrawalText,
} from '../../protocol/values/request-findings.ts';
import type { InvocationAnswer } from '../../protocol/values/request-identity.ts';
import type { Invocation } from '../state/invocation.ts';
import { logLineOf, quoted, type Warning } from './run-warnings.ts';

type Ended = MessageOf<'scheduler.outbound-ended'>;
type Abandoned = Ended['abandoned'][number];

const NO_FINDINGS: Findings = { mismatches: [], unaccounted: [], withdrawn: [] };

/** The key whose conflict restarted the run, if any. */
function conflictKeyOf({ contention, conflictKeys }: Invocation) {
  return contention.lost?.key ?? contention.sideBySideKey ?? conflictKeys.values().next().value;
}

function abandonedText(invocation: Invocation, first: Abandoned, others: number): string {
  const request = `a ${first.method} of ${first.node}${others === 0 ? '' : ` and ${others} more`} to ${first.host}`;
  if (first.wasInterrupted === true)
    return (
      `A fault interrupted ${request}, and the run continued without knowing its outcome. ` +
      'The service may have acted twice. Send an idempotency ' +
      `key${first.hasAskedFirst === true ? '' : ', or first ask the service whether it has acted'}.`
    );
  const key = conflictKeyOf(invocation);
  const cause =
    key === undefined
      ? (invocation.attempt.restart?.cause ?? 'The run was interrupted.')
      : `The run restarted after a conflict on ${quoted(key)}.`;
  const ofKey =
    key === undefined
      ? ''
      : `Read or update ${quoted(key)} before the first request, and let its other writers use cloud.update. `;
  return (
    `An abandoned attempt sent ${request}, which the last attempt did not make in the same ` +
    `way. ${cause} The service may have acted on both attempts. ${ofKey}Keep the time and ` +
    'random values out of the URL and the ' +
    `body${first.isKeyed === true ? '.' : ', and send an idempotency key.'}`
  );
}

/** @param judged the repeat guard's mark for the same host */
function withAbandoned(
  invocation: Invocation,
  all: readonly Abandoned[],
  judged: MarkLine | undefined,
): MarkLine | undefined {
  const keyless = all.filter(({ isKeyed }) => isKeyed !== true);
  // A request with an idempotency key counts only if the repeat guard reported it. In that case the restart
  // explains it better than the guard's own message.
  const [first, ...others] = keyless.length > 0 || judged?.line === undefined ? keyless : all;
  if (first === undefined) return judged;
  const { host } = first;
  const node = topNodeOf(first.node);
  const text = `${abandonedText(invocation, first, others.length)} ${harmlessRemedy(host)}`;
  const own = keyless.length > 0 ? [keylessCaseOf(invocation.id)] : [];
  const key = conflictKeyOf(invocation);
  const isFinal = keyless.length > 0 || judged?.line?.repeatedRequest !== undefined;
  return {
    mark: {
      host,
      node,
      message: text,
      cases: [...(judged?.mark.cases ?? []), ...own],
      isAbandoned: true,
    },
    line: {
      level: 'warn',
      node,
      text,
      ...(isFinal && { repeatedRequest: { host, key: key && localName(key) } }),
    },
  };
}

export function markedAnswer(
  invocation: Invocation,
  answer: InvocationAnswer,
  { abandoned, findings = NO_FINDINGS }: Ended,
): { readonly answer: InvocationAnswer; readonly lines: readonly Warning[] } {
  const { mismatches, unaccounted, withdrawn } = findings;
  // Only the controller knows whether a retry or a failure handler will take over a failed run's requests.
  const [own, open] = answer.failure === undefined ? [unaccounted, []] : [[], unaccounted];
  const judged = marksOfFindings({ mismatches, unaccounted: own }, answer.checkpoint !== undefined);
  const byHost = new Map<string, MarkLine | undefined>(judged.map((one) => [one.mark.host, one]));
  // A mismatch that may be withdrawn cannot stand in for the abandoned requests of its host.
  const mismatched = new Set(
    mismatches.flatMap(({ host, clearedBy }) => (clearedBy === undefined ? host : [])),
  );
  for (const [host, all] of Map.groupBy(abandoned, (one) => one.host))
    if (!mismatched.has(host)) byHost.set(host, withAbandoned(invocation, all, byHost.get(host)));
  const marked = [...byHost.values()].filter((one) => one !== undefined).slice(0, MARKED_HOSTS_MAX);
  const lines = marked.flatMap(({ line }) =>
    line ? { ...logLineOf(invocation, line.node, line.text), ...line } : [],
  );
  const openMarks = marksOfFindings({ mismatches: [], unaccounted: open }, false);
  const withdrawal: Warning = {
    ...logLineOf(invocation, '', withdrawalText(withdrawn)),
    node: undefined,
    level: 'info',
  };
  return {
    lines: withdrawn.length > 0 ? [...lines, withdrawal] : lines,
    answer: {
      ...answer,
      ...(marked.length > 0 && { marks: marked.map(({ mark }) => mark) }),
      ...(withdrawn.length > 0 && { withdrawn }),
      ...(openMarks.length > 0 && { openMarks: openMarks.map(({ mark }) => mark) }),
    },
  };
}
