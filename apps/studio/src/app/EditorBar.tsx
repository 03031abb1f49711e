/**
 * The bar at the top of a DAG: its name, its places, undo and publishing.
 */
import { lazy, useState } from 'react';
import { useLocation } from 'wouter';
import { Redo2, Terminal, Undo2 } from 'lucide-react';
import { liveAddress } from '../base/address/addresses.ts';
import { useBackend } from '../base/backend/backend.ts';
import { Button, IconButton } from '../base/ui/Button.tsx';
import { redoLabelOf, undoLabelOf, useOpenDocument } from '../base/document/document-store.ts';
import { DagTitle } from './DagTitle.tsx';
import { BackToLesson } from './FromLesson.tsx';
import { discardDraft, loadEditorDraft, publishDraft } from './load-saving.ts';
import { useIsDraft } from './use-is-draft.ts';
import { redoWithNote, undoWithNote } from './undo-with-note.ts';
import { commands } from '../base/ui/commands.ts';
import { useRun } from '../base/backend/run-store.ts';
import { FindRaces, SubjectTabs, ToLab } from '../base/page/SubjectTabs.tsx';
import { LongLabel, TopBar } from '../base/page/TopBar.tsx';
import { SendTraffic } from '../base/traffic/SendTraffic.tsx';
import { useEditorEntries } from './use-editor-entries.ts';
import { useOpenDag } from './use-open-dag.ts';
import { useIsTriggersShown } from './workspace/use-room-for-triggers.ts';
import { Suspense } from '../base/ui/Suspense.tsx';
import styles from '../base/page/TopBar.module.css';

const CallDialog = lazy(async () => {
  const { CallDialog: component } = await import('../base/run/form/CallDialog.tsx');
  return { default: component };
});

function CallButton() {
  const [isOpen, setOpen] = useState(false);
  const openDag = useOpenDag();
  const isSaved = !useIsDraft();
  return (
    <>
      <Button variant="plain" onPress={() => setOpen(true)}>
        <Terminal size={16} aria-hidden />
        <LongLabel>Call it</LongLabel>
      </Button>
      <Suspense>
        {isOpen && <CallDialog {...openDag} isSaved={isSaved} onClose={() => setOpen(false)} />}
      </Suspense>
    </>
  );
}

function TrafficButton({ dag }: { readonly dag: string }) {
  const backend = useBackend();
  const [, navigate] = useLocation();
  const checkDraft = async () => (await loadEditorDraft()).draftForRun(backend);
  return (
    <SendTraffic
      dag={dag}
      variant="plain"
      checkDraft={useIsDraft() ? checkDraft : undefined}
      onStart={(name) => navigate(liveAddress(name))}
    >
      <LongLabel>Send traffic</LongLabel>
    </SendTraffic>
  );
}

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

function DraftState() {
  const backend = useBackend();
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
      {isDraft && isPublished && <span className={styles['stateHint']}>{DRAFT_HINT}</span>}
      {isDraft && isPublished && (
        <Button
          size="small"
          variant="plain"
          data-testid="discard"
          onPress={() => void discardDraft(backend)}
        >
          Discard
        </Button>
      )}
    </span>
  );
}

function PublishButton() {
  const backend = useBackend();
  const isPublishing = useOpenDocument((open) => open.isSaving);
  return (
    <Button
      isDisabled={!useIsDraft()}
      isPending={isPublishing}
      data-testid="save"
      onPress={() => void publishDraft(backend)}
    >
      Publish…
    </Button>
  );
}

export function EditorBar({ dag }: { readonly dag: string }) {
  const isTriggersShown = useIsTriggersShown();
  const shown = useRun((run) => run.invocation);
  const isOnServer = useOpenDocument((open) => open.saved !== undefined);
  const isOpen = useOpenDocument((open) => open.phase.status === 'open');
  return (
    <TopBar
      section="DAGs"
      title={<DagTitle />}
      tabs={
        <>
          <SubjectTabs
            subject={{ kind: 'dag', name: dag }}
            current={isTriggersShown ? 'Triggers' : 'Edit'}
            invocation={shown}
            absence={isOnServer ? undefined : 'unsaved'}
          />
          {isOpen && <DraftState />}
        </>
      }
      entries={useEditorEntries(dag)}
    >
      <BackToLesson dag={dag} />
      <FindRaces subject={{ kind: 'dag', name: dag }} />
      <ToLab dag={dag} />
      {isOpen && <TrafficButton dag={dag} />}
      {isOpen && <CallButton />}
      <UndoButtons />
      <PublishButton />
    </TopBar>
  );
}
