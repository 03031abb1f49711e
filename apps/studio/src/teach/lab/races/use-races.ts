/** Runs Find races for an experiment. A finished report outlives the screen, so that Back returns to it. */
import type { Experiment, SearchResult } from '@stormglass/contract/lab';
import { useEffect, useEffectEvent, useMemo } from 'react';
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import type { Backend } from '../../../base/backend/backend.ts';
import { simulator } from '../../../base/backend/simulator/simulator.ts';
import { labStore } from '../lab-store.ts';
import { playOrThrow, sourcesOf } from '../open/sources.ts';
import { useSpace } from '../open/use-space.ts';
import { RaceFinder, type RaceTools } from './race-finder.ts';
import { ownPairings, rivalsInHistory } from './rivals.ts';

const toolsOf = (stopped: AbortSignal): RaceTools => ({
  play: (experiment) => playOrThrow(experiment, {}, stopped),
  search: async (experiment, isEnough) => {
    const enough = new AbortController();
    let early: SearchResult | undefined;
    const answer = await simulator.search(
      experiment,
      { isBrief: true },
      {
        signal: AbortSignal.any([stopped, enough.signal]),
        onProgress: (progress) => {
          if (!isEnough(progress)) return;
          early = progress;
          enough.abort();
        },
      },
    );
    if (early !== undefined) return early;
    if (!answer.ok) throw new Error(answer.failure.detail);
    return answer.value;
  },
});

export function startFinding(experiment: Experiment, space: Backend | undefined) {
  const stopped = new AbortController();
  const finder = new RaceFinder(toolsOf(stopped.signal));
  const start = { ...experiment, schedule: '', setup: undefined, view: {} };
  const others = space ? rivalsInHistory(space, sourcesOf(space, stopped.signal), start) : [];
  void finder.find(ownPairings(start), others);
  const stop = (): void => {
    finder.stop();
    stopped.abort();
  };
  return { store: finder.store, stop };
}

type Finding = ReturnType<typeof startFinding> & { readonly subject: string };

const latest = createStore<Finding | undefined>(() => undefined);
const stopLatest = (): void => latest.getState()?.stop();

/** Stands in until the effect has started the finder. */
const waiting = new RaceFinder(toolsOf(AbortSignal.abort())).store;

export function useRaces(experiment: Experiment) {
  const space = useSpace();
  const labId = useStore(labStore, ({ open }) => open?.id);
  const subject = useMemo(
    () => JSON.stringify({ ...experiment, labId, schedule: '', setup: '', rule: '', view: '' }),
    [experiment, labId],
  );
  const shown = useStore(latest);
  const restart = (): void => {
    stopLatest();
    latest.setState({ ...startFinding(experiment, space), subject }, true);
  };
  const open = useEffectEvent((wanted: string) => {
    const known = latest.getState();
    if (known?.subject !== wanted || known.store.getState().status !== 'done') restart();
  });
  useEffect(() => {
    open(subject);
    return stopLatest;
  }, [subject]);
  const report = useStore(shown?.subject === subject ? shown.store : waiting);
  return { report, restart, stop: stopLatest };
}
