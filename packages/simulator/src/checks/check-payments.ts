/**
 * Compares what the service that counts has got with the runs' marks
 * (docs/protocol.md#requests-of-functions).
 */
import { segmentOfId } from '@stormglass/core';
import type { SimHistory } from '../history/history.ts';
import type { PaymentEntry } from '../history/service-entries.ts';
import type { Scenario } from '../schedule/scenario.ts';
import { LATE_ORDER, ORDER } from '../schedule/tries.ts';
import type { Violation } from './violation.ts';

/** @param scenario only its network counts */
export function checkPayments(
  history: SimHistory,
  { network }: Pick<Scenario, 'network'>,
): readonly Violation[] {
  const payments = history.filter((entry) => entry.kind === 'payment');
  if (payments.length === 0) return [];
  const isCalm =
    (network.lossShare ?? 0) === 0 && history.every(({ kind }) => kind !== 'disturbance');
  const marked = new Set(history.flatMap((entry) => (entry.kind === 'marked' ? entry.run : [])));
  const answers = history.filter((entry) => entry.kind === 'answer');
  const violations: Violation[] = [];
  const broken = (kind: string, sentence: string): void => void violations.push({ kind, sentence });
  const callOf = ({ run, path }: PaymentEntry): string => `${path} of ${segmentOfId(run).run}`;
  for (const [key, same] of Map.groupBy(payments, ({ idempotencyKey }) => idempotencyKey)) {
    const calls = [...new Set(same.map(callOf))];
    if (calls.length > 1) broken('shared-key', `${calls.join(' and ')} have the one key "${key}"`);
  }
  // Only two runs that each pay more than once can hold one lock and need the other's.
  const payingInSteps = [...Map.groupBy(payments, ({ run }) => run)]
    .filter(([, own]) => new Set(own.map(({ path }) => path)).size > 1)
    .map(([run]) => run);
  const mayHaveYielded = (run: string): boolean =>
    marked.has(run) && payingInSteps.includes(run) && payingInSteps.length > 1;
  const repeaters = new Set<string>();
  for (const [call, copies] of Map.groupBy(payments, ({ run, path }) => `${path} of ${run}`)) {
    const [{ run } = { run: '' }, second] = copies;
    if (second === undefined) continue;
    repeaters.add(run);
    const paid = `${call} has paid ${copies.map(({ body }) => body).join(' and ')}`;
    // The records of an accepted run may be lost with its server. Any other run ends with them.
    const isOrder = run.startsWith(ORDER);
    if (new Set(copies.map(({ idempotencyKey }) => idempotencyKey)).size > 1)
      broken('changed-key', `${paid}, with different keys`);
    if ((isOrder || isCalm) && new Set(copies.map(({ body }) => body)).size < copies.length)
      broken('paid-again', `${paid}: an equal request was sent again`);
    else if (isCalm && !run.startsWith(LATE_ORDER) && !mayHaveYielded(run))
      broken(
        'paid-before-conflict',
        `${paid}, though it had read the key before, and met no fault`,
      );
    if (isOrder && !marked.has(run) && answers.some(({ invocation }) => invocation === run))
      broken('unmarked-repeat', `${paid}, and its run has no mark`);
  }
  // A run that fails may have paid only in an attempt before its last.
  for (const { invocation, failure } of answers) {
    const isAnswerOfOwn = payments.every(
      ({ run }) => run === invocation || !run.startsWith(`${invocation}~`),
    );
    if (
      failure === undefined &&
      isAnswerOfOwn &&
      marked.has(invocation) &&
      !repeaters.has(invocation)
    )
      broken('needless-mark', `${invocation} is marked, and each of its calls has paid once`);
  }
  return violations;
}
