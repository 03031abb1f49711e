/**
 * Searches an experiment for an interleaving that breaks its rule, and then for the smallest one from the
 * same setup. The schedule and its setup are ignored, and the same experiment always gives the same result.
 */
import {
  type Experiment,
  type FoundInterleaving,
  type Grain,
  type LabSetup,
  type Odds,
  scopeOf,
  type SearchOptions,
  type SearchResult,
} from '@stormglass/contract/lab';
import { seededRandom } from '@stormglass/simulator';
import type { RuleCode } from '../rules/judge.ts';
import type { PlayedInterleaving } from '../rules/played-interleaving.ts';
import { same } from '../rules/same.ts';
import { CoverageTally } from './coverage-tally.ts';
import {
  ExperimentWalk,
  type GrainedExperiment,
  type InterleavingOutcome,
} from './experiment-walk.ts';
import { Exploration, type ExplorationLimits } from './exploration.ts';
import { PLAIN_SETUP } from './setups.ts';
import { type Find, replayFind, withSimplestSetup } from './simplest-setup.ts';
import { type SearchLimits, InterleavingSearch } from './interleaving-search.ts';
import { MissingNames, InterleavingCounts } from './interleaving-tally.ts';
import type { Interleaving } from './interleaving-tree.ts';

type Limits = ExplorationLimits & SearchLimits;

const SEARCH_PLAYS_MAX = 6_000;
const SEARCH_STEPS_MAX = 150_000;
const BRIEF_PLAYS_MAX = 2_000;
const BRIEF_STEPS_MAX = 50_000;

const LIMITS: Limits = {
  plays: SEARCH_PLAYS_MAX,
  steps: SEARCH_STEPS_MAX,
  interleavingsMax: 10_000,
  draws: 4_000,
  refinements: 2_000,
};
const BRIEF_LIMITS: Limits = {
  plays: BRIEF_PLAYS_MAX,
  steps: BRIEF_STEPS_MAX,
  interleavingsMax: 1_000,
  draws: 1_000,
  refinements: 0,
};
/** Without a find, interleavings are counted one by one only if they are few. */
const COUNTING_LIMITS: SearchLimits = { interleavingsMax: 500, draws: 0, refinements: 0 };
const NOT_TRIED: Odds = { broken: 0, ways: 0, isExact: false };

/**
 * Called after every interleaving. Building a result takes time, so the listener asks for it only when
 * needed.
 */
type OnInterleaving = (result: () => SearchResult, isFirstFind: boolean) => void;

const unlessPlain = (setup: LabSetup): LabSetup | undefined =>
  same(setup, PLAIN_SETUP) ? undefined : setup;

function foundInterleavingOf(
  { lines, forks, outcome: { verdict } }: Interleaving<InterleavingOutcome>,
  setup: LabSetup,
): FoundInterleaving {
  const decidedStep = forks.findIndex(({ isDecided }) => isDecided);
  const shown = forks.slice(0, Math.max(decidedStep, verdict.step) + 1);
  return {
    lines: [...lines],
    setup: unlessPlain(setup),
    verdict,
    decidedStep,
    stair: shown.map(({ odds }) => odds),
    choices: shown
      .slice(0, -1)
      .map(({ choices, children }) =>
        choices.map(({ line }, index) => ({ line, odds: children[index]?.odds ?? NOT_TRIED })),
      ),
  };
}

/** The search of an experiment at one grain. */
class Search {
  readonly #experiment: GrainedExperiment;
  readonly #code: RuleCode;
  readonly #limits: Limits;
  readonly #onInterleaving: OnInterleaving | undefined;
  readonly #exploration: Exploration;
  readonly #missing = new MissingNames();
  readonly #coverage = new CoverageTally();

  constructor(
    experiment: GrainedExperiment,
    code: RuleCode,
    limits: Limits,
    onInterleaving?: OnInterleaving,
  ) {
    this.#experiment = experiment;
    this.#code = code;
    this.#limits = limits;
    this.#onInterleaving = onInterleaving;
    this.#exploration = new Exploration(
      experiment,
      code,
      seededRandom(`${experiment.seed}/setups`),
    );
  }

  /** @param isPlainOnly gives up after the first interleavings from the plain setup */
  async run(isPlainOnly: boolean): Promise<SearchResult> {
    const exploration = this.#exploration;
    const [all, distinct] = [new InterleavingCounts(), new InterleavingCounts()];
    const progress = (): SearchResult => ({
      ...this.#resultOf('searching', all),
      ways: Math.ceil(all.tried / exploration.usedShare(this.#limits)),
    });
    const interleavings = isPlainOnly
      ? exploration.plainInterleavings()
      : exploration.interleavings(this.#limits);
    for await (const { setup, lines, interleaving, outcome, isDrawn } of interleavings) {
      if (outcome !== undefined) {
        this.#missing.add(interleaving, outcome);
        this.#coverage.add(interleaving);
        all.add(outcome);
        if (!isDrawn) distinct.add(outcome);
        if (outcome.verdict.status === 'broken')
          return this.#refine({ setup, lines }, interleaving);
        if (outcome.verdict.status === 'failed')
          return this.#failed(all, { setup, lines }, outcome);
      }
      this.#onInterleaving?.(progress, false);
    }
    if (!exploration.isComplete) return this.#resultOf('sampled', all);
    if (exploration.isPlain) {
      // The same interleavings are then counted at the levels that hold as at those that break.
      const counted = await this.#measure({ setup: PLAIN_SETUP, lines: [] }, COUNTING_LIMITS, true);
      if (counted.status !== 'sampled' || counted.broken > 0) return counted;
    }
    return this.#resultOf('complete', distinct);
  }

  #resultOf(status: SearchResult['status'], counts: InterleavingCounts): SearchResult {
    const { level, grain } = this.#experiment;
    const { isConcurrent } = this.#exploration;
    return {
      status,
      level,
      grain,
      ways: counts.tried,
      broken: 0,
      ...counts.summary,
      ...this.#missing.summary,
      isConcurrent,
      scope: scopeOf(this.#experiment),
      coverage: this.#coverage.summaryOf(this.#experiment),
    };
  }

  #failed(
    counts: InterleavingCounts,
    { setup, lines }: Find,
    { verdict }: InterleavingOutcome,
  ): SearchResult {
    const failure = { lines: [...lines], setup: unlessPlain(setup), verdict };
    return { ...this.#resultOf('failed', counts), failure };
  }

  async #refine(first: Find, { end }: PlayedInterleaving): Promise<SearchResult> {
    const find = await withSimplestSetup(this.#experiment, this.#code, first, end.accesses);
    // Pruning keeps the stair short, but may leave out the very order that was found.
    const pruned = await replayFind(this.#experiment, this.#code, find, true);
    return this.#measure(pruned ?? find, this.#limits, pruned !== undefined);
  }

  /** Counts the interleavings from one setup, beginning with the given one. */
  async #measure({ setup, lines }: Find, limits: SearchLimits, isPruned: boolean) {
    const experiment = { ...this.#experiment, setup };
    let walk: ExperimentWalk | undefined;
    const search = new InterleavingSearch(
      async () => (walk = await ExperimentWalk.open(experiment, this.#code, isPruned)),
      seededRandom(`${experiment.seed}/search`),
    );
    const counts = new InterleavingCounts();
    const resultOf = (status: SearchResult['status']): SearchResult => {
      const { interleavings, broken } = search.root;
      const interleaving = search.smallest();
      const smallest = interleaving && foundInterleavingOf(interleaving, setup);
      return { ...this.#resultOf(status, counts), ways: interleavings, broken, smallest };
    };
    for await (const interleaving of search.interleavings(limits, lines)) {
      const { status } = interleaving.outcome.verdict;
      if (walk !== undefined) {
        this.#missing.add(walk.interleaving, interleaving.outcome);
        this.#coverage.add(walk.interleaving);
      }
      counts.add(interleaving.outcome);
      if (status === 'failed')
        return this.#failed(counts, { ...interleaving, setup }, interleaving.outcome);
      this.#onInterleaving?.(
        () => resultOf('searching'),
        status === 'broken' && search.root.broken === 1,
      );
    }
    return resultOf(search.root.isComplete ? 'complete' : 'sampled');
  }
}

/**
 * If the experiment names no grain, a find among whole calls is preferred, but only accesses give a verdict.
 * Rejects with an error that names the cause if the experiment cannot be played or its rule cannot be read.
 */
export async function searchExperiment(
  experiment: Experiment,
  code: RuleCode,
  { isBrief = false, budget = 1 }: SearchOptions = {},
  onInterleaving?: OnInterleaving,
): Promise<SearchResult> {
  const usual = isBrief ? BRIEF_LIMITS : LIMITS;
  const limits = { ...usual, plays: budget * usual.plays, steps: budget * usual.steps };
  const searchAt = (grain: Grain) =>
    new Search({ ...experiment, grain }, code, limits, onInterleaving);
  if (experiment.grain !== undefined) return searchAt(experiment.grain).run(false);
  const amongCalls = await searchAt('call').run(true);
  const isSettled = amongCalls.broken > 0 || amongCalls.status === 'failed';
  return isSettled ? amongCalls : searchAt('access').run(false);
}
