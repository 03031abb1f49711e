/** Lets the cluster go on by itself, until nothing is left to happen or a function needs an answer. */
import { useEffect, useState } from 'react';
import { steadySpeedNames, useSpeed } from '../../../inspect/step/use-player.ts';
import { goOn, goToStart } from './play-actions.ts';
import type { Played } from './use-played.ts';

export function useAutoPlay({ play, way }: Played) {
  /** The play at which it was switched on. */
  const [start, setStart] = useState<Played['play']>();
  const { stepMs, ...speed } = useSpeed(steadySpeedNames);
  const isAtEnd = play.steps.length === way.steps.length && play.nextLine === undefined;
  const needsAnswer = play.stuck.length + play.unanswered.length > 0 && play.nextLine === 'wait';
  if (start !== undefined && start !== play && (isAtEnd || needsAnswer)) setStart(undefined);
  const isPlaying = start !== undefined;
  useEffect(() => {
    if (!isPlaying) return undefined;
    const timer = setTimeout(isAtEnd ? () => setStart(undefined) : goOn, stepMs);
    return () => clearTimeout(timer);
  }, [isPlaying, isAtEnd, play, stepMs]);
  return {
    ...speed,
    isPlaying,
    pause: () => setStart(undefined),
    toggle: () => {
      setStart(isPlaying ? undefined : play);
      if (!isPlaying) (isAtEnd ? goToStart : goOn)();
    },
  };
}
