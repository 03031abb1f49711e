/**
 * Searches each pairing for every offered anomaly in one pass, and each find at the other levels. All
 * pairings get a short look before any is searched to its end, so that a harmless rival delays no find.
 */
import {
  type AnomalyName,
  type Experiment,
  type FoundInterleaving,
  type PlayResult,
  ruleAgainst,
  type SearchResult,
  type Verdict,
  withInterleaving,
} from '@stormglass/contract/lab';
import { allLevels, type ConsistencyLevel, must } from '@stormglass/core';
import { MissingArgumentError } from '../play/program.ts';
import { atLevel, ITSELF, OTHER_INPUTS, type Pairing, type Rivals } from './pairings.ts';
import { type RaceStory, raceStory } from './race-story.ts';

/** Where one interleaving has several, the first tells it best. */
const ANOMALIES: readonly AnomalyName[] = [
  'writeSkew',
  'lostWrite',
  'olderRead',
  'missedCause',
  'unequalRead',
  'readSkew',
  'unequalReread',
];
const SHORT_LOOK_INTERLEAVINGS = 100;

export interface Race {
  readonly anomaly: AnomalyName;
  readonly pairing: Pairing;
  readonly interleaving: FoundInterleaving;
  readonly story: RaceStory;
  readonly levels: Partial<Record<ConsistencyLevel, SearchResult>>;
}

export interface Trial {
  readonly pairing: Pairing;
  /** The latest search for the anomalies that are not found yet. */
  readonly result?: SearchResult | undefined;
  /** The search that made the first find, even if another race tells it. */
  readonly find?: SearchResult | undefined;
  readonly problem?: string | undefined;
  /** The problem is that a run lacks an argument. */
  readonly lacksArgument?: boolean | undefined;
}

export interface RaceReport {
  readonly status: 'searching' | 'stopped' | 'done';
  readonly trials: readonly Trial[];
  readonly races: readonly Race[];
  readonly omissions: readonly string[];
}

/** Both reject with a sentence for the user, also once the finder is stopped. */
export interface RaceTools {
  readonly play: (experiment: Experiment) => Promise<PlayResult>;
  /** Ends early, with the result so far, when `isEnough` accepts that. */
  readonly search: (
    experiment: Experiment,
    isEnough: (progress: SearchResult) => boolean,
  ) => Promise<SearchResult>;
}

export const messageOf = (error: unknown): string =>
  error instanceof Error ? error.message : String(error);

export const hasFind = ({ smallest }: SearchResult): boolean => smallest !== undefined;

/** The first anomaly that a broken rule has asked for and got. */
export const anomalyOf = ({ witnesses }: Verdict): AnomalyName | undefined =>
  witnesses.flatMap(({ anomaly }) => ANOMALIES.filter((name) => name === anomaly))[0];

/** Without destructuring, the rule stops at the first anomaly, and only that one has witnesses. */
const ruleAgainstAll = (anomalies: readonly AnomalyName[]) => ({
  title: 'No race',
  source: `export default (way) => ${[...anomalies.map((name) => `!way.${name}`), 'true'].join(' && ')}`,
});

/** The Lab's rule unless the experiment has one. */
export const NO_ANOMALY = ruleAgainstAll(ANOMALIES);

/**
 * A write skew on one key also loses a write where the last writer wins, and a DAG that races with its copy
 * mostly does so with other inputs too. Each is one race, not two.
 */
function retells(race: Race, other: Race): boolean {
  const isVariant = race.pairing.rival === OTHER_INPUTS && other.pairing.rival === ITSELF;
  const isImplied =
    race.anomaly === other.anomaly
      ? isVariant
      : race.anomaly === 'lostWrite' &&
        other.anomaly === 'writeSkew' &&
        (isVariant || race.pairing.rival === other.pairing.rival);
  return isImplied && race.story.keys.every((key) => other.story.keys.includes(key));
}

export class RaceFinder {
  #report: RaceReport = { status: 'searching', trials: [], races: [], omissions: [] };
  readonly #tools: RaceTools;
  readonly #onChange: (report: RaceReport) => void;
  /** Includes the finds that only retell another. */
  readonly #found = new Map<Pairing, AnomalyName[]>();

  constructor(tools: RaceTools, onChange: (report: RaceReport) => void) {
    this.#tools = tools;
    this.#onChange = onChange;
  }

  get report(): RaceReport {
    return this.#report;
  }

  /** The tools must reject from now on. */
  stop(): void {
    this.#change(() => ({ status: 'stopped' }));
  }

  async find(
    own: readonly Pairing[],
    others: AsyncIterable<Rivals> | readonly Rivals[],
  ): Promise<void> {
    await this.#meet({ pairings: own, omissions: [] });
    try {
      for await (const rivals of others) await this.#meet(rivals);
    } catch (error) {
      const omission = `The writers of its keys could not be looked up: ${messageOf(error)}`;
      await this.#meet({ pairings: [], omissions: [omission] });
    }
    await this.#tryLevels();
    for (const { pairing, result } of this.#report.trials) {
      if (result?.status !== 'searching') continue;
      await this.#search(pairing, Infinity);
      await this.#tryLevels();
    }
    this.#change(() => ({ status: 'done' }));
  }

  #change(change: (report: RaceReport) => Partial<RaceReport>): void {
    if (this.#report.status !== 'searching') return;
    this.#report = { ...this.#report, ...change(this.#report) };
    this.#onChange(this.#report);
  }

  async #meet({ pairings, omissions }: Rivals): Promise<void> {
    this.#change((report) => ({ omissions: [...report.omissions, ...omissions] }));
    for (const pairing of pairings) {
      const { trials } = this.#report;
      const isKnown = trials.some(
        (trial) =>
          trial.pairing.rival === pairing.rival && (trial.find ?? trial.problem) !== undefined,
      );
      if (isKnown) continue;
      this.#change(() => ({ trials: [...trials, { pairing }] }));
      await this.#search(pairing, SHORT_LOOK_INTERLEAVINGS);
    }
  }

  async #search(pairing: Pairing, interleavingsMax: number): Promise<void> {
    const show = (outcome: Omit<Trial, 'pairing'>) =>
      this.#change(({ trials }) => ({
        trials: trials.map((trial) =>
          trial.pairing === pairing
            ? { pairing, ...outcome, find: trial.find ?? outcome.find }
            : trial,
        ),
      }));
    try {
      for (;;) {
        const found = [...this.#found].flatMap(([{ rival }, names]) =>
          rival === pairing.rival ? names : [],
        );
        const rule = ruleAgainstAll(ANOMALIES.filter((name) => !found.includes(name)));
        const result = await this.#tools.search({ ...pairing.experiment, rule }, (progress) => {
          if (!hasFind(progress)) show({ result: progress });
          return hasFind(progress) || progress.tried >= interleavingsMax;
        });
        if (result.smallest === undefined) return show({ result });
        await this.#tell(pairing, result, result.smallest);
        show({ find: result });
      }
    } catch (error) {
      show({ problem: messageOf(error), lacksArgument: error instanceof MissingArgumentError });
    }
  }

  async #tell(
    pairing: Pairing,
    result: SearchResult,
    interleaving: FoundInterleaving,
  ): Promise<void> {
    const { witnesses } = interleaving.verdict;
    const anomaly = must(anomalyOf(interleaving.verdict), 'the anomaly of a find');
    this.#found.set(pairing, [...(this.#found.get(pairing) ?? []), anomaly]);
    const play = await this.#tools.play(withInterleaving(pairing.experiment, interleaving));
    const story = raceStory(pairing.experiment, anomaly, witnesses, play);
    const levels = pairing.changesAllLevels === true ? {} : { [result.level]: result };
    const race = { anomaly, pairing, interleaving, story, levels };
    this.#change(({ races }) => ({
      races: [...races, race].filter((one, _, all) => !all.some((other) => retells(one, other))),
    }));
  }

  async #tryLevels(): Promise<void> {
    for (const { interleaving, anomaly, pairing, levels } of this.#report.races) {
      for (const level of allLevels.filter((candidate) => levels[candidate] === undefined)) {
        const experiment = { ...atLevel(pairing, level), rule: ruleAgainst(anomaly) };
        // A level that cannot be searched stays without a result, and is shown as not tried.
        const searched = await this.#tools.search(experiment, hasFind).catch(() => undefined);
        // The rules have seen this race, so their blind spots cannot hide it at another level.
        const result = searched && { ...searched, blindSpots: undefined };
        this.#change(({ races }) => ({
          races: races.map((race) =>
            race.interleaving === interleaving
              ? { ...race, levels: { ...race.levels, [level]: result } }
              : race,
          ),
        }));
      }
    }
  }
}
