/**
 * The part of `stormglass races` that runs users' code, inside the isolate. It searches each pairing as the
 * page does, and tells each find with the places in the source.
 */
import {
  type Experiment,
  type FixedDraw,
  type FoundInterleaving,
  ruleAgainst,
  type SearchResult,
  verdictText,
  withInterleaving,
} from '@stormglass/contract/lab';
import { levelWords } from '@stormglass/contract/text/level-words';
import { countText, listText, sentenceText } from '@stormglass/contract/text/phrases';
import { valueText } from '@stormglass/contract/text/short-value';
import { allLevels, type ConsistencyLevel } from '@stormglass/core';
import { playExperiment } from '../../play/play-experiment.ts';
import { chooseExtremeDraws } from '../../races/extreme-draws.ts';
import { atLevel, type Pairing } from '../../races/pairings.ts';
import {
  anomalyOf,
  hasFind,
  messageOf,
  type Race,
  RaceFinder,
  type RaceTools,
} from '../../races/race-finder.ts';
import { raceStory } from '../../races/race-story.ts';
import { anomalyTitle, levelsThat, preventionText, remedyText } from '../../races/race-text.ts';
import { inSingleAccesses, viewOfFind } from '../../races/single-accesses.ts';
import { judgeSchedule, playToEnd } from '../../rules/judge-schedule.ts';
import type { RuleCode } from '../../rules/judge.ts';
import { searchExperiment } from '../../search/search-experiment.ts';
import { traceCallPlaces, type SourcePaths } from './call-places.ts';
import { MissingArgumentError } from '../../play/program.ts';

const PROGRESS_INTERVAL_MS = 100;
/** The first find has decided. The other levels and further races must not hold it back for long. */
const AFTER_FIND_MS_MAX = 60_000;

export interface RaceSearch {
  readonly pairings: readonly Pairing[];
  /** By default every anomaly is a race. */
  readonly rule: Experiment['rule'];
  readonly paths: SourcePaths;
  /** The functions and DAGs that could be added to the experiments. */
  readonly spareCallees: readonly string[];
  /** After this time each search is cut off. */
  readonly limitMs: number;
  /** See `SearchOptions`. */
  readonly budget: number;
}

export interface ReportedRace {
  /** The index of its pairing. */
  readonly pairing: number;
  readonly title: string;
  readonly anomaly?: string | undefined;
  readonly keys: readonly string[];
  readonly sentences: readonly string[];
  readonly preventedBy: readonly ConsistencyLevel[];
  /** See `startMs` of a search's coverage. */
  readonly startMs: number | undefined;
  /** With these, the pairing's experiment opens at the find. */
  readonly order: Pick<Experiment, 'schedule' | 'setup' | 'view' | 'random'>;
}

interface Trial {
  readonly result?: SearchResult | undefined;
  readonly problem?: string | undefined;
  /** The problem is that a run lacks an argument. */
  readonly lacksArgument?: boolean | undefined;
}

/** The further searches of one pairing whose code calls `Math.random()`. */
export interface RandomTrials {
  readonly pairing: number;
  readonly trials: readonly Trial[];
  readonly isCutOff: boolean;
}

export type RaceFindings =
  /** The search has met calls of these, and has to begin again with them. */
  | { readonly kind: 'needs'; readonly callees: readonly string[] }
  | {
      readonly kind: 'searched';
      readonly trials: readonly (Trial & { readonly pairing: number })[];
      readonly randomTrials: readonly RandomTrials[];
      readonly races: readonly ReportedRace[];
    };

type Find = Pick<Race, 'pairing' | 'interleaving' | 'levels'> & {
  readonly rule: Experiment['rule'];
};

interface Searched {
  readonly trials: readonly (Trial & { readonly pairing: Pairing })[];
  readonly finds: readonly Find[];
}

/** Ends a search from within. */
class Enough extends Error {
  readonly result: SearchResult;

  constructor(result: SearchResult) {
    super('The search has gone far enough.');
    this.result = result;
  }
}

class Searcher {
  readonly neededCallees = new Set<string>();
  readonly #search: RaceSearch;
  readonly #code: RuleCode;
  readonly #onProgress: (text: string) => void;
  #untilMs: number;
  #reportedAtMs = 0;
  #hasFind = false;

  constructor(search: RaceSearch, code: RuleCode, onProgress: (text: string) => void) {
    this.#search = search;
    this.#code = code;
    this.#onProgress = onProgress;
    this.#untilMs = Date.now() + search.limitMs;
  }

  async search(
    experiment: Experiment,
    isEnough: (progress: SearchResult) => boolean,
    isBrief = true,
  ): Promise<SearchResult> {
    const onInterleaving = (resultOf: () => SearchResult): void => {
      const result = this.#noted(resultOf());
      if (isEnough(result) || Date.now() > this.#untilMs) throw new Enough(result);
    };
    this.#checkCallees();
    try {
      return this.#noted(
        await searchExperiment(
          experiment,
          this.#code,
          { isBrief, budget: this.#search.budget },
          onInterleaving,
        ),
      );
    } catch (error) {
      if (error instanceof Enough) return error.result;
      throw error;
    }
  }

  #noted(result: SearchResult): SearchResult {
    for (const name of result.coverage?.missingCallees ?? [])
      if (this.#search.spareCallees.includes(name)) this.neededCallees.add(name);
    this.#checkCallees();
    if (hasFind(result)) {
      this.#hasFind = true;
      this.#untilMs = Math.min(this.#untilMs, Date.now() + AFTER_FIND_MS_MAX);
    }
    if (Date.now() - this.#reportedAtMs < PROGRESS_INTERVAL_MS) return result;
    this.#reportedAtMs = Date.now();
    const tried = `${countText(result.tried, 'order')} tried at ${levelWords(result.level)}`;
    this.#onProgress(this.#hasFind ? `Found a race. ${tried}` : tried);
    return result;
  }

  #checkCallees(): void {
    if (this.neededCallees.size > 0) throw new Error('The experiment lacks a callee.');
  }
}

async function searchAnomalies(pairings: readonly Pairing[], tools: RaceTools): Promise<Searched> {
  const finder = new RaceFinder(tools, () => undefined);
  await finder.find(pairings, []);
  const { trials, races } = finder.report;
  return { trials, finds: races.map((race) => ({ ...race, rule: ruleAgainst(race.anomaly) })) };
}

/** Like the page, searches the experiment's own level in full, and the others briefly. */
async function searchRule(
  pairings: readonly Pairing[],
  rule: Experiment['rule'],
  searcher: Searcher,
): Promise<Searched> {
  const trials: Searched['trials'][number][] = [];
  const finds: Find[] = [];
  for (const pairing of pairings) {
    try {
      const result = await searcher.search({ ...pairing.experiment, rule }, hasFind, false);
      const { smallest: interleaving, failure, level: own } = result;
      trials.push({
        pairing,
        ...(failure ? { problem: verdictText(failure.verdict) } : { result }),
      });
      if (interleaving === undefined) continue;
      const levels: Find['levels'] = pairing.changesAllLevels === true ? {} : { [own]: result };
      for (const level of allLevels)
        levels[level] ??= await searcher.search({ ...atLevel(pairing, level), rule }, hasFind);
      finds.push({ pairing, interleaving, levels, rule });
    } catch (error) {
      trials.push({
        pairing,
        problem: messageOf(error),
        lacksArgument: error instanceof MissingArgumentError,
      });
    }
  }
  return { trials, finds };
}

const seenTexts = ({ witnesses }: FoundInterleaving['verdict']): string[] =>
  witnesses.map(
    ({ label, key, value }) => `${label}${key === undefined ? '' : ` ${key}`}: ${valueText(value)}`,
  );

function fixedDrawsText(draws: readonly FixedDraw[]): string {
  const texts = draws.map(({ run, node, value }) => `${value} in ${run}.${node}`);
  return `This needs Math.random() to return ${listText(texts)}.`;
}

/** @param index that of the find's pairing, before any of its draws were fixed */
async function tell(
  find: Find,
  index: number,
  search: RaceSearch,
  code: RuleCode,
): Promise<ReportedRace> {
  const { pairing, rule, levels } = find;
  const player = {
    play: (experiment: Experiment) => playExperiment(experiment, code),
    judge: async (experiment: Experiment) => (await judgeSchedule(experiment, code)).verdict,
  };
  const interleaving = await inSingleAccesses(
    player,
    { ...pairing.experiment, rule },
    find.interleaving,
  );
  const found = withInterleaving(pairing.experiment, interleaving);
  const { witnesses } = interleaving.verdict;
  const anomaly = anomalyOf(interleaving.verdict);
  const placeOf = await traceCallPlaces(found, code, search.paths);
  const story = raceStory(found, anomaly, witnesses, await player.play(found), { placeOf });
  const prevention = preventionText(find, false);
  const sentences =
    anomaly === undefined
      ? [
          ...story.events.map(({ run, sentence }) => `  ${run}: ${sentenceText(sentence)}`),
          `The rule sees ${seenTexts(interleaving.verdict).join('; ') || 'no value'}.`,
          prevention,
        ]
      : [
          sentenceText(story.title),
          sentenceText(story.ending),
          prevention,
          remedyText({ anomaly, witnesses }),
        ];
  return {
    pairing: index,
    title: anomaly ? anomalyTitle({ anomaly, witnesses }) : `The rule “${rule?.title}” breaks`,
    anomaly,
    keys: story.keys,
    sentences: [...sentences, ...(found.random ? [fixedDrawsText(found.random)] : [])],
    preventedBy: levelsThat('holds', levels),
    startMs: Object.values(levels).find((result) => result?.coverage?.startMs !== undefined)
      ?.coverage?.startMs,
    order: {
      schedule: found.schedule,
      setup: found.setup,
      random: found.random,
      view: { mode: 'play', ...viewOfFind(interleaving.verdict) },
    },
  };
}

const withoutPairing = ({ result, problem, lacksArgument }: Trial): Trial => ({
  result,
  problem,
  lacksArgument,
});

export async function findRaces(
  search: RaceSearch,
  code: RuleCode,
  onProgress: (text: string) => void,
): Promise<RaceFindings> {
  const { pairings, rule } = search;
  const searcher = new Searcher(search, code, onProgress);
  const searchAll = (some: readonly Pairing[]): Promise<Searched> =>
    rule === undefined
      ? searchAnomalies(some, {
          play: (experiment) => playExperiment(experiment, code),
          search: (experiment, isEnough) => searcher.search(experiment, isEnough),
        })
      : searchRule(some, rule, searcher);
  const { trials, finds: seededFinds } = await searchAll(pairings);
  const finds = seededFinds.map((find) => ({ find, index: pairings.indexOf(find.pairing) }));
  const randomTrials: RandomTrials[] = [];
  for (const { pairing, result } of trials) {
    const draws = result?.coverage?.draws;
    if (draws === undefined || finds.length > 0) continue;
    const { variants, isCutOff } = await chooseExtremeDraws(
      pairing.experiment,
      draws,
      async (experiment) => (await playToEnd(experiment, code)).interleaving.end,
    );
    const searched = await searchAll(
      variants.map((random) => ({
        ...pairing,
        experiment: { ...pairing.experiment, random: [...random] },
      })),
    );
    const index = pairings.indexOf(pairing);
    finds.push(...searched.finds.map((find) => ({ find, index })));
    randomTrials.push({ pairing: index, isCutOff, trials: searched.trials.map(withoutPairing) });
  }
  if (searcher.neededCallees.size > 0)
    return { kind: 'needs', callees: [...searcher.neededCallees] };
  const races: ReportedRace[] = [];
  for (const { find, index } of finds) races.push(await tell(find, index, search, code));
  return {
    kind: 'searched',
    trials: trials.map((trial) => ({
      ...withoutPairing(trial),
      pairing: pairings.indexOf(trial.pairing),
    })),
    randomTrials,
    races,
  };
}
