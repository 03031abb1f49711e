/**
 * Adds the repeat guard's findings to a segment's answer and to the run's log, as the mark `repeated-request`
 * (docs/internals/runs.md#accounting).
 */
import type { MessageOf } from '../../protocol/role-message.ts';
import type { Findings } from '../../protocol/values/keyed-requests.ts';
import { marksOfFindings, withdrawalText } from '../../protocol/values/request-findings.ts';
import type { InvocationAnswer } from '../../protocol/values/request-identity.ts';
import { conflictKeyOf, type Invocation } from '../state/invocation.ts';
import { logLineOf, type Warning } from './run-warnings.ts';

const NO_FINDINGS: Findings = { mismatches: [], unaccounted: [], withdrawn: [] };

export function markedAnswer(
  invocation: Invocation,
  answer: InvocationAnswer,
  { findings = NO_FINDINGS }: MessageOf<'scheduler.outbound-ended'>,
): { readonly answer: InvocationAnswer; readonly lines: readonly Warning[] } {
  const { mismatches, unaccounted, withdrawn } = findings;
  // Only the controller knows whether a retry or a failure handler will take over a failed run's requests.
  const [own, open] = answer.failure === undefined ? [unaccounted, []] : [[], unaccounted];
  const { cause } = invocation.attempt.restart ?? {};
  const restart =
    cause === undefined ? undefined : { cause, conflictKey: conflictKeyOf(invocation) };
  const continues = answer.checkpoint !== undefined;
  const marked = marksOfFindings({ mismatches, unaccounted: own }, continues, restart);
  const lines = marked.flatMap(({ line }) =>
    line ? { ...logLineOf(invocation, line.node, line.text), ...line } : [],
  );
  const openMarks = marksOfFindings({ mismatches: [], unaccounted: open }, false, restart);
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
