/**
 * The editor: the DAG's canvas, the library on its left, and on its right the panel of the selected card.
 */
import '@xyflow/react/dist/style.css';
import { ReactFlowProvider } from '@xyflow/react';
import { lazy, useEffect } from 'react';
import { Link, Redirect, useLocation } from 'wouter';
import { changeQuery, useAddressQuery } from '../base/address/use-address-query.ts';
import { useBackend } from '../base/backend/backend.ts';
import { Button } from '../base/ui/Button.tsx';
import { loadDialogWindow } from '../base/ui/Dialog.tsx';
import { type DocumentPhase, setLevel, useOpenDocument } from '../base/document/document-store.ts';
import { createDocument, openDocument } from '../base/document/open-document.ts';
import { placeNodes } from '../author/canvas/layout/tidy.ts';
import { loadCodeEditor } from '../author/editor/load-code-editor.ts';
import { loadFunctions } from '../base/document/function-store.ts';
import { useRunFromAddress } from './use-run-from-address.ts';
import { DagTitle, loadRenameField } from './DagTitle.tsx';
import { Region } from '../base/ui/Region.tsx';
import { LessonNotice } from './FromLesson.tsx';
import { DraftState, EditorActions } from './EditorBar.tsx';
import { useEditorEntries } from './use-editor-entries.ts';
import { showNote } from '../author/canvas/interaction-store.ts';
import { useRun } from '../base/backend/run-store.ts';
import { SubjectScreen } from '../base/page/SubjectScreen.tsx';
import { loadCommandPalette } from '../base/page/Tools.tsx';
import { loadPanel, loadWorkbench, Workspace } from './workspace/Workspace.tsx';
import { commands, useCommandKeys } from '../base/ui/commands.ts';
import { loadPublishing, publishDraft } from './load-saving.ts';
import { redoWithNote, undoWithNote } from './undo-with-note.ts';
import { useExampleArguments } from './example-arguments.ts';
import { usePageTitle } from '../base/ui/use-page-title.ts';
import { DELETED_ADDRESS, dagAddress, runEventsAddress } from '../base/address/addresses.ts';
import { useLoadedBlockSources } from '../base/blocks/use-block-functions.ts';
import messageStyles from '../base/ui/Message.module.css';

/** Reloads the functions whenever the page becomes visible, since other clients may have changed them. */
function useReloadedFunctions(): void {
  const backend = useBackend();
  useLoadedBlockSources();
  useEffect(() => {
    void loadFunctions(backend);
    const onVisible = () => {
      if (document.visibilityState === 'visible') void loadFunctions(backend);
    };
    document.addEventListener('visibilitychange', onVisible);
    return () => document.removeEventListener('visibilitychange', onVisible);
  }, [backend]);
}

/** Raises the draft's level for an address with `?repair=level`. */
function useLevelRepair(isOpen: boolean): void {
  const isAsked = useAddressQuery()['repair'] === 'level';
  useEffect(() => {
    if (!isAsked || !isOpen) return;
    setLevel('serializable');
    changeQuery({ repair: undefined });
    showNote(
      `The draft is now Serializable: of two such runs, one restarts. Try ${commands['run-two'].title}.`,
    );
  }, [isAsked, isOpen]);
}

const Saving = lazy(async () => {
  const [{ Saving: component }] = await Promise.all([import('./Saving.tsx'), loadPublishing()]);
  return { default: component };
});

const IDLE_AFTER_MS = 1_000;
const panelLoaders = [loadDialogWindow, loadCommandPalette, loadRenameField];

/** Prefetches the lazy panels shortly after the editor appears, and the code editor on hover or focus. */
function usePrefetchedEditor(): void {
  useEffect(() => {
    // A failed prefetch is ignored: the panel is requested again when it is first shown.
    const load = () => void Promise.allSettled(panelLoaders.map((loadOne) => loadOne()));
    const timer = setTimeout(load, IDLE_AFTER_MS);
    const left = new AbortController();
    // These are half of the editor's code, so they load only once a node or the library is approached.
    function prefetchCodeEditor({ target }: Event): void {
      if (!(target instanceof Element && target.closest('.react-flow__node, #library-column')))
        return;
      left.abort();
      void Promise.allSettled([loadPanel(), loadCodeEditor(), loadWorkbench()]);
    }
    for (const type of ['pointerover', 'focusin'])
      document.addEventListener(type, prefetchCodeEditor, { signal: left.signal });
    return () => {
      clearTimeout(timer);
      left.abort();
    };
  }, []);
}

interface NotOpenProps {
  readonly name: string;
  readonly phase: Exclude<DocumentPhase, { status: 'open' }>;
}

function NotOpen({ name, phase }: NotOpenProps) {
  const backend = useBackend();
  if (phase.status === 'moved')
    return phase.from === name ? <Redirect replace to={dagAddress(phase.to)} /> : null;
  if (phase.status === 'closed' || phase.status === 'loading') {
    return <main className={messageStyles['message']} aria-busy aria-label={`Opening ${name}`} />;
  }
  const isMissing = phase.status === 'missing';
  return (
    <main className={messageStyles['message']}>
      <h2 className={messageStyles['title']}>
        {isMissing ? `There is no DAG called ${name}` : `${name} cannot be opened now`}
      </h2>
      <p className={messageStyles['text']}>
        {isMissing
          ? 'If it was deleted, you can restore it. Or start an empty one under this name.'
          : phase.problem.detail}
      </p>
      <span className={messageStyles['actions']}>
        {isMissing ? (
          <Button
            variant="primary"
            onPress={() => {
              createDocument(name);
              void openDocument(backend, name, placeNodes);
            }}
          >
            Start {name}
          </Button>
        ) : (
          <Button variant="primary" onPress={() => void openDocument(backend, name, placeNodes)}>
            Retry
          </Button>
        )}
        {isMissing && (
          <Link href={DELETED_ADDRESS} className={messageStyles['link'] ?? ''}>
            Deleted DAGs
          </Link>
        )}
        <Link href="/" className={messageStyles['link'] ?? ''}>
          All DAGs
        </Link>
      </span>
    </main>
  );
}

function Editor({ name }: { readonly name: string }) {
  const backend = useBackend();
  const phase = useOpenDocument((open) => open.phase);
  const openName = useOpenDocument((open) => open.name);
  usePageTitle(name);
  useReloadedFunctions();
  const otherRun = useRunFromAddress(name);
  const invocation = useRun((run) => run.invocation) ?? otherRun?.invocation;
  const isPublished = useOpenDocument((open) => open.saved !== undefined);
  const isOpen = phase.status === 'open';
  const [, navigate] = useLocation();
  useExampleArguments(name);
  useLevelRepair(isOpen && openName === name);
  usePrefetchedEditor();
  useEffect(() => {
    // After a rename the address changes, but the document is already open.
    if (openName !== name) void openDocument(backend, name, placeNodes);
    // eslint-disable-next-line react/exhaustive-deps
  }, [backend, name]);
  useCommandKeys({
    save: () => void publishDraft(backend),
    undo: undoWithNote,
    redo: redoWithNote,
    'toggle-events': () =>
      invocation === undefined
        ? showNote('Events belong to a run. Press Run first.')
        : navigate(runEventsAddress({ dag: name, invocation })),
  });
  return (
    <SubjectScreen
      subject={{ kind: 'dag', name }}
      current="Edit"
      invocation={invocation}
      absence={isPublished ? undefined : 'unsaved'}
      title={isOpen ? <DagTitle /> : undefined}
      state={isOpen && <DraftState />}
      actions={isOpen && <EditorActions dag={name} />}
      entries={useEditorEntries(name)}
    >
      {phase.status === 'open' ? (
        <>
          <LessonNotice />
          <Region>
            <Saving />
          </Region>
          <Region>
            <Workspace dag={name} otherRun={otherRun} />
          </Region>
        </>
      ) : (
        <NotOpen name={name} phase={phase} />
      )}
    </SubjectScreen>
  );
}

export function EditorScreen({ name }: { readonly name: string }) {
  return (
    <ReactFlowProvider>
      <Editor name={name} />
    </ReactFlowProvider>
  );
}
