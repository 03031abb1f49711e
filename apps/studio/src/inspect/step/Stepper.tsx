/**
 * The regions of Step around one scene, and the keys that move it.
 */
import { keyThreadsOf, type Moment, type Timeline } from '@stormglass/contract';
import { lazy, type ReactNode, useEffect, useMemo, useState } from 'react';
import { flushSync } from 'react-dom';
import { useLocation } from 'wouter';
import { runLabAddress } from '../../base/address/addresses.ts';
import { isInClass, mayPresent, useClass } from '../../base/class/class-store.ts';
import { useCommandKeys } from '../../base/ui/commands.ts';
import { useEarlierNodes } from '../../base/run/marks/committed-nodes.ts';
import { StepGraph } from './graph/StepGraph.tsx';
import { Headline } from './Headline.tsx';
import { Lanes } from './lanes/Lanes.tsx';
import { useLedPlace } from './lead/use-led-position.ts';
import { focusReason, moveCommands } from './move-commands.ts';
import { landmarksOf, movesOf } from './moves.ts';
import { MovesBar } from './MovesBar.tsx';
import { CodeButton, currentNode, NodeCode } from './panel/NodeCode.tsx';
import { Panel, type PanelTab } from './panel/Panel.tsx';
import { momentAt, pairOf } from './scene.ts';
import { StepEvents } from './StepEvents.tsx';
import { TraceNotices } from './TraceNotices.tsx';
import { usePlayer } from './use-player.ts';
import type { Position } from './use-position.ts';
import { useStable } from './use-stable.ts';
import type { SteppedRun } from './use-stepped-run.ts';
import { Suspense } from '../../base/ui/Suspense.tsx';
import styles from './Step.module.css';

const RunPresenter = lazy(async () => {
  const { RunPresenter: component } = await import('./lead/RunPresenter.tsx');
  return { default: component };
});

interface StepperProps {
  readonly run: SteppedRun;
  readonly timeline: Timeline;
  readonly head: Moment;
  readonly keys: readonly string[];
  readonly position: Position;
  readonly findings: ReactNode;
  readonly onChange: (change: Partial<Position>) => void;
}

export function Stepper({ run, timeline, head, keys, position, findings, onChange }: StepperProps) {
  const { key: followed, a, b, isPresenting } = position;
  const threads = useMemo(() => keyThreadsOf(timeline, followed), [timeline, followed]);
  const landmarks = useMemo(() => landmarksOf(timeline), [timeline]);
  const anchor = useMemo(() => momentAt(timeline, a), [timeline, a]);
  const pair = useMemo(
    () => pairOf(timeline, anchor, momentAt(timeline, b)),
    [timeline, anchor, b],
  );
  const scene = { timeline, head, followed, threads, anchor, pair };
  const moves = movesOf(scene, landmarks, onChange);
  const isRunning = run.trace.status === 'running' || run.trace.status === 'suspended';
  const player = usePlayer(scene, moves, isRunning);
  const follow = useStable(moves.follow);
  const togglePlay = useStable(player.toggle);
  const [tab, setTab] = useState<PanelTab>('why');
  const [hasPanel, setHasPanel] = useState(true);
  const [hasTable, setHasTable] = useState(false);
  const [isPickingKey, setPickingKey] = useState(false);
  const [, navigate] = useLocation();
  const openInLab = useStable(() =>
    navigate(runLabAddress(run.trace.invocation, { t: head.record.seq, key: followed })),
  );
  const hasClass = useClass(isInClass);
  const mayLead = useClass(mayPresent) && hasClass;
  const earlier = useEarlierNodes(run.trace.retryOf);
  const ledPlace = useLedPlace(run.trace.invocation);
  const isLed = ledPlace !== undefined;
  const [wantsCode, setWantsCode] = useState(false);
  const toggleCode = () => setWantsCode(!wantsCode);
  const selected = ledPlace?.selected?.toString() ?? (wantsCode ? currentNode(scene) : undefined);
  const pause = useStable(player.pause);
  useEffect(() => {
    if (isLed) pause();
  }, [isLed, pause]);

  useCommandKeys({
    'open-in-lab': openInLab,
    ...moveCommands(moves),
    'toggle-code': toggleCode,
    'first-step': () => moves.toStep(0),
    'last-step': () => (isRunning ? moves.toLive() : moves.toStep(timeline.steps.length)),
    play: () => (isPresenting && !player.isPlaying ? moves.by(1) : player.toggle()),
    faster: () => (isPresenting ? moves.by(1) : player.changeSpeed(1)),
    slower: () => player.changeSpeed(-1),
    follow: () => setPickingKey(keys.length > 0),
    why: () => {
      flushSync(() => {
        setHasPanel(true);
        setTab('why');
      });
      focusReason();
    },
    present: () => onChange({ isPresenting: !isPresenting }),
    leave: () => (anchor === undefined ? onChange({ isPresenting: false }) : moves.stopComparing()),
    'toggle-table': () => setHasTable(!hasTable),
    'toggle-panel': () => setHasPanel(!hasPanel),
  });

  return (
    <main
      className={styles['stepper']}
      data-in-class={hasClass || undefined}
      data-led={isLed || undefined}
    >
      <Headline
        scene={scene}
        trace={run.trace}
        edges={run.graph.edges}
        status={run.status}
        isAtLive={position.t === 'live'}
        isPlaying={player.isPlaying}
        isPresenting={isPresenting}
        onLive={moves.toLive}
      />
      <div className={styles['stage']}>
        <TraceNotices run={run} />
        <StepGraph
          graph={run.graph}
          scene={scene}
          moves={moves}
          isPresenting={isPresenting}
          earlier={earlier}
        />
        <MovesBar
          landmarks={landmarks}
          isPlaying={player.isPlaying}
          speeds={player.speeds}
          speed={player.speed}
          onSpeed={player.setSpeed}
          keys={keys}
          followed={followed}
          onFollow={follow}
          isPickingKey={isPickingKey}
          onPickingKey={setPickingKey}
          onPlay={togglePlay}
          hasTable={hasTable}
          isPresenting={isPresenting}
        />
        {hasTable ? (
          <StepEvents scene={scene} moves={moves} />
        ) : (
          <Lanes scene={scene} moves={moves} landmarks={landmarks} isPresenting={isPresenting} />
        )}
      </div>
      {hasPanel && (
        <Panel
          run={run}
          scene={scene}
          moves={moves}
          keys={keys}
          preface={
            <>
              {ledPlace?.caption && <section>{ledPlace.caption}</section>}
              {!isPresenting && !isLed && <Suspense>{findings}</Suspense>}
              <NodeCode graph={run.graph} node={selected} head={head} isExcerpt={isPresenting} />
            </>
          }
          end={
            !isPresenting &&
            ledPlace?.selected === undefined && (
              <CodeButton isShown={wantsCode} onPress={toggleCode} />
            )
          }
          tab={isPresenting || isLed ? undefined : tab}
          onTab={setTab}
          onLab={openInLab}
        />
      )}
      <Suspense>
        {isPresenting && mayLead && (
          <RunPresenter
            run={run}
            position={{ t: head.record.seq, key: followed, a, b, selected }}
            onToggleCode={toggleCode}
          />
        )}
      </Suspense>
    </main>
  );
}
