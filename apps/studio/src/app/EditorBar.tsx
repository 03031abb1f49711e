/**
 * The bar at the top of a DAG: its name, its places, undo and saving.
 */
import { useStore } from 'zustand';
import { Redo2, Undo2 } from 'lucide-react';
import { Button, IconButton } from '../design/primitives/Button.tsx';
import {
  hasUnsavedChanges,
  redoLabelOf,
  undoLabelOf,
  useOpenDocument,
} from '../document/document-store.ts';
import { DagTitle } from './DagTitle.tsx';
import { saveEverything } from './save-everything.ts';
import { redoShown, undoShown } from './shown-history.ts';
import { useHasDrafts } from './use-has-drafts.ts';
import { commands } from './commands.ts';
import { dagAddress, runAddress } from '../run/run-address.ts';
import { useRun } from '../run/run-store.ts';
import { TopBar } from './TopBar.tsx';
import { useEditorEntries } from './palette/use-editor-entries.ts';
import { versionsAddress } from '../versions/versions-address.ts';
import { questionStore } from '../saving/question-store.ts';
import styles from './TopBar.module.css';

function History() {
  const undo = useOpenDocument(undoLabelOf);
  const redo = useOpenDocument(redoLabelOf);
  return (
    <div className={styles['history']} role="group" aria-label="History">
      <IconButton
        label={undo === undefined ? 'Undo' : `Undo: ${undo}`}
        shortcut={commands.undo.keys[0]}
        isDisabled={undo === undefined}
        data-testid="undo"
        onPress={undoShown}
      >
        <Undo2 size={16} aria-hidden />
      </IconButton>
      <IconButton
        label={redo === undefined ? 'Redo' : `Redo: ${redo}`}
        shortcut={commands.redo.keys[0]}
        isDisabled={redo === undefined}
        data-testid="redo"
        onPress={redoShown}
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
  const isSaving = useOpenDocument((open) => open.isSaving);
  const isUnsaved = useOpenDocument(hasUnsavedChanges);
  const hasDrafts = useHasDrafts();
  return (
    <Button
      isDisabled={!isUnsaved && !hasDrafts}
      isPending={isSaving}
      data-testid="save"
      onPress={() => void saveEverything()}
    >
      Save
    </Button>
  );
}

export function EditorBar({ dag }: { readonly dag: string }) {
  const shown = useRun((run) => run.invocation);
  const run = shown === undefined ? undefined : runAddress(dag, shown);
  const isOnServer = useOpenDocument((open) => open.saved !== undefined);
  const isOpen = useOpenDocument((open) => open.phase.is === 'open');
  const places = [
    { title: 'Edit', href: run ?? dagAddress(dag), isCurrent: true },
    {
      title: 'Step',
      href: run === undefined ? undefined : `${run}?t=live`,
      hint: 'Run the DAG, or choose one of its runs',
    },
    {
      title: 'Versions',
      href: isOnServer ? versionsAddress('dag', dag) : undefined,
      hint: 'Save the DAG first',
    },
  ];
  return (
    <TopBar
      note={isOpen && <SaveState />}
      title={<DagTitle />}
      places={places}
      entries={useEditorEntries(dag)}
    >
      <History />
      <SaveButton />
    </TopBar>
  );
}
