/**
 * The word for each state, next to its shape. Pure.
 */
import type { CallRun, NodeRun, NodeStatus } from '@stormglass/contract';

export const statusWords: Readonly<Record<NodeStatus | 'suspended', string>> = {
  suspended: 'suspended',
  waiting: 'waiting',
  running: 'running',
  succeeded: 'done',
  failed: 'failed',
  cancelled: 'cancelled',
  skipped: 'did not run',
};

/** A short label for a failure: the error's class, or the problem's type. */
export function failureWord(run: Pick<NodeRun, 'error'>): string {
  const { error } = run;
  if (error === undefined) return 'failed';
  return error.type === 'function-failed' ? error.name : error.type.replaceAll('-', ' ');
}

/** A call that its edges have skipped was reached, unlike one whose run ended before its turn. */
export function callWord(run: Pick<CallRun, 'status' | 'skipped' | 'timedOut'>): string {
  if (run.timedOut === true) return 'timed out';
  return run.skipped === undefined ? statusWords[run.status] : 'skipped';
}
