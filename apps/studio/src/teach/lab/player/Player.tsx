/** The Lab's one screen around a played order, and the keys that change it. */
import { verdictText } from '@stormglass/contract/lab';
import { must } from '@stormglass/core';
import { ChevronDown, ChevronUp } from 'lucide-react';
import { memo, useState } from 'react';
import { flushSync } from 'react-dom';
import { changeQuery, useAddressQuery } from '../../../base/address/use-address-query.ts';
import { Button } from '../../../base/ui/Button.tsx';
import { useCommandKeys } from '../../../base/ui/commands.ts';
import { Notice } from '../../../base/ui/Notice.tsx';
import { gotText } from '../../../inspect/step/code/operations.ts';
import { HeadlineBand } from '../../../inspect/step/HeadlineBand.tsx';
import { focusReason, focusRule, moveCommands } from '../../../inspect/step/move-commands.ts';
import { MovesBar } from '../../../inspect/step/MovesBar.tsx';
import { Picker } from '../../../inspect/step/Picker.tsx';
import { timeText } from '../../../inspect/step/step-sentence.ts';
import { StepEvents } from '../../../inspect/step/StepEvents.tsx';
import { Transport } from '../../../inspect/step/Transport.tsx';
import { useStable } from '../../../inspect/step/use-stable.ts';
import { differenceSentence } from '../compare/difference-words.ts';
import { useComparison } from '../compare/use-comparison.ts';
import { changeView } from '../lab-store.ts';
import { ReplayNotice } from '../open/ReplayNotice.tsx';
import { LabTracks } from '../picture/LabTracks.tsx';
import { focusedLine } from '../picture/Messages.tsx';
import { Pictures } from '../picture/Pictures.tsx';
import { headlineOf } from '../picture/step-words.ts';
import { useBreaking } from '../search/use-breaking.tsx';
import { AnotherRun } from '../setup/AnotherRun.tsx';
import { outcomesOf, useEarlyBreach, useReplays } from '../strip/replay-levels.ts';
import { StripRow } from '../strip/StripRow.tsx';
import { AddRunMenu, OrderMenu } from './Menus.tsx';
import { Panel, Reason } from './Panel.tsx';
import {
  proceed,
  goToEnd,
  goToStart,
  interceptMessage,
  undoStep,
  takeClicked,
  takeDigit,
  takeFirst,
} from '../play/play-actions.ts';
import { playMovesOf } from '../play/play-moves.ts';
import { playSceneOf, type Selection } from '../play/play-scene.ts';
import { defaultRun } from '../play/play-timeline.ts';
import { PlayLanes } from './PlayLanes.tsx';
import { useAutoPlay } from '../play/use-auto-play.ts';
import type { Played } from '../play/use-played.ts';
import { usePrefetch } from '../play/use-prefetch.ts';
import { RuleButton } from '../../../inspect/step/RuleControls.tsx';
import { isRuled } from '../../../inspect/step/session/session-at.ts';
import { decidingLineOf } from '../../../base/step-picture/read-rule.ts';
import { useOpenRule } from '../picture/use-open-rule.ts';
import stepStyles from '../../../inspect/step/Step.module.css';
import styles from '../Lab.module.css';

/** The scene and the moves. A selection, a picked key or a note lasts until another step is shown. */
function usePlayScene(played: Played) {
  const { play } = played;
  const [keptRun, keepRun] = useState<string>();
  const [picked, setPicked] = useState<{ step: number; selection: Selection }>();
  const [pickedKey, pickKey] = useState<string>();
  const [note, onNote] = useState<string>();
  const [previous, setPrevious] = useState(play);
  const isPicked = picked?.step === play.steps.length;
  if (previous !== play) {
    setPrevious(play);
    onNote(undefined);
    pickKey(undefined);
    // The lanes follow the step, unless two events are being compared.
    keepRun(
      isPicked && picked.selection.a !== undefined ? (keptRun ?? defaultRun(previous)) : undefined,
    );
    if (!isPicked || previous.steps.length === play.steps.length) setPicked(undefined);
  }
  const shown = must(
    playSceneOf(played, keptRun, isPicked ? picked.selection : {}, pickedKey),
    'the start of the run',
  );
  const moves = playMovesOf(played, shown, {
    onNote,
    onSelect: (step, selection) => setPicked({ step, selection }),
  });
  const follow = (key: string) => {
    pickKey(key);
    moves.follow(key);
  };
  return { shown, moves: { ...moves, follow }, onNote, note: note ?? play.steps.at(-1)?.reason };
}

function PlayerView({ played }: { readonly played: Played }) {
  const { experiment, play, wholePlay, other } = played;
  const { shown, moves, note, onNote } = usePlayScene(played);
  const { scene, leadScene } = shown;
  const { followed } = scene;
  const player = useAutoPlay(played);
  const breaking = useBreaking(experiment, useStable(player.replay));
  const { comparison, move, nextDifference } = useComparison(played, onNote);
  const replays = useReplays(played);
  const earlyBreach = useEarlyBreach(played);
  usePrefetch(played);
  const isPresenting = useAddressQuery()['present'] === '1';
  const [panel, setPanel] = useState<'reason' | 'search'>();
  const [below, setBelow] = useState<'tracks' | 'lanes' | 'events'>('tracks');
  const [wantsGraph, setWantsGraph] = useState(false);
  const [isPickingKey, setPickingKey] = useState(false);
  const [isAddingRun, setAddingRun] = useState(false);
  const openRule = useOpenRule(play);
  // Beside the lanes the rule has no room.
  const rule = { ...openRule, isOpen: openRule.isOpen && below === 'tracks' };
  const hasLine = shown.ruledScene !== undefined;
  const toggleRule = () => {
    setBelow('tracks');
    (rule.isOpen ? rule.toggle : rule.open)();
  };
  const toNeed = (direction: 1 | -1) => () => {
    rule.open();
    moves.toNeed(direction);
  };
  const togglePlay = useStable(player.toggle);
  const pausing = (action: () => void) => () => {
    player.pause();
    action();
  };
  const take = useStable((line: string) => pausing(() => takeClicked(line, played))());
  const addRun = pausing(() => setAddingRun(true));
  const shownPanel =
    scene.anchor === undefined
      ? panel === 'search' && !breaking.panel
        ? undefined
        : panel
      : 'reason';
  const closePanel = () =>
    scene.anchor === undefined ? setPanel(undefined) : moves.stopComparing();
  const togglePanel = (which: typeof panel) =>
    shownPanel === which ? closePanel() : setPanel(which);

  useCommandKeys({
    ...moveCommands(moves),
    'previous-step': pausing(() => moves.by(-1)),
    'take-back': pausing(undoStep),
    'first-step': pausing(goToStart),
    'last-step': () => goToEnd(onNote),
    'first-choice': takeFirst,
    choose: (digit = 1) => takeDigit(digit, addRun),
    hold: () => interceptMessage('hold', focusedLine()),
    drop: () => interceptMessage('drop', focusedLine()),
    play: () => (isPresenting && !player.isPlaying ? proceed() : player.toggle()),
    faster: () => (isPresenting ? proceed() : player.changeSpeed(1)),
    slower: () => player.changeSpeed(-1),
    follow: () => setPickingKey(shown.keys.length > 0),
    why: () => {
      const opensRule = hasLine && below === 'tracks';
      flushSync(opensRule ? rule.open : () => setPanel('reason'));
      (opensRule ? focusRule : focusReason)();
    },
    'next-need': toNeed(1),
    'previous-need': toNeed(-1),
    leave: () => {
      if (shownPanel !== undefined) closePanel();
      else if (isPresenting) changeQuery({ present: undefined });
      else if (rule.isOpen) rule.toggle();
    },
    'toggle-table': () => setBelow(below === 'events' ? 'lanes' : 'events'),
    'toggle-panel': () => togglePanel('reason'),
    'toggle-code': () => setWantsGraph(!wantsGraph),
    'move-earlier': pausing(() => move(-1)),
    'move-later': pausing(() => move(1)),
    ...(comparison && { 'next-difference': nextDifference }),
  });

  const [step, count] = [play.steps.length, wholePlay.steps.length];
  const replay = replays[experiment.level];
  const verdict = replay?.ok ? replay.value.verdict : earlyBreach;
  const isDue =
    verdict !== undefined && (play.isOver || (verdict.status === 'broken' && verdict.step <= step));
  const sentence =
    (breaking.headline && [breaking.headline]) ||
    (scene.pair === undefined
      ? ((comparison && differenceSentence(comparison, step)) ??
        headlineOf(experiment, play, followed, shown.sentence, {
          verdict,
          serial: replays.serializable?.ok ? replays.serializable.value.play : undefined,
          isAtEnd: step === count,
        }))
      : shown.sentence);
  const record = shown.ruledScene?.head.record;
  const question =
    record?.kind === 'cache.read'
      ? `Why did it get ${gotText(record) ?? 'this'}?`
      : hasLine
        ? 'Why?'
        : undefined;
  const more = play.isOver ? 'Results' : hasLine ? 'More' : 'Details';
  const link = (which: typeof panel, text: string) => (
    <span>
      <Button
        variant="link"
        aria-expanded={shownPanel === which}
        preventFocusOnPress
        data-testid={which === 'search' ? 'search-link' : hasLine ? 'step-more' : 'step-why'}
        onPress={() => togglePanel(which)}
      >
        {text}
      </Button>
    </span>
  );
  const Chevron = below === 'tracks' ? ChevronUp : ChevronDown;
  return (
    <main
      className={`${stepStyles['step']} ${styles['lab']}`}
      data-searching={breaking.isSearching || undefined}
    >
      <HeadlineBand
        sentence={sentence}
        speech={
          player.isPlaying || (breaking.isSearching && breaking.headline !== undefined)
            ? 'sampled'
            : undefined
        }
        isPresenting={isPresenting}
        facts={
          <>
            <span>
              <span title={timeText(leadScene?.head ?? scene.head)} data-testid="step-number">
                {step < count ? `Step ${step} of ${count}` : `Step ${step}`}
              </span>
              {followed !== undefined && (
                <>
                  {' for '}
                  <Picker
                    label="Follow"
                    isLink
                    choices={shown.keys.toSorted()}
                    value={followed}
                    onChange={moves.follow}
                    isOpen={isPickingKey}
                    onOpenChange={setPickingKey}
                  />
                </>
              )}
            </span>
            {breaking.link !== undefined && link('search', breaking.link)}
            {hasLine && (
              <span>
                <Button
                  variant="link"
                  aria-expanded={rule.isOpen}
                  preventFocusOnPress
                  data-testid="step-why"
                  onPress={toggleRule}
                >
                  {question}
                </Button>
                {rule.isOpen &&
                  record &&
                  isRuled(record) &&
                  ` Line ${decidingLineOf(record)} decided.`}
              </span>
            )}
            {(!hasLine || rule.isOpen || play.isOver) && link('reason', more)}
            {comparison?.differences.some((difference) => difference.step !== step) && (
              <span>
                <Button variant="link" preventFocusOnPress onPress={nextDifference}>
                  Next difference
                </Button>
              </span>
            )}
            {isDue && experiment.rule && (
              <span className={styles['verdict']} data-testid="verdict">
                {verdictText(verdict)}
              </span>
            )}
            {breaking.warning}
          </>
        }
      >
        {breaking.buttons}
      </HeadlineBand>
      <ReplayNotice />
      <StripRow
        subject="This order"
        level={experiment.level}
        other={other?.level}
        outcomes={outcomesOf(experiment, replays, breaking.search)}
        onToggle={() => changeView({ mode: other ? 'play' : 'compare' })}
      />
      <div className={stepStyles['middle']} data-low={below !== 'tracks' || undefined} data-region>
        <Pictures
          played={played}
          comparison={below === 'tracks' ? comparison : undefined}
          shown={shown}
          moves={moves}
          isLow={below !== 'tracks'}
          wantsGraph={wantsGraph}
          rule={rule}
          replays={replays}
          onTake={take}
        >
          <AddRunMenu experiment={experiment} onAdd={addRun} />
        </Pictures>
        {note !== undefined && (
          <div className={styles['note']}>
            <Notice tone="info">{note}</Notice>
          </div>
        )}
        {shownPanel === 'search' && (
          <Panel label="About the search" onClose={closePanel}>
            {breaking.panel}
          </Panel>
        )}
        {shownPanel === 'reason' && (
          <Panel label="About this step" onClose={closePanel}>
            <Reason
              played={played}
              shown={shown}
              moves={moves}
              verdict={isDue ? verdict : undefined}
            />
          </Panel>
        )}
      </div>
      <div className={stepStyles['foot']} data-below={below} data-region>
        {below === 'tracks' ? (
          <>
            <Transport isPlaying={player.isPlaying} onPlay={togglePlay} />
            <LabTracks
              played={played}
              comparison={comparison}
              followed={followed}
              verdict={verdict}
              onMove={(from, to) => move(to - from, from)}
              onSession={rule.openAt}
            />
          </>
        ) : (
          <MovesBar
            isPlaying={player.isPlaying}
            speeds={player.speeds}
            speed={player.speed}
            onSpeed={player.setSpeed}
            onPlay={togglePlay}
            hasTable={below === 'events'}
            isPresenting={isPresenting}
          />
        )}
        <div className={styles['menus']}>
          <RuleButton isOpen={rule.isOpen} onToggle={toggleRule} />
          <OrderMenu search={breaking.search} onFind={breaking.open} />
          <Button
            variant="plain"
            aria-expanded={below !== 'tracks'}
            preventFocusOnPress
            onPress={() => setBelow(below === 'tracks' ? 'lanes' : 'tracks')}
          >
            Lanes
            <Chevron size={15} aria-hidden />
          </Button>
        </div>
      </div>
      {below === 'events' && <StepEvents scene={scene} moves={moves} />}
      {below === 'lanes' && (
        <PlayLanes
          played={played}
          shown={shown}
          moves={moves}
          isPresenting={isPresenting}
          onTake={take}
        />
      )}
      {isAddingRun && (
        <AnotherRun experiment={experiment} onTake={take} onClose={() => setAddingRun(false)} />
      )}
    </main>
  );
}

export const Player = memo(PlayerView);
