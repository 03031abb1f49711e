/**
 * The bar at the top of a DAG: its name, its places, undo and saving.
 */
import { lazy, Suspense, useState } from 'react';
import { useLocation } from 'wouter';
import { useStore } from 'zustand';
import { Redo2, Terminal, Undo2 } from 'lucide-react';
import { liveAddress } from '../base/address/addresses.ts';
import { useBackend } from '../base/backend/backend.ts';
import { useFunctions } from '../base/document/function-store.ts';
import { selectionStore } from '../base/document/selection-store.ts';
import { Button, IconButton } from '../base/ui/Button.tsx';
import {
  hasUnsavedChanges,
  redoLabelOf,
  undoLabelOf,
  useDocument,
  useOpenDocument,
} from '../base/document/document-store.ts';
import { DagTitle } from './DagTitle.tsx';
import { BackToLesson } from './FromLesson.tsx';
import { saveEverything } from './save-everything.ts';
import { redoWithNote, undoWithNote } from './undo-with-note.ts';
import { commands } from '../base/ui/commands.ts';
import { useRun } from '../base/backend/run-store.ts';
import { FindRaces, SubjectTabs, ToLab } from '../base/page/SubjectTabs.tsx';
import { LongLabel, TopBar } from '../base/page/TopBar.tsx';
import { SendTraffic } from '../base/traffic/SendTraffic.tsx';
import { useEditorEntries } from './use-editor-entries.ts';
import { useOpenDag } from './use-open-dag.ts';
import { questionStore } from '../author/saving/question-store.ts';
import { useIsTriggersShown } from './workspace/use-room-for-triggers.ts';
import styles from '../base/page/TopBar.module.css';

const CallDialog = lazy(async () => {
  const { CallDialog: component } = await import('../base/run/form/CallDialog.tsx');
  return { default: component };
});

function CallButton() {
  const [isOpen, setOpen] = useState(false);
  const openDag = useOpenDag();
  const hasDrafts = useHasDrafts();
  const isSaved = !useOpenDocument(hasUnsavedChanges) && !hasDrafts;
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

function SaveState() {
  const isAsking = useStore(questionStore, (pending) => pending !== undefined);
  const isSaving = useOpenDocument((open) => open.isSaving) && !isAsking;
  const hasDrafts = useHasDrafts();
  const isUnsaved = useOpenDocument(hasUnsavedChanges) || hasDrafts;
  const isOnServer = useOpenDocument((open) => open.saved !== undefined);
  const text = isSaving
    ? 'Saving…'
    : !isUnsaved
      ? 'Saved'
      : isOnServer
        ? 'Unsaved changes'
        : 'Not on the server yet';
  return (
    <span
      className={styles['state']}
      data-testid="save-state"
      data-unsaved={isUnsaved}
      role="status"
    >
      {text}
    </span>
  );
}

function SaveButton() {
  const backend = useBackend();
  const isSaving = useOpenDocument((open) => open.isSaving);
  const isUnsaved = useOpenDocument(hasUnsavedChanges);
  const hasDrafts = useHasDrafts();
  return (
    <Button
      isDisabled={!isUnsaved && !hasDrafts}
      isPending={isSaving}
      data-testid="save"
      onPress={() => void saveEverything(backend)}
    >
      Save
    </Button>
  );
}

export function EditorBar({ dag }: { readonly dag: string }) {
  const [, navigate] = useLocation();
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
          {isOpen && <SaveState />}
        </>
      }
      entries={useEditorEntries(dag)}
    >
      <BackToLesson dag={dag} />
      <FindRaces subject={{ kind: 'dag', name: dag }} />
      <ToLab dag={dag} />
      {isOpen && (
        <SendTraffic dag={dag} variant="plain" onStart={(name) => navigate(liveAddress(name))}>
          <LongLabel>Send traffic</LongLabel>
        </SendTraffic>
      )}
      {isOpen && <CallButton />}
      <UndoButtons />
      <SaveButton />
    </TopBar>
  );
}

/** Whether a function that is on the canvas, or open, was changed and not saved. */
function useHasDrafts(): boolean {
  const document = useDocument();
  const openFunction = useStore(selectionStore, (selection) => selection.openFunction);
  const drafts = useFunctions((state) => state.drafts);
  if (openFunction !== undefined && drafts.has(openFunction)) return true;
  return document.nodes.some((node) => node.function !== undefined && drafts.has(node.function));
}
