/** Why something could not be loaded, and the way to try again. */
import type { Problem } from '@stormglass/contract';
import { useBackend } from '../backend/backend.ts';
import { reloadQueries } from '../backend/queries.ts';
import { Button } from '../ui/Button.tsx';
import { Notice } from '../ui/Notice.tsx';

export function RetryNotice({ problem }: { readonly problem: Problem | undefined }) {
  const backend = useBackend();
  if (problem === undefined) return null;
  return (
    <Notice
      tone="danger"
      actions={
        <Button size="small" onPress={() => void reloadQueries(backend)}>
          Retry
        </Button>
      }
    >
      {problem.detail}
    </Notice>
  );
}
