/** The question before a draft's *Run* or *Send traffic* that would change real keys for good. */
import { getSketch } from '../author/drawing/use-drawing.ts';
import { type DraftRisk, draftRisksOf } from '../author/problems/draft-risks.ts';
import type { Backend } from '../base/backend/backend.ts';
import { documentStore } from '../base/document/document-store.ts';
import type { DagDocument } from '../base/document/document.ts';
import { Button } from '../base/ui/Button.tsx';
import { Dialog } from '../base/ui/Dialog.tsx';

/** The risks that the user has accepted, by the document from which a draft began. */
const accepted = new WeakMap<DagDocument, ReadonlySet<string>>();

/** The risks of the open draft, or none if the user has already accepted all of their kinds. */
export function unacceptedRisksOf(backend: Backend): readonly DraftRisk[] {
  const { saved, history } = documentStore.getState();
  const risks = draftRisksOf(getSketch(backend), saved?.document);
  return risks.every(({ text }) => accepted.get(history.base)?.has(text) === true) ? [] : risks;
}

interface RealKeysDialogProps {
  readonly risks: readonly DraftRisk[];
  readonly action?: 'Run' | 'Send traffic';
  readonly onRun: () => void;
  /** Absent if there is no dry run of the action. */
  readonly onTry?: () => void;
  readonly onClose: () => void;
}

export function RealKeysDialog({
  risks,
  action = 'Run',
  onRun,
  onTry,
  onClose,
}: RealKeysDialogProps) {
  function accept() {
    const { base } = documentStore.getState().history;
    accepted.set(base, new Set([...(accepted.get(base) ?? []), ...risks.map(({ text }) => text)]));
    onRun();
    onClose();
  }
  return (
    <Dialog
      title="Run this draft on the real keys?"
      isOpen
      onClose={onClose}
      actions={
        <>
          <Button variant="plain" onPress={onClose}>
            Cancel
          </Button>
          {onTry && (
            <Button data-testid="dry-run-instead" onPress={() => (onClose(), onTry())}>
              Try it as a dry run
            </Button>
          )}
          <Button variant="primary" data-testid="run-for-real" onPress={accept}>
            {action}
          </Button>
        </>
      }
    >
      <p>A draft uses the same store as everything that is published.</p>
      {risks.map(({ card, text }) => (
        <p key={card}>
          <b>{card}</b> {text}.
        </p>
      ))}
      {onTry && <p>A dry run writes and sends nothing.</p>}
    </Dialog>
  );
}
