/** The note on a cancelled run: its writes, and the workers that were ended to stop its functions. */
import type { InvocationId } from '@stormglass/core';
import { useRun } from '../../backend/run-store.ts';
import { useLive } from '../../backend/use-live.ts';
import styles from './ResultPanel.module.css';

export function CancelledNote({ invocation }: { readonly invocation: InvocationId }) {
  const crashes = useLive((live) => live.crashes);
  const hasCheckpoint = useRun(({ records }) =>
    records.some(({ kind }) => kind === 'invocation.suspended'),
  );
  // The event has no field for the invocation. Only the server's reason for ending the worker names it.
  const ended = crashes.filter(({ detail }) => detail?.includes(` ${invocation} was over`));
  return (
    <>
      <p className={styles['empty']}>
        It was cancelled: only what it had flushed
        {hasCheckpoint && ', or committed at a checkpoint,'} is kept.
      </p>
      {ended.map(({ seq, id }) => (
        <p key={seq} className={styles['empty']} role="status">
          A function did not stop, so its worker {id} was ended. Any other runs there start again.
        </p>
      ))}
    </>
  );
}
