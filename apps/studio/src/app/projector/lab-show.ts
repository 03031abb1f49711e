/** The search that a lecture's Lab runs when it opens, and the place of the slide within its result. */
import {
  type Experiment,
  type PlayResult,
  scheduleLines,
  searchText,
  type Verdict,
  withInterleaving,
} from '@stormglass/contract/lab';
import { allLevels, type ConsistencyLevel, type Result } from '@stormglass/core';
import { inSingleAccesses } from '@stormglass/lab/races';
import { createStore } from 'zustand/vanilla';
import { simulator } from '../../base/backend/simulator/simulator.ts';
import { motionMs } from '../../base/design/motion.ts';
import { playLines } from '../../teach/lab/play-cache.ts';
import { player } from '../../teach/lab/search/lab-search.ts';
import { replayAt } from '../../teach/lab/strip/replay-levels.ts';
import { labTripOf, type Showing } from './lab-stage.ts';

export type LabShow =
  | { readonly status: 'searching' }
  | { readonly status: 'unbroken'; readonly text: string }
  | {
      readonly status: 'found';
      readonly verdict: Verdict;
      /** The experiment's own level, and then the first that keeps the rule, if there is one. */
      readonly showings: readonly Showing[];
      readonly showingIndex: number;
      /** The index of the play that is on the stage. */
      readonly playIndex: number;
    };

/** `show` is absent while the Lab is not a slide. */
export const labShowStore = createStore<{ readonly show?: LabShow | undefined }>(() => ({}));

/** The first other level at which the experiment's interleaving breaks no rule. */
export async function remedyFor(experiment: Experiment) {
  for (const level of allLevels.filter((other) => other !== experiment.level)) {
    const replay = await replayAt(experiment, level);
    if (replay.ok && replay.value.verdict.status === 'holds')
      return { level, play: replay.value.play };
  }
  return undefined;
}

function valueOf<Value>(result: Result<Value>): Value {
  if (!result.ok) throw new Error(result.failure.detail);
  return result.value;
}

async function showingOf(
  experiment: Experiment,
  level: ConsistencyLevel,
  lines: readonly string[],
): Promise<Showing> {
  const playUpTo = async (count: number) =>
    valueOf(await playLines({ ...experiment, level }, lines.slice(0, count)));
  const last = await playUpTo(lines.length);
  const plays: PlayResult[] = [];
  for (let count = 0; count < lines.length; count += 1) {
    const play = await playUpTo(count);
    if (count === 0 || labTripOf(play) !== undefined) plays.push(play);
  }
  return { level, plays: [...plays, last], last };
}

const firstIndexOf = ({ plays }: Showing): number => (motionMs(1) === 0 ? plays.length - 1 : 0);

async function searched(experiment: Experiment, signal: AbortSignal): Promise<LabShow> {
  const result = valueOf(await simulator.search(experiment, {}, { signal }));
  if (result.smallest === undefined) return { status: 'unbroken', text: searchText(result) };
  const interleaving = await inSingleAccesses(player, experiment, result.smallest);
  const { verdict } = interleaving;
  const found = withInterleaving(experiment, interleaving);
  const lines = scheduleLines(found.schedule).slice(0, verdict.step);
  const own = await showingOf(found, found.level, lines);
  const showings = [own];
  const remedy = await remedyFor(found);
  if (remedy !== undefined) {
    const { level, play } = remedy;
    // A run that starts again gets its result only after the step that broke the rule.
    const hasRestart = play.runs.some(({ attempts }) => attempts > 1);
    showings.push(
      await showingOf(found, level, hasRestart ? play.steps.map(({ line }) => line) : lines),
    );
  }
  return { status: 'found', verdict, showings, showingIndex: 0, playIndex: firstIndexOf(own) };
}

/** Searches the experiment, and returns the function that ends the show. */
export function startShow(experiment: Experiment): () => void {
  const left = new AbortController();
  labShowStore.setState({ show: { status: 'searching' } });
  void searched(experiment, left.signal)
    .catch((error: Error): LabShow => ({ status: 'unbroken', text: error.message }))
    .then((show) => left.signal.aborted || labShowStore.setState({ show }));
  return () => {
    left.abort();
    labShowStore.setState({ show: undefined });
  };
}

/** @param playIndex by default, the place at which that level begins */
export function moveShow(showingIndex: number, playIndex?: number): void {
  const { show } = labShowStore.getState();
  const showing = show?.status === 'found' ? show.showings[showingIndex] : undefined;
  if (show?.status !== 'found' || showing === undefined) return;
  const index = Math.min(playIndex ?? firstIndexOf(showing), showing.plays.length - 1);
  labShowStore.setState({ show: { ...show, showingIndex, playIndex: index } });
}
