/** Stands in for an answer that takes a while, and lets the user cancel it. */
import type { useCancellable } from '../../base/backend/use-cancellable.ts';
import page from '../../base/page/Page.module.css';
import { Button } from '../../base/ui/Button.tsx';
import { Notice } from '../../base/ui/Notice.tsx';

interface WaitingProps {
  readonly what: string;
  readonly request: Omit<ReturnType<typeof useCancellable>, 'value'>;
}

export function Waiting({
  what,
  request: { problem, isLoading, isCancelled, cancel, restart },
}: WaitingProps) {
  if (problem !== undefined) return <Notice tone="warning">{problem.detail}</Notice>;
  if (!isLoading && !isCancelled) return null;
  return (
    <div className={page['line']} role="status">
      {isLoading && <progress aria-label={what} />}
      {isLoading ? `${what}…` : 'Cancelled.'}
      <Button size="small" onPress={isLoading ? cancel : restart}>
        {isLoading ? 'Cancel' : 'Try again'}
      </Button>
    </div>
  );
}
