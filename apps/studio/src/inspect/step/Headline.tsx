/** The current step as one sentence, with its position in the run. */
import type { InvocationStatus, InvocationTrace } from '@stormglass/contract';
import type { DagEdge } from '@stormglass/core';
import { useEffect } from 'react';
import { useStore } from 'zustand';
import { useBackend } from '../../base/backend/backend.ts';
import { isOpen } from '../../base/backend/run-store.ts';
import { announce } from '../../base/class/announce.ts';
import { isWithPresenter, useClass } from '../../base/class/class-store.ts';
import { sentenceText } from '../../base/text/event-sentence.ts';
import { Button } from '../../base/ui/Button.tsx';
import { levelWords } from '../../base/text/levels.ts';
import type { Scene } from './scene.ts';
import { HeadlineBand } from './HeadlineBand.tsx';
import { RunLine } from './RunLine.tsx';
import { pairSentence, stepSentence, timeText } from './step-sentence.ts';

interface HeadlineProps {
  readonly scene: Scene;
  readonly trace: InvocationTrace;
  readonly edges: readonly DagEdge[];
  readonly status: InvocationStatus | undefined;
  readonly isAtLive: boolean;
  readonly isPlaying: boolean;
  readonly isPresenting: boolean;
  readonly onLive: () => void;
}

export function Headline({
  scene,
  trace,
  edges,
  status,
  isAtLive,
  isPlaying,
  isPresenting,
  onLive,
}: HeadlineProps) {
  const backend = useBackend();
  const { timeline, head, followed, pair } = scene;
  const isLost = useStore(backend.connection, (now) => now.status === 'reconnecting');
  const isRunning = isOpen(trace.status);
  const isLive = isRunning && isAtLive && !isLost;
  const sentence =
    pair === undefined ? stepSentence(timeline, head, followed, edges) : pairSentence(pair);
  const presenter = useClass((state) => (isWithPresenter(state) ? state.lead?.by : undefined));
  const spoken =
    presenter && `${presenter} goes to step ${head.step + 1}. ${sentenceText(sentence)}`;
  useEffect(() => {
    if (spoken !== undefined) announce(spoken);
  }, [spoken]);
  return (
    <HeadlineBand
      provenance={isLost ? 'LAST KNOWN STATE' : isLive ? 'LIVE' : 'RECORDED'}
      subject={status !== undefined && !isPresenting && <RunLine run={status} />}
      sentence={sentence}
      position={
        isLive
          ? `Live. Step ${head.step + 1} is the newest.`
          : `Step ${head.step + 1} of ${timeline.steps.length}`
      }
      detail={`${timeText(head)} · ${levelWords(trace.consistency)}`}
      isSilent={spoken !== undefined}
      isChanging={isPlaying || isLive}
      isPresenting={isPresenting}
    >
      {isRunning && !isAtLive && (
        <Button size="small" onPress={onLive}>
          Back to live
        </Button>
      )}
    </HeadlineBand>
  );
}
