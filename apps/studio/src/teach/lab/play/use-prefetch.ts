/** Plays the likely next steps while the user decides, so that a choice only has to be drawn. */
import { useEffect, useRef } from 'react';
import { isCurrent, linesOf } from './play-actions.ts';
import { playLines } from '../play-cache.ts';
import type { Played } from './use-played.ts';

/** Lets the line glide to its step first. */
const REST_MS = 150;
const CHOICES_MAX = 4;
/** Beyond this size a wrong guess would noticeably delay the real choice. */
const RECORDS_MAX = 1_000;

export function usePrefetch({ experiment, play }: Played): void {
  /** After a failure there are no more guesses, since an endless loop blocks the simulator for seconds. */
  const hasFailed = useRef(false);
  useEffect(() => {
    if (play.records.length > RECORDS_MAX) return undefined;
    const lines = linesOf(play);
    const guesses = play.choices.slice(0, CHOICES_MAX).map(({ line }) => [...lines, line]);
    const prefetch = async () => {
      for (const guess of [...guesses, lines.slice(0, -1)]) {
        if (hasFailed.current || !isCurrent(experiment)) return;
        if (!(await playLines(experiment, guess)).ok) hasFailed.current = true;
      }
    };
    const timer = setTimeout(() => void prefetch(), REST_MS);
    return () => clearTimeout(timer);
  }, [experiment, play]);
}
