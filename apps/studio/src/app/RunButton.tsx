/** The editor's one *Run*, with its menu and the dialogs that the menu opens. */
import {
  Activity,
  ChevronDown,
  Copy,
  Eye,
  FlaskConical,
  SlidersHorizontal,
  SquarePlay,
  Terminal,
} from 'lucide-react';
import { memo } from 'react';
import { useLocation } from 'wouter';
import { showNote } from '../author/canvas/interaction-store.ts';
import { liveAddress, racesAddress } from '../base/address/addresses.ts';
import { changeQuery, useAddressQuery } from '../base/address/use-address-query.ts';
import { useBackend } from '../base/backend/backend.ts';
import { START } from '../base/blocks/drawing.ts';
import { openPanel } from '../base/document/panel-store.ts';
import { NativeMenu } from '../base/ui/NativeMenu.tsx';
import { MenuCommand } from '../base/ui/MenuCommand.tsx';
import { ProblemNote } from '../base/run/result/ProblemNote.tsx';
import { TrafficDialog } from '../base/traffic/SendTraffic.tsx';
import { Button } from '../base/ui/Button.tsx';
import { commands, offeredCommands } from '../base/ui/commands.ts';
import { RunIcon } from '../base/ui/RunIcon.tsx';
import { Suspense } from '../base/ui/Suspense.tsx';
import { useLatestCallback } from '../base/ui/use-latest-callback.ts';
import { loadEditorDraft } from './load-saving.ts';
import { useHasPython } from '../base/document/use-has-python.ts';
import { useIsDraft } from '../base/document/use-is-draft.ts';
import { useRunForm } from './use-run-form.ts';
import { lazyComponent } from '../base/ui/lazy-component.ts';
import buttonStyles from '../base/ui/Button.module.css';
import styles from './RunButton.module.css';

const CallDialog = lazyComponent(
  async () => (await import('../base/run/form/CallDialog.tsx')).CallDialog,
);

const RealKeysDialog = lazyComponent(
  async () => (await import('./RealKeysDialog.tsx')).RealKeysDialog,
);

const opener = (open: string | undefined) => () => changeQuery({ open });
const close = opener(undefined);

function runOneNode(): void {
  const run = offeredCommands().get('run-alone');
  if (run === undefined) showNote('Select the node of a function first.');
  else run();
}

type Way = 'run' | 'tryAll' | 'runTwo';

interface ButtonsProps {
  readonly name: string;
  readonly isEmpty: boolean;
  readonly isStarting: boolean;
  readonly isUnusual: boolean;
  readonly hasPython: boolean;
  readonly onStart: (way: Way) => void;
}

const Buttons = memo(function Buttons(props: ButtonsProps) {
  const { name, isEmpty, isStarting, isUnusual, hasPython, onStart } = props;
  const [, navigate] = useLocation();
  return (
    <>
      <Button
        variant="primary"
        data-testid="run"
        isDisabled={isEmpty}
        isPending={isStarting}
        onPress={() => onStart('run')}
      >
        <RunIcon isPending={isStarting} />
        Run
      </Button>
      <NativeMenu
        label="Ways to run"
        aria-label={`More ways to run${isUnusual ? ' (options changed)' : ''}`}
        className={buttonStyles['button']}
        data-variant="primary"
        data-testid="run-menu"
        disabled={isEmpty}
        data-disabled={isEmpty || undefined}
        buttonContent={<ChevronDown size={14} aria-hidden />}
      >
        <MenuCommand
          Icon={Eye}
          title="Try the DAG"
          hint="Writes and sends nothing"
          testId="try"
          onChoose={() => onStart('tryAll')}
        />
        <MenuCommand
          Icon={SquarePlay}
          title="Run one node"
          hint="Tries the selected node alone"
          keys={commands['run-alone'].keys[0]}
          onChoose={runOneNode}
        />
        <MenuCommand
          Icon={Copy}
          title={commands['run-two'].title}
          hint="Two real runs. Shows their join, or a lost update"
          keys={commands['run-two'].keys[0]}
          onChoose={() => onStart('runTwo')}
        />
        <MenuCommand
          Icon={Activity}
          title="Send traffic"
          hint="Many concurrent runs, shown in Live"
          testId="send-traffic"
          onChoose={opener('traffic')}
        />
        <hr />
        {!hasPython && (
          <MenuCommand
            Icon={FlaskConical}
            title="Open in the Lab"
            hint="Choose the order of events, and try to break it"
            onChoose={() => navigate(racesAddress({ kind: 'dag', name }))}
          />
        )}
        <MenuCommand
          Icon={Terminal}
          title="Copy as a request"
          hint="Call it with curl, or from a program"
          onChoose={opener('call')}
        />
        <MenuCommand
          Icon={SlidersHorizontal}
          title="Example and options"
          hint={`${isUnusual ? 'Changed. ' : ''}What the next run starts with`}
          testId="run-options"
          onChoose={() => openPanel(START, isUnusual ? 'options' : 'example')}
        />
      </NativeMenu>
    </>
  );
});

export function RunButton() {
  const backend = useBackend();
  const [, navigate] = useLocation();
  const { open } = useAddressQuery();
  const isDraft = useIsDraft();
  const { dag, functions, form, problem, run, ...state } = useRunForm();
  const hasPython = useHasPython(dag.nodes);
  const isUnusual = form.continuesSession || !form.traces;
  const start = useLatestCallback((way: Way) => ({ ...state, run })[way]());
  const checkDraft = async () => (await loadEditorDraft()).draftForRun(backend);
  return (
    <div className={styles['run']} data-unusual={isUnusual || undefined}>
      <Buttons
        name={dag.name}
        isEmpty={dag.nodes.length === 0}
        isStarting={state.isStarting}
        isUnusual={isUnusual}
        hasPython={hasPython}
        onStart={start}
      />
      {problem !== undefined && (
        <div className={styles['problem']}>
          <ProblemNote problem={problem} onDismiss={() => state.setProblem(undefined)} />
        </div>
      )}
      <Suspense>
        {state.question && (
          <RealKeysDialog
            risks={state.question.risks}
            onRun={state.question.way === 'twice' ? state.runTwo : run}
            onTry={state.tryAll}
            onClose={state.closeQuestion}
          />
        )}
        {open === 'call' && (
          <CallDialog dag={dag} functions={functions} isSaved={!isDraft} onClose={close} />
        )}
        {open === 'traffic' && (
          <TrafficDialog
            dag={dag.name}
            checkDraft={isDraft ? checkDraft : undefined}
            onStart={(name) => navigate(liveAddress(name))}
            onClose={close}
          />
        )}
      </Suspense>
    </div>
  );
}
