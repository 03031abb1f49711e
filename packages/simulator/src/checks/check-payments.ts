/**
 * Compares what the service that counts has received with the runs' marks
 * (docs/internals/runs.md#requests-of-functions).
 */
import { type Key, segmentOfId } from '@stormglass/core';
import { LOCK_EXTENSION_MS } from '@stormglass/runtime';
import type { SimHistory } from '../history/history.ts';
import type { PaymentEntry } from '../history/service-entries.ts';
import type { Scenario } from '../schedule/scenario.ts';
import { isOrder, LATE_ORDER, stepOfTry } from '../schedule/tries.ts';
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
  const isExplained = (run: string, copies: readonly PaymentEntry[]): boolean => {
    const unyielded = copies
      .slice(1)
      .filter((copy, at) => !hasYielded(history, copies[at] ?? copy, copy));
    // The tries of one request share their locks, and one of them commits.
    const isOvertaken = answers.some(
      ({ invocation, failure }) =>
        failure === undefined && invocation !== run && stepOfTry(invocation) === stepOfTry(run),
    );
    return marked.has(run) && unyielded.length <= (isOrder(run) && isOvertaken ? 1 : 0);
  };
  const repeaters = new Set<string>();
  for (const [call, copies] of Map.groupBy(payments, ({ run, path }) => `${path} of ${run}`)) {
    const [{ run } = { run: '' }, second] = copies;
    if (second === undefined) continue;
    repeaters.add(run);
    const paid = `${call} has paid ${copies.map(({ body }) => body).join(' and ')}`;
    if (new Set(copies.map(({ idempotencyKey }) => idempotencyKey)).size > 1)
      broken('changed-key', `${paid}, with different keys`);
    // The records of an accepted run may be lost with its server. Any other run ends with them.
    if ((isOrder(run) || isCalm) && new Set(copies.map(({ body }) => body)).size < copies.length)
      broken('paid-again', `${paid}: an equal request was sent again`);
    else if (isCalm && !run.startsWith(LATE_ORDER) && !isExplained(run, copies))
      broken(
        'paid-before-conflict',
        `${paid}, though it had read the key before, and met no fault`,
      );
    if (isOrder(run) && !marked.has(run) && isAnsweredByItsServer(history, run))
      broken('unmarked-repeat', `${paid}, and its run has no mark`);
  }
  // A run that fails may have paid only in an attempt before its last.
  for (const { invocation, failure } of answers) {
    const isAnswerOfOwn = payments.every(
      ({ run }) => run === invocation || !run.startsWith(`${invocation}~`),
    );
    const isPayer = isOrder(invocation) || payments.some(({ run }) => run === invocation);
    if (
      failure === undefined &&
      isPayer &&
      isAnswerOfOwn &&
      marked.has(invocation) &&
      !repeaters.has(invocation)
    )
      broken('needless-mark', `${invocation} is marked, and each of its calls has paid once`);
  }
  return violations;
}

/**
 * Whether the run has given its locks back between two copies of a payment: it has waited in vain for a
 * further lock, and then queued for that one again, with no attempt between.
 */
function hasYielded(history: SimHistory, earlier: PaymentEntry, later: PaymentEntry): boolean {
  const { run } = earlier;
  /** By key, the request that has waited for it since the last attempt. */
  const waiting = new Map<Key, number>();
  for (const entry of history.slice(history.indexOf(earlier), history.indexOf(later))) {
    if (entry.kind === 'attempt' && entry.invocation === run) waiting.clear();
    // An order's idempotency key is its name.
    if (entry.kind !== 'queued-for-locks' || entry.holder !== stepOfTry(run)) continue;
    const { keys, request, atUs } = entry;
    const isAfresh = keys.some((key) => (waiting.get(key) ?? request) !== request);
    if (isAfresh && atUs - earlier.atUs >= LOCK_EXTENSION_MS * 1_000) return true;
    for (const key of keys) waiting.set(key, request);
  }
  return false;
}

/** Whether the run has an answer, and not only the recorded one that a client gets after a crash. */
function isAnsweredByItsServer(history: SimHistory, run: string): boolean {
  const paidAt = history.findLastIndex((entry) => entry.kind === 'payment' && entry.run === run);
  const answeredAt = history.findIndex(
    (entry) => entry.kind === 'answer' && entry.invocation === run,
  );
  if (answeredAt === -1) return false;
  const before = history.slice(0, answeredAt);
  const isLost = before.some(
    (entry) =>
      entry.kind === 'unanswered' && entry.invocation === run && entry.why === 'server-lost',
  );
  return (
    !isLost || before.slice(paidAt).every(({ kind }) => kind !== 'crash' && kind !== 'machine-end')
  );
}
