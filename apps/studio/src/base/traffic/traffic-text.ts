/** The state of sent traffic in words. Pure. */
import { countText } from '../text/format-amount.ts';
import type { Traffic } from './traffic-store.ts';

export function progressText({ status, elapsedMs, durationMs }: Traffic): string {
  const seconds = Math.floor(elapsedMs / 1_000);
  return status === 'sending'
    ? `${seconds} of ${durationMs / 1_000} s`
    : `ended after ${seconds} s`;
}

/** Failures and pauses are named only if there were any. */
export const countsText = ({ answered, failed, pauses }: Traffic): string =>
  [
    countText(answered, 'answer'),
    ...(failed > 0 ? [countText(failed, 'failure')] : []),
    ...(pauses > 0 ? [countText(pauses, 'pause')] : []),
  ].join(' · ');
