/**
 * The regions of Step around one scene, and the keys that move it.
 */
import { keyThreadsOf, type Moment, type Timeline } from '@stormglass/contract';
import { ChevronDown, ChevronUp } from 'lucide-react';
import { type ReactNode, useEffect, useMemo, useState } from 'react';
import { flushSync } from 'react-dom';
import { useLocation } from 'wouter';
import { runLabAddress } from '../../base/address/addresses.ts';
import { isOpen } from '../../base/backend/run-store.ts';
import { isInClass, mayPresent, useClass } from '../../base/class/class-store.ts';
import { hasPython } from '../../base/document/use-has-python.ts';
import { useEarlierNodes } from '../../base/run/marks/committed-nodes.ts';
import { Button } from '../../base/ui/Button.tsx';
import { useCommandKeys } from '../../base/ui/commands.ts';
import { Suspense } from '../../base/ui/Suspense.tsx';
import { branchesOf } from './branches.ts';
import { nodeAt } from './code/call-view.ts';
import { floorsOfRun, floorsOfTwo } from './floors.ts';
import { Headline } from './Headline.tsx';
import { explainedOf, HeadlineLinks, RepairButton } from './HeadlineLinks.tsx';
import { Lanes } from './lanes/Lanes.tsx';
import { useLedPlace } from './lead/use-led-position.ts';
import { focusReason, focusRule, moveCommands } from './move-commands.ts';
import { landmarksOf, movesOf } from './moves.ts';
import { MovesBar } from './MovesBar.tsx';
import { type PanelTab, Reason } from './panel/Reason.tsx';
import { Picker } from './Picker.tsx';
import { RunLine } from './RunLine.tsx';
import { momentAt, pairOf } from './scene.ts';
import { pairSentence, stepSentence, timeText } from './step-sentence.ts';
import { StepEvents } from './StepEvents.tsx';
import { StepPicture } from './StepPicture.tsx';
import { TraceNotices } from './TraceNotices.tsx';
import { Transport } from './Transport.tsx';
import { readerSentence, stopSentence } from './two-runs.ts';
import { timesOf, usePlayer } from './use-player.ts';
import type { Position } from './use-position.ts';
import { useStable } from './use-stable.ts';
import type { SteppedRun } from './use-stepped-run.ts';
import { useTwoRuns } from './use-two-runs.ts';
import { FoldedPair, PaneOfSide, PanesOfOne, TracksOfOne, TracksOfTwo } from './views.tsx';
import { lazyComponent } from '../../base/ui/lazy-component.ts';
import { NeedJumps, RuleButton } from './RuleControls.tsx';
import {
  hasDecidingLine,
  hasRefusedCopy,
  readsWithNeed,
  type Trigger,
} from './session/session-at.ts';
import { RuleAtStep, SessionAtStep } from './session/SessionAtStep.tsx';
import { withBase } from '../../base/address/base-path.ts';
import styles from './Step.module.css';

const RunPresenter = lazyComponent(
  async () => (await import('./lead/RunPresenter.tsx')).RunPresenter,
);

interface StepperProps {
  readonly run: SteppedRun;
  readonly timeline: Timeline;
  readonly head: Moment;
  readonly keys: readonly string[];
  readonly position: Position;
  readonly findings: ReactNode;
  readonly onChange: (change: Partial<Position>) => void;
}

export function Stepper(props: StepperProps) {
  const { run, keys, position, findings, onChange } = props;
  const { key: followed, a, b, isPresenting, isExplained } = position;
  const [below, setBelow] = useState<'tracks' | 'lanes' | 'events'>(
    a === undefined ? 'tracks' : 'lanes',
  );
  const { two, isLoading, isMissing } = useTwoRuns(run, props.timeline, position);
  // The lanes and a comparison are always those of the opened run.
  const walked = below === 'tracks' && a === undefined ? two : undefined;
  const timeline = (walked?.now.side ?? two?.sides[1] ?? props).timeline;
  const now = walked?.now ?? (two?.now.side.letter === 'B' ? two.now : undefined);
  const head = now?.moment ?? props.head;
  const threads = useMemo(() => keyThreadsOf(timeline, followed), [timeline, followed]);
  const landmarks = useMemo(() => landmarksOf(timeline), [timeline]);
  const branches = useMemo(() => branchesOf(timeline, run.graph.edges), [timeline, run.graph]);
  const anchor = useMemo(() => momentAt(timeline, a), [timeline, a]);
  const pair = useMemo(
    () => pairOf(timeline, anchor, momentAt(timeline, b)),
    [timeline, anchor, b],
  );
  const scene = { timeline, head, followed, threads, anchor, pair };
  const moves = movesOf(scene, landmarks, onChange);

  const stops = walked?.stops;
  const times = useMemo(() => timesOf(timeline, stops), [timeline, stops]);
  const at = walked?.at ?? head.step;
  const toStep = (index: number) => {
    const stop = stops?.[Math.max(0, Math.min(stops.length - 1, index))];
    if (stop === undefined) moves.toStep(index);
    else onChange({ t: stop.moment.record.seq });
  };
  const [next, previous] = [() => toStep(at + 1), () => toStep(at - 1)];
  const isRunning = isOpen(run.trace.status);
  const isOver = head.record.kind === 'invocation.finished';
  const player = usePlayer({ times, at, isOver, toStep, onEnd: () => isRunning && moves.toLive() });
  const follow = useStable(moves.follow);
  const togglePlay = useStable(player.toggle);
  const [tab, setTab] = useState<PanelTab>('why');
  const [isPickingKey, setPickingKey] = useState(false);
  const [, navigate] = useLocation();
  const openInLab = useStable(() => {
    const query = two ? { with: position.with } : { t: head.record.seq };
    navigate(runLabAddress(run.trace.invocation, { ...query, key: followed }));
  });
  const toLab = hasPython(run.graph.functions) ? undefined : openInLab;
  const hasClass = useClass(isInClass);
  const mayLead = useClass(mayPresent) && hasClass;
  const earlier = useEarlierNodes(run.trace.retryOf);
  const ledPlace = useLedPlace(run.trace.invocation);
  const isLed = ledPlace !== undefined;
  const [wantsCode, setWantsCode] = useState(true);
  const toggleCode = () => setWantsCode(!wantsCode);
  const hasCode = isLed ? ledPlace.selected !== undefined : wantsCode;
  const pause = useStable(player.pause);
  useEffect(() => {
    if (isLed) pause();
  }, [isLed, pause]);
  const past = two?.stops.slice(0, two.at + 1) ?? [];
  const isAtStop = walked !== undefined && past.at(-1) === walked.now;
  const explained = explainedOf(head, isAtStop ? past : []);
  const hasLine = hasDecidingLine(timeline, explained);
  // Where no line of the rule has decided, `why=1` in a link or a lead asks for the panel.
  const [wantsPanel, setWantsPanel] = useState(
    isExplained && !hasLine && position.with === undefined,
  );
  const hasPanel = isLed ? isExplained && !hasLine : wantsPanel;
  const isRuleOpen = isExplained && below === 'tracks' && !(hasPanel && !hasLine);
  const toggleRule = () => {
    onChange({ isExplained: !isRuleOpen });
    setWantsPanel(false);
    if (!isRuleOpen) setBelow('tracks');
  };
  const closeReason = () => {
    setWantsPanel(false);
    onChange({ a: undefined, b: undefined, ...(!hasLine && { isExplained: false }) });
  };
  const togglePanel = () =>
    hasPanel || anchor !== undefined ? closeReason() : setWantsPanel(true);
  const needs = useMemo(() => readsWithNeed(timeline), [timeline]);
  const [edge, setEdge] = useState<{ readonly trigger: Trigger; readonly at: Moment }>();
  const openSession = (trigger: Trigger) => {
    setEdge({ trigger, at: head });
    onChange({ isExplained: true });
  };

  useCommandKeys({
    ...(toLab && { 'open-in-lab': toLab }),
    ...moveCommands(moves),
    'next-step': next,
    'previous-step': previous,
    ...(walked && { 'next-of-key': next, 'previous-of-key': previous }),
    'toggle-code': toggleCode,
    'first-step': () => toStep(0),
    'last-step': () => (isRunning ? moves.toLive() : toStep(times.length)),
    play: () => (isPresenting && !player.isPlaying ? next() : player.toggle()),
    faster: () => (isPresenting ? next() : player.changeSpeed(1)),
    slower: () => player.changeSpeed(-1),
    follow: () => setPickingKey(keys.length > 0),
    why: () => {
      // Beside the lanes the rule has no room.
      const opensRule = hasLine && below === 'tracks';
      flushSync(() => {
        if (opensRule) onChange({ isExplained: true });
        else setWantsPanel(true);
        setTab('why');
      });
      (opensRule ? focusRule : focusReason)();
    },
    present: () => onChange({ isPresenting: !isPresenting }),
    leave: () => {
      if (anchor !== undefined) moves.stopComparing();
      else if (wantsPanel && !isPresenting) closeReason();
      else
        onChange(isExplained && !isPresenting ? { isExplained: false } : { isPresenting: false });
    },
    'toggle-table': () => setBelow(below === 'events' ? 'lanes' : 'events'),
    'toggle-panel': togglePanel,
  });

  if (isLoading) return <main aria-busy aria-label="Opening the other run" />;
  const opposite = two?.sides.find((side) => side !== two.now.side);
  const sentence = pair
    ? pairSentence(pair)
    : isAtStop && opposite
      ? walked.now.side.letter === 'C'
        ? readerSentence(walked.sides, past)
        : stopSentence(past, opposite, walked.now === walked.lost)
      : stepSentence(timeline, head, followed, run.graph.edges);
  const refusedKey =
    !two && head.record.kind === 'commit.refused' && head.record.read ? head.record.key : undefined;
  const key = (isAtStop ? head.key : refusedKey) ?? followed;
  const floors =
    key === undefined
      ? undefined
      : two
        ? floorsOfTwo(two.sides, past, two.now, key, two.lost !== undefined)
        : floorsOfRun(timeline, head, key);
  const isAtReader = two?.now.side.letter === 'C';
  const walkedRun = walked?.runs[walked.now.side.letter] ?? run;
  const hasReason = hasPanel || anchor !== undefined;
  const session = isRuleOpen && (
    <SessionAtStep
      timeline={timeline}
      head={explained}
      followed={followed}
      edge={edge?.at === head ? edge.trigger : undefined}
      onFollow={follow}
    />
  );
  const rule = (caches: ReactNode) => (
    <RuleAtStep
      timeline={timeline}
      head={explained}
      caches={caches}
      onGo={({ record, key: read }) => onChange({ t: record.seq, key: two ? followed : read })}
      onClose={isLed ? undefined : toggleRule}
    >
      {!isLed && !isPresenting && !hasRefusedCopy(timeline) && (
        <span>
          This run’s session refused no cached copy.{' '}
          <a href={withBase('/lab?why=1#example=missing-question-at-two-levels')}>
            See one refused in the Lab
          </a>
        </span>
      )}
    </RuleAtStep>
  );
  const Chevron = below === 'tracks' ? ChevronUp : ChevronDown;
  return (
    <main className={styles['step']} data-led={isLed || undefined}>
      <Headline
        sentence={sentence}
        step={[Math.max(0, at) + 1, times.length]}
        trace={run.trace}
        position={position}
        isPlaying={player.isPlaying}
        time={timeText(head)}
        followed={
          followed !== undefined && (
            <>
              {walked ? ' for ' : ', following '}
              <Picker
                label="Follow"
                isLink
                choices={keys}
                value={followed}
                onChange={follow}
                isOpen={isPickingKey}
                onOpenChange={setPickingKey}
              />
            </>
          )
        }
        links={
          <HeadlineLinks
            timeline={timeline}
            explained={explained}
            letter={walked?.now.side.name}
            isRuleOpen={isRuleOpen}
            isPanelOpen={hasReason}
            onRule={toggleRule}
            onPanel={togglePanel}
            onBeside={
              two
                ? undefined
                : (other) => onChange({ with: other, key: head.key, t: head.record.seq })
            }
          />
        }
      >
        {isRunning && position.t !== 'live' && <Button onPress={moves.toLive}>Back to live</Button>}
        {!isPresenting && !isLed && two?.lost && <RepairButton run={run} two={two} />}
        {isRuleOpen && !two && <NeedJumps needs={needs} head={head} />}
        {!isPresenting && !two && !isRuleOpen && run.status && <RunLine run={run.status} />}
        <RuleButton isOpen={isRuleOpen} onToggle={toggleRule} />
      </Headline>
      <TraceNotices run={run} isOtherMissing={isMissing} />
      {ledPlace?.caption && <p className={styles['caption']}>{ledPlace.caption}</p>}
      <div className={styles['middle']} data-low={below !== 'tracks' || undefined} data-region>
        <StepPicture
          floors={floors}
          followed={key}
          head={isRuleOpen ? explained : head}
          isLow={below !== 'tracks'}
          rule={isRuleOpen ? rule : undefined}
        >
          {' '}
          {two && hasCode ? (
            <>
              {isAtReader && !session && <FoldedPair sides={two.sides} past={past} />}
              {(isAtReader ? two.sides.slice(2) : two.sides.slice(0, 2)).map((side) => (
                <PaneOfSide
                  key={side.letter}
                  side={side}
                  run={two.runs[side.letter]}
                  stops={two.stops}
                  now={two.now}
                  onClose={() => onChange({ with: undefined })}
                />
              ))}
              {session}
            </>
          ) : (
            <PanesOfOne
              graph={walkedRun.graph}
              {...{ scene, moves, hasCode, earlier, session }}
              onSession={openSession}
            />
          )}
        </StepPicture>
        {hasReason && (
          <Reason
            run={walkedRun}
            scene={anchor ? scene : { ...scene, head: explained }}
            moves={moves}
            keys={keys}
            findings={!isPresenting && !isLed && <Suspense>{findings}</Suspense>}
            tab={isPresenting || isLed ? undefined : tab}
            onTab={setTab}
            onLab={toLab}
            onClose={closeReason}
          />
        )}
      </div>
      <div className={styles['foot']} data-below={below} data-region>
        {below === 'tracks' ? (
          <>
            <Transport isPlaying={player.isPlaying} onPlay={togglePlay} />
            {two ? (
              <TracksOfTwo
                sides={two.sides}
                stops={two.stops}
                current={two.at}
                lost={two.lost}
                onSelect={toStep}
              />
            ) : (
              <TracksOfOne
                graph={run.graph}
                {...{ scene, moves, branches }}
                onSession={openSession}
              />
            )}
          </>
        ) : (
          <MovesBar
            landmarks={landmarks}
            isPlaying={player.isPlaying}
            speeds={player.speeds}
            speed={player.speed}
            onSpeed={player.setSpeed}
            onPlay={togglePlay}
            hasTable={below === 'events'}
            isPresenting={isPresenting}
          />
        )}
        <Button
          variant="plain"
          aria-expanded={below !== 'tracks'}
          preventFocusOnPress
          onPress={() => setBelow(below === 'tracks' ? 'lanes' : 'tracks')}
        >
          Lanes <Chevron size={15} aria-hidden />
        </Button>
      </div>
      {below === 'events' && <StepEvents scene={scene} moves={moves} />}
      {below === 'lanes' && <Lanes {...{ scene, moves, landmarks, isPresenting }} />}
      <Suspense>
        {isPresenting && mayLead && (
          <RunPresenter
            run={run}
            position={{
              ...{
                t: head.record.seq,
                key: followed,
                a,
                b,
                with: position.with,
                why: isExplained || (hasPanel && !hasLine),
              },
              selected: hasCode ? nodeAt(timeline, head) : undefined,
            }}
            onToggleCode={toggleCode}
          />
        )}
      </Suspense>
    </main>
  );
}
