/** Lets the cluster continue by itself, until nothing is left to happen or a function needs an answer. */
import { useEffect, useState } from 'react';
import { steadySpeedNames, useSpeed } from '../../../inspect/step/use-player.ts';
import { changeView } from '../lab-store.ts';
import { proceed, goToStart } from './play-actions.ts';
import type { Played } from './use-played.ts';

export function useAutoPlay({ play, wholePlay }: Played) {
  /** The play at which it was switched on. */
  const [start, setStart] = useState<Played['play']>();
  /** A find ends with its last step, even if updates are still on their way. */
  const [isFind, setFind] = useState(false);
  const { stepMs, ...speed } = useSpeed(steadySpeedNames);
  const isLast = play.steps.length === wholePlay.steps.length;
  const isAtEnd = isLast && play.nextLine === undefined;
  // A step that only hands a result on needs no time to be read.
  const kind = play.steps.at(-1)?.move.kind;
  const waitMs = kind === 'start' || kind === 'trigger' ? (stepMs ?? 0) / 3 : stepMs;
  const hasPlayedFind = isFind && isLast && wholePlay.isOver;
  const needsAnswer = play.stuck.length + play.unanswered.length > 0 && play.nextLine === 'wait';
  if (start !== undefined && start !== play && (isAtEnd || hasPlayedFind || needsAnswer))
    setStart(undefined);
  const isPlaying = start !== undefined;
  useEffect(() => {
    if (!isPlaying) return undefined;
    const timer = setTimeout(isAtEnd ? () => setStart(undefined) : proceed, waitMs);
    return () => clearTimeout(timer);
  }, [isPlaying, isAtEnd, play, waitMs]);
  return {
    ...speed,
    isPlaying,
    pause: () => setStart(undefined),
    /** Plays the order from its start. Without motion, it stays at the step that is shown. */
    replay: () => {
      if (matchMedia('(prefers-reduced-motion: reduce)').matches) return;
      changeView({ step: 0 });
      setStart(play);
      setFind(true);
    },
    toggle: () => {
      setStart(isPlaying ? undefined : play);
      setFind(false);
      if (!isPlaying) (isAtEnd ? goToStart : proceed)();
    },
  };
}
