/** The activity of an executor, in words. */
import { durationText } from '../../base/text/format-amount.ts';
import type { ExecutorRow } from './worker-rows.ts';

/** `idle`, `busy with quote`, `computes loop for invocation i7, 12 s so far, since 14:05:12` */
export function executorWords({ isBusy, running, computing }: ExecutorRow): string {
  if (computing === undefined)
    return isBusy ? `busy${running.length > 0 ? ` with ${running.join(', ')}` : ''}` : 'idle';
  const since = new Date(computing.since).toLocaleTimeString();
  const lasted = durationText(computing.durationMs * 1_000);
  return `computes ${computing.function} for invocation ${computing.invocation}, ${lasted} so far, since ${since}`;
}
