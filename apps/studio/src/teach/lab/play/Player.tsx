/** The regions of Play around one outcome, and the keys that change it. */
import { must } from '@stormglass/core';
import { memo, useState } from 'react';
import { flushSync } from 'react-dom';
import { useShallow } from 'zustand/shallow';
import { changeQuery, useAddressQuery } from '../../../base/address/use-address-query.ts';
import { NodesAtStep } from '../../../inspect/step/NodesAtStep.tsx';
import { focusReason, moveCommands } from '../../../inspect/step/move-commands.ts';
import { MovesBar } from '../../../inspect/step/MovesBar.tsx';
import { StepEvents } from '../../../inspect/step/StepEvents.tsx';
import { useStable } from '../../../inspect/step/use-stable.ts';
import { useCommandKeys } from '../../../base/ui/commands.ts';
import { Notice } from '../../../base/ui/Notice.tsx';
import { openWay } from '../lab-store.ts';
import { ReplayNotice } from '../open/ReplayNotice.tsx';
import { AnotherRun } from '../setup/AnotherRun.tsx';
import {
  goOn,
  goToEnd,
  goToStart,
  interceptMessage,
  linesOf,
  takeBack,
  takeDigit,
  takeFirst,
} from './play-actions.ts';
import { playMovesOf } from './play-moves.ts';
import { playSceneOf, type Selection } from './play-scene.ts';
import { defaultRun } from './play-timeline.ts';
import { PlayHeadline } from './PlayHeadline.tsx';
import { PlayLanes } from './PlayLanes.tsx';
import { PlayPanel } from './PlayPanel.tsx';
import { RunSwitch, WaySwitch } from './Switches.tsx';
import { focusedLine, Tray } from './Tray.tsx';
import { useAutoPlay } from './use-auto-play.ts';
import type { Played } from './use-played.ts';
import { usePrefetch } from './use-prefetch.ts';
import { useRunGraph } from './use-run-graph.ts';
import stepStyles from '../../../inspect/step/Step.module.css';
import styles from './Play.module.css';

/** The scene and the moves. A selection or a note lasts until another step is shown. */
function usePlayScene(played: Played) {
  const { play } = played;
  const [chosenRun, chooseRun] = useState<string>();
  const [picked, setPicked] = useState<{ step: number; selection: Selection }>();
  const [note, onNote] = useState<string>();
  const [previous, setPrevious] = useState(play);
  const isPicked = picked?.step === play.steps.length;
  if (previous !== play) {
    setPrevious(play);
    onNote(undefined);
    // The canvas follows the step, unless two events are being compared.
    chooseRun(
      isPicked && picked.selection.a !== undefined
        ? (chosenRun ?? defaultRun(previous))
        : undefined,
    );
    if (!isPicked || previous.steps.length === play.steps.length) setPicked(undefined);
  }
  const shown = must(
    playSceneOf(played, chosenRun, isPicked ? picked.selection : {}),
    'the start of the run',
  );
  const moves = playMovesOf(played, shown, {
    onNote,
    onSelect: (step, selection) => setPicked({ step, selection }),
  });
  return { shown, moves, chooseRun, onNote, note: note ?? play.steps.at(-1)?.reason };
}

function PlayerView({ played }: { readonly played: Played }) {
  const { experiment, play } = played;
  const { shown, moves, chooseRun, note, onNote } = usePlayScene(played);
  const { scene, leadScene, run } = shown;
  const graph = useRunGraph(experiment, run);
  const player = useAutoPlay(played);
  usePrefetch(played);
  const isPresenting = useAddressQuery()['present'] === '1';
  const [hasPanel, setHasPanel] = useState(true);
  const [hasTable, setHasTable] = useState(false);
  const [isPickingKey, setPickingKey] = useState(false);
  const [isAddingRun, setAddingRun] = useState(false);
  const keys = useShallow((all: readonly string[]) => all.toSorted())(shown.keys);
  const follow = useStable(moves.follow);
  const togglePlay = useStable(player.toggle);
  const take = useStable((line: string) => openWay([...linesOf(play), line]));
  const pausing = (action: () => void) => () => {
    player.pause();
    action();
  };
  const addRun = useStable(pausing(() => setAddingRun(true)));

  useCommandKeys({
    ...moveCommands(moves),
    'previous-step': pausing(() => moves.by(-1)),
    'take-back': pausing(takeBack),
    'first-step': pausing(goToStart),
    'last-step': () => goToEnd(onNote),
    'first-choice': takeFirst,
    choose: (digit = 1) => takeDigit(digit, addRun),
    hold: () => interceptMessage('hold', focusedLine()),
    drop: () => interceptMessage('drop', focusedLine()),
    play: () => (isPresenting && !player.isPlaying ? goOn() : player.toggle()),
    faster: () => (isPresenting ? goOn() : player.changeSpeed(1)),
    slower: () => player.changeSpeed(-1),
    follow: () => setPickingKey(keys.length > 0),
    why: () => {
      flushSync(() => setHasPanel(true));
      focusReason();
    },
    leave: () =>
      scene.anchor === undefined && isPresenting
        ? changeQuery({ present: undefined })
        : moves.stopComparing(),
    'toggle-table': () => setHasTable(!hasTable),
    'toggle-panel': () => setHasPanel(!hasPanel),
  });

  return (
    <main className={stepStyles['stepper']}>
      <PlayHeadline played={played} shown={shown} isPlaying={player.isPlaying} />
      <div className={stepStyles['stage']}>
        <ReplayNotice />
        <RunSwitch runs={play.runs} shown={run} onShow={chooseRun} />
        <NodesAtStep
          key={run}
          dag={graph}
          lead={leadScene?.timeline === scene.timeline ? leadScene.head : undefined}
          scene={scene}
          moves={moves}
        />
        <div className={styles['note']}>
          {note !== undefined && <Notice tone="info">{note}</Notice>}
        </div>
        <MovesBar
          isPlaying={player.isPlaying}
          speeds={player.speeds}
          speed={player.speed}
          onSpeed={player.setSpeed}
          follow={
            scene.followed === undefined
              ? undefined
              : {
                  choices: keys,
                  value: scene.followed,
                  onChange: follow,
                  isOpen: isPickingKey,
                  onOpenChange: setPickingKey,
                }
          }
          onPlay={togglePlay}
          hasTable={hasTable}
          isPresenting={isPresenting}
        />
        {hasTable ? (
          <StepEvents scene={scene} moves={moves} />
        ) : (
          <PlayLanes
            played={played}
            shown={shown}
            moves={moves}
            isPresenting={isPresenting}
            onTake={take}
          />
        )}
        <WaySwitch />
      </div>
      {hasPanel && (
        <PlayPanel played={played} shown={shown} moves={moves}>
          <Tray played={played} onTake={take} onAnotherRun={addRun} />
        </PlayPanel>
      )}
      {isAddingRun && (
        <AnotherRun experiment={experiment} onTake={take} onClose={() => setAddingRun(false)} />
      )}
    </main>
  );
}

export const Player = memo(PlayerView);
