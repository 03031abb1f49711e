/** The words for a run's writes and requests. Pure. */
import { type InvocationEffects, isRiskyToRepeat, type RequestEffect } from '@stormglass/contract';
import { countText } from './format-amount.ts';

export const requestText = ({ method, url }: RequestEffect): string =>
  `${method} ${url.replace(/^\w+:\/\//u, '')}`;

const timesText = (count: number): string =>
  ['once', 'twice'][count - 1] ?? `${count.toLocaleString('en')} times`;

/** With these codes Stormglass has refused the request, or a redirect that it got. */
const REFUSALS = new Set(['host-not-allowed', 'secret-not-allowed', 'secret-not-found']);

const isRefusal = ({ error = '' }: RequestEffect['outcomes'][number]): boolean =>
  REFUSALS.has(error);

export const sentText = ({ count, isLowerBound = false, outcomes }: RequestEffect): string =>
  `${outcomes.some(isRefusal) ? 'tried' : 'sent'} ${isLowerBound ? 'at least ' : ''}${timesText(count)}`;

function keyWords({ idempotencyKey, count }: RequestEffect): string {
  if (idempotencyKey === undefined) return '';
  if (idempotencyKey === 'none') return ', without an idempotency key';
  if (idempotencyKey === 'unknown') return '; its idempotency key was not recorded';
  if (idempotencyKey === 'changed') return ', not always with the same idempotency key';
  return count > 1 ? ', always with the same idempotency key' : ', with an idempotency key';
}

/** `doubt` tells of the requests without an answer. */
export function outcomeTexts(request: RequestEffect): { facts: string; doubt?: string } {
  const { node, count, outcomes, isSafe, byDryRuns } = request;
  const who = (part: number): string => {
    if (part < count) return part === 1 ? 'One' : String(part);
    return count === 1 ? 'It' : 'Each';
  };
  const facts = outcomes.flatMap((one) => {
    if (isRefusal(one)) return `${who(one.count)} ended with ${one.error}.`;
    return one.status === undefined ? [] : `${who(one.count)} got ${one.status}.`;
  });
  if (byDryRuns !== undefined) facts.push(`${who(byDryRuns)} came from Send it in a dry run.`);
  const unanswered = outcomes
    .filter((one) => one.status === undefined && !isRefusal(one))
    .reduce((sum, one) => sum + one.count, 0);
  const silence = `${who(unanswered)} got no answer`;
  if (unanswered > 0 && isSafe) facts.push(`${silence}.`);
  return {
    facts: [`By ${node}${keyWords(request)}.`, ...facts].join(' '),
    ...(unanswered > 0 && !isSafe && { doubt: `${silence}, so the service may have acted on it.` }),
  };
}

/** `undefined` if a retry repeats no unsafe request. */
export function repeatWarning({ requests, unknown }: InvocationEffects): string | undefined {
  const repeated = requests.filter(({ mayRepeat, isSafe }) => mayRepeat && !isSafe);
  const risky = repeated.filter(isRiskyToRepeat);
  if (risky.length === 0 && unknown.requests !== undefined)
    return 'It is unknown what this run has sent, so a retry may send something a second time.';
  const [first, ...others] = risky.length > 0 ? risky : repeated;
  if (first === undefined) return undefined;
  const more = others.length > 0 ? ` and ${countText(others.length, 'other request')}` : '';
  const start = `The ${first.method} of ${first.node}${more} may go out again.`;
  if (risky.length === 0) return `${start} So far it has always used the same idempotency key.`;
  return first.idempotencyKey === 'unproven'
    ? `${start} Its idempotency key may change, and the service would then act twice.`
    : `${start} Without a constant idempotency key the service may act twice.`;
}

/** The numbers of all writes, listed or not. */
export const writeCountsOf = ({ committed, dropped, omitted }: InvocationEffects) => ({
  committed: committed.length + omitted.committed,
  dropped: dropped.length + omitted.dropped,
});
