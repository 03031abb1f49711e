/** Retries a failed run with the editor's draft, after naming what it may send twice. Loaded lazily. */
import { getEffects } from '@stormglass/client';
import type { InvocationStatus } from '@stormglass/contract';
import { useBackend } from '../../backend/backend.ts';
import { useRequest } from '../../backend/queries.ts';
import { repeatWarning } from '../../text/effect-texts.ts';
import { ActionDialog } from '../../ui/ActionDialog.tsx';
import { Notice } from '../../ui/Notice.tsx';
import { codeWords } from './start-rerun.ts';
import { useRetry } from './use-retry.tsx';
import { runTitleOf } from '../../text/run-label.ts';

interface RetryDraftDialogProps {
  readonly run: InvocationStatus;
  readonly onClose: () => void;
}

export function RetryDraftDialog({ run, onClose }: RetryDraftDialogProps) {
  const backend = useBackend();
  const { start, questions } = useRetry(run);
  const { value, problem } = useRequest(['effects', run.invocation], () =>
    getEffects(backend, run.invocation),
  );
  if ((value ?? problem) === undefined) return null;
  const warning = value ? repeatWarning(value) : 'It is not known what this run sent.';
  return (
    <ActionDialog title="Retry with your draft?" action="Retry" perform={start} onClose={onClose}>
      <strong>{runTitleOf(run)}</strong>
      <p>The run continues from its last checkpoint, or else from its start, {codeWords(run)}.</p>
      {warning !== undefined && <Notice tone="warning">{warning}</Notice>}
      {questions}
    </ActionDialog>
  );
}
