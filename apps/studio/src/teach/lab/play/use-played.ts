/** Plays the open experiment whenever it changes. The previous outcome stays until the next one is there. */
import { type Experiment, type PlayResult, scheduleLines } from '@stormglass/contract/lab';
import { type ConsistencyLevel, type Result, succeed } from '@stormglass/core';
import { useEffect, useState } from 'react';
import { whileBusy } from '../../../base/ui/busy.ts';
import { labStore } from '../lab-store.ts';
import { playLines, shownLines } from '../play-cache.ts';

export interface Played {
  readonly experiment: Experiment;
  /** The play up to the shown step. */
  readonly play: PlayResult;
  /** The play of the whole interleaving, including the steps that were undone. */
  readonly wholePlay: PlayResult;
  /** Both at the second level, while there are two. */
  readonly other?: Plays & { readonly level: ConsistencyLevel };
}

type Plays = Pick<Played, 'play' | 'wholePlay'>;

export const otherLevelOf = ({ level, view }: Experiment): ConsistencyLevel =>
  view.otherLevel ?? (level === 'lww' ? 'causal' : 'lww');

async function playsOf(experiment: Experiment): Promise<Result<Plays>> {
  const play = await playLines(experiment, shownLines(experiment));
  if (!play.ok) return play;
  const wholePlay = await playLines(experiment, scheduleLines(experiment.schedule));
  return succeed({ play: play.value, wholePlay: wholePlay.ok ? wholePlay.value : play.value });
}

async function playedOf(experiment: Experiment): Promise<Result<Played>> {
  const own = await playsOf(experiment);
  if (!own.ok) return own;
  if (experiment.view.mode !== 'compare') return succeed({ experiment, ...own.value });
  const level = otherLevelOf(experiment);
  const other = await playsOf({ ...experiment, level });
  return other.ok ? succeed({ experiment, ...own.value, other: { level, ...other.value } }) : other;
}

export function usePlayed(): Result<Played> | undefined {
  const [played, setPlayed] = useState<Result<Played>>();
  useEffect(() => {
    const id = labStore.getState().open?.id;
    let last: Experiment | undefined;
    let isBusy = false;
    // One play at a time, so that a drag along the ruler skips the steps that it has already left.
    const catchUp = async () => {
      const { open } = labStore.getState();
      // Another opening may still be waiting for consent.
      if (
        isBusy ||
        open === undefined ||
        open.id !== id ||
        !open.isTrusted ||
        open.experiment === last
      )
        return;
      isBusy = true;
      last = open.experiment;
      setPlayed(await whileBusy(playedOf(last)));
      isBusy = false;
      void catchUp();
    };
    void catchUp();
    return labStore.subscribe(() => void catchUp());
  }, []);
  return played;
}
