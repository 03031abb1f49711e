/** The next step for a failed run whose work another run with the same idempotency key has done. */
import type { InvocationStatus } from '@stormglass/contract';
import { useState } from 'react';
import { useShowsActions } from '../../base/backend/use-rights.ts';
import { useRetry } from '../../base/run/again/use-retry.tsx';
import { runTitleOf } from '../../base/text/run-label.ts';
import { ActionDialog } from '../../base/ui/ActionDialog.tsx';
import { Button } from '../../base/ui/Button.tsx';
import styles from './Run.module.css';

export function SupersededRun({
  run,
  canRetry,
}: {
  readonly run: InvocationStatus;
  readonly canRetry: boolean;
}) {
  const showsActions = useShowsActions();
  const [isAsking, setAsking] = useState(false);
  const { startSuperseded, questions } = useRetry(run);
  return (
    <>
      <p>
        Another run with the same idempotency key already did this run’s work, so it is not in To
        do.
      </p>
      {showsActions && canRetry && (
        <div className={styles['links']}>
          <Button variant="link" needs="operate" onPress={() => setAsking(true)}>
            Retry anyway…
          </Button>
        </div>
      )}
      {isAsking && (
        <ActionDialog
          title="Retry, and do the work twice?"
          action="Retry anyway"
          variant="danger"
          perform={startSuperseded}
          onClose={() => setAsking(false)}
        >
          <strong>{runTitleOf(run)}</strong>
          <p>
            Another delivery of this request already did the work. A retry commits its writes again
            and sends its requests again.
          </p>
          {questions}
        </ActionDialog>
      )}
    </>
  );
}
