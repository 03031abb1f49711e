/** The editor's part of the top bar: the state of the draft, undo, the level, publishing and *Run*. */
import { Redo2, Undo2 } from 'lucide-react';
import { useState } from 'react';
import { useBackend } from '../base/backend/backend.ts';
import { Button, IconButton } from '../base/ui/Button.tsx';
import { levelOf } from '../base/document/document.ts';
import {
  redoLabelOf,
  undoLabelOf,
  documentOf,
  useOpenDocument,
} from '../base/document/document-store.ts';
import { BackToLesson } from './FromLesson.tsx';
import { publishDraft } from './load-saving.ts';
import { RunButton } from './RunButton.tsx';
import { useIsDraft } from '../base/document/use-is-draft.ts';
import { redoWithNote, undoWithNote } from './undo-with-note.ts';
import { commands } from '../base/ui/commands.ts';
import { Suspense } from '../base/ui/Suspense.tsx';
import { lazyComponent } from '../base/ui/lazy-component.ts';
import styles from '../base/page/TopBar.module.css';

const DagLevel = lazyComponent(
  async () => (await import('../base/run/form/DagLevel.tsx')).DagLevel,
);

function UndoButtons() {
  const undo = useOpenDocument(undoLabelOf);
  const redo = useOpenDocument(redoLabelOf);
  return (
    <div className={styles['history']} role="group" aria-label="History">
      <IconButton
        label={undo === undefined ? 'Undo' : `Undo: ${undo}`}
        shortcut={commands.undo.keys[0]}
        isDisabled={undo === undefined}
        data-testid="undo"
        onPress={undoWithNote}
      >
        <Undo2 size={16} aria-hidden />
      </IconButton>
      <IconButton
        label={redo === undefined ? 'Redo' : `Redo: ${redo}`}
        shortcut={commands.redo.keys[0]}
        isDisabled={redo === undefined}
        data-testid="redo"
        onPress={redoWithNote}
      >
        <Redo2 size={16} aria-hidden />
      </IconButton>
    </div>
  );
}

const DRAFT_HINT = 'Callers still get what is published';

export function DraftState() {
  const isDraft = useIsDraft();
  const isPublished = useOpenDocument((open) => open.saved !== undefined);
  return (
    <span className={styles['state']}>
      <span
        data-testid="save-state"
        data-draft={isDraft}
        role="status"
        title={isDraft && isPublished ? DRAFT_HINT : undefined}
      >
        {isDraft ? (isPublished ? 'Draft' : 'Not published yet') : 'Published'}
      </span>
      {isDraft && <span className={styles['stateHint']}>Run writes real keys</span>}
    </span>
  );
}

function PublishButton() {
  const backend = useBackend();
  const isPublishing = useOpenDocument((open) => open.isSaving);
  const [isLoading, setLoading] = useState(false);
  function publish() {
    setLoading(true);
    void publishDraft(backend, () => setLoading(false));
  }
  return (
    <Button
      isDisabled={!useIsDraft()}
      isPending={isLoading || isPublishing}
      data-testid="save"
      onPress={publish}
    >
      Publish…
    </Button>
  );
}

export function EditorActions({ dag }: { readonly dag: string }) {
  const level = useOpenDocument((open) => levelOf(documentOf(open)));
  return (
    <>
      <BackToLesson dag={dag} />
      <UndoButtons />
      <Suspense fallback={<span className={styles['levelComing']} />}>
        <DagLevel dag={dag} level={level} />
      </Suspense>
      <PublishButton />
      <RunButton key={dag} />
    </>
  );
}
