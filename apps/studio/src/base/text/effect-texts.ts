/** The words for a run's writes and requests. Pure. */
import {
  type InvocationEffects,
  isRiskyToRepeat,
  type RequestEffect,
  type WriteEffect,
} from '@stormglass/contract';
import { countText } from './format-amount.ts';

export const requestText = ({ method, url }: RequestEffect): string =>
  `${method} ${url.replace(/^\w+:\/\//u, '')}`;

const timesText = (count: number): string =>
  ['once', 'twice'][count - 1] ?? `${count.toLocaleString('en')} times`;

export const sentText = ({ count, isLowerBound = false, deliveries }: RequestEffect): string =>
  `${(deliveries?.['not-sent'] ?? 0) > 0 ? 'tried' : 'sent'} ${isLowerBound ? 'at least ' : ''}${timesText(count)}`;

function keyWords({ idempotencyKey, count }: RequestEffect): string {
  if (idempotencyKey === undefined) return '';
  if (idempotencyKey === 'none') return ', without an idempotency key';
  if (idempotencyKey === 'unknown') return '; its idempotency key was not recorded';
  if (idempotencyKey === 'changed') return ', not always with the same idempotency key';
  return count > 1 ? ', always with the same idempotency key' : ', with an idempotency key';
}

const countOf = (outcomes: RequestEffect['outcomes']): number =>
  outcomes.reduce((sum, { count }) => sum + count, 0);

/** `doubt` tells of the requests on which the service may have acted, though their call has met an error. */
export function outcomeTexts(request: RequestEffect): { facts: string; doubt?: string } {
  const { node, count, outcomes, isSafe, isHarmless = false, byDryRuns } = request;
  const who = (part: number): string => {
    if (part < count) return part === 1 ? 'One' : String(part);
    return count === 1 ? 'It' : 'Each';
  };
  const was = (part: number): string => `${who(part)} ${part > 1 && part < count ? 'were' : 'was'}`;
  const answered = countOf(outcomes.filter(({ status }) => status !== undefined));
  const { 'not-sent': unsent = 0, unknown = 0, acted = 0 } = request.deliveries ?? {};
  const facts = outcomes.flatMap(({ status, error, count: part }) => {
    if (status !== undefined) return `${who(part)} got ${status}.`;
    // If no error has another delivery, the sentence on the missing answer says all.
    return unknown === count - answered ? [] : `${who(part)} ended with ${error}.`;
  });
  if (unsent > 0) facts.push(`${was(unsent)} not sent.`);
  if (byDryRuns !== undefined) facts.push(`${who(byDryRuns)} came from Send it in a dry run.`);
  const silence = `${who(unknown)} got no answer`;
  if (unknown > 0 && (isSafe || isHarmless)) facts.push(`${silence}.`);
  const hidden = acted - countOf(outcomes.filter(({ status = Infinity }) => status < 400));
  const doubts = [
    unknown > 0 && `${silence}, so the service may have acted on it.`,
    hidden > 0 && `${was(hidden)} carried out before that error.`,
  ].filter((one) => one !== false);
  return {
    facts: [`By ${node}${keyWords(request)}.`, ...facts].join(' '),
    ...(doubts.length > 0 && !isSafe && !isHarmless && { doubt: doubts.join(' ') }),
  };
}

/** `undefined` if a retry repeats no unsafe request. */
export function repeatWarning({ requests, unknown }: InvocationEffects): string | undefined {
  const repeated = requests.filter(
    ({ mayRepeat, isSafe, isHarmless }) => mayRepeat && !isSafe && isHarmless !== true,
  );
  const risky = repeated.filter(isRiskyToRepeat);
  if (risky.length === 0 && unknown.requests !== undefined)
    return 'It is not known what this run sent, so a retry may send something a second time.';
  const [first, ...others] = risky.length > 0 ? risky : repeated;
  if (first === undefined) return undefined;
  const more = others.length > 0 ? ` and ${countText(others.length, 'other request')}` : '';
  const start = `The ${first.method} of ${first.node}${more} may go out again.`;
  if (risky.length === 0) return `${start} So far it has always used the same idempotency key.`;
  return first.idempotencyKey === 'unproven'
    ? `${start} Its idempotency key may change, and the service would then act twice.`
    : `${start} Without a constant idempotency key the service may act twice.`;
}

/** Whether the key had no value before the write and has none after it, like a claim that was released. */
export const leavesKeyAbsent = ({ before, after }: WriteEffect): boolean =>
  before === null && after === null;

/** The numbers of writes, listed or not. A committed one counts unless it leaves an absent key absent. */
export const writeCountsOf = ({ committed, dropped, omitted }: InvocationEffects) => ({
  committed: committed.filter((write) => !leavesKeyAbsent(write)).length + omitted.committed,
  dropped: dropped.length + omitted.dropped,
});
