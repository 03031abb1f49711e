/** Starts the race finder with the page's simulator, and with the rivals of a space. */
import type { Experiment, SearchResult } from '@stormglass/contract/lab';
import { ownPairings, RaceFinder, type RaceReport, type RaceTools } from '@stormglass/lab/races';
import { createStore, type StoreApi } from 'zustand/vanilla';
import type { Backend } from '../../../base/backend/backend.ts';
import { simulator } from '../../../base/backend/simulator/simulator.ts';
import { playOrThrow, sourcesOf } from '../open/sources.ts';
import { rivalsInHistory } from './rivals.ts';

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
  const finder = new RaceFinder(toolsOf(stopped.signal), (report) => store.setState(report));
  const store: StoreApi<RaceReport> = createStore(() => finder.report);
  const start = { ...experiment, schedule: '', setup: undefined, view: {} };
  const others = space ? rivalsInHistory(space, sourcesOf(space, stopped.signal), start) : [];
  const done = finder.find(ownPairings(start), others);
  const stop = (): void => {
    finder.stop();
    stopped.abort();
  };
  return { store, stop, done };
}
