/** The current step as one sentence, above the line that says where in the run it is. */
import type { InvocationTrace } from '@stormglass/contract';
import { type ReactNode, useEffect } from 'react';
import { useStore } from 'zustand';
import { useBackend } from '../../base/backend/backend.ts';
import { isOpen } from '../../base/backend/run-store.ts';
import { announce } from '../../base/class/announce.ts';
import { isWithPresenter, useClass } from '../../base/class/class-store.ts';
import { levelWords } from '../../base/text/levels.ts';
import { HeadlineBand, headlineText } from './HeadlineBand.tsx';
import type { LetterSentence } from './two-runs.ts';
import type { Position } from './use-position.ts';

interface HeadlineProps {
  readonly sentence: LetterSentence;
  readonly step: readonly [number: number, count: number];
  readonly trace: InvocationTrace;
  readonly position: Position;
  readonly isPlaying: boolean;
  /** The picker of the followed key. */
  readonly followed: ReactNode;
  readonly time: string;
  readonly links: ReactNode;
  /** Stand at the end. */
  readonly children: ReactNode;
}

export function Headline(props: HeadlineProps) {
  const {
    sentence,
    step: [number, count],
    trace,
    position,
    followed,
  } = props;
  const isLost = useStore(useBackend().connection, (now) => now.status === 'reconnecting');
  const isLive = isOpen(trace.status) && position.t === 'live' && !isLost;
  const text = headlineText(sentence);
  const presenter = useClass((state) => (isWithPresenter(state) ? state.lead?.by : undefined));
  const spoken = presenter && `${presenter} goes to step ${number}. ${text}`;
  useEffect(() => {
    if (spoken !== undefined) announce(spoken);
  }, [spoken]);
  return (
    <HeadlineBand
      sentence={sentence}
      isPresenting={position.isPresenting}
      speech={spoken === undefined ? (props.isPlaying || isLive ? 'sampled' : undefined) : 'off'}
      facts={
        <>
          <span>
            <span title={props.time} data-testid="step-number">
              {isLive ? `Step ${number}, the newest` : `Step ${number} of ${count}`}
            </span>
            {followed}
          </span>
          <span data-lost={isLost || undefined}>
            <span data-testid="step-provenance">
              {isLost ? 'last known state' : isLive ? 'live' : 'recorded'}
            </span>{' '}
            at {levelWords(trace.consistency)}
          </span>
          {props.links}
        </>
      }
    >
      {props.children}
    </HeadlineBand>
  );
}
