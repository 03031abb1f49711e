/**
 * Plays interleavings from all setups of an experiment. A reduced search goes through the placements one by
 * one, so that it can end. Random interleavings from random setups come between, so that a likely find need
 * not wait its turn.
 */
import type { LabSetup } from '@stormglass/contract/lab';
import type { Random } from '@stormglass/runtime';
import type { RuleCode } from '../rules/judge.ts';
import type { PlayedInterleaving } from '../rules/played-interleaving.ts';
import {
  ExperimentWalk,
  FootprintWalk,
  type GrainedExperiment,
  type InterleavingOutcome,
} from './experiment-walk.ts';
import { ReducedSearch } from './reduced-search.ts';
import { PLAIN_SETUP, Setups } from './setups.ts';
import { drawing } from './interleaving-search.ts';

/** At most so many plays of the plain setup come first, since a find that needs no setup is the simplest. */
const PLAIN_PLAYS_MAX = 30;
/** After this many plays, fewer are random. */
const EARLY_PLAYS = 200;
const PLAYS_PER_DRAW = { early: 2, later: 8, hopeless: 1 };
/** A search that has not ended by this share of its limits spends the rest on random interleavings. */
const SYSTEMATIC_SHARE = 0.8;
/** The share of random interleavings in which each actor has a speed of its own. */
const SKEWED_SHARE = 0.75;

export interface ExploredInterleaving {
  readonly setup: LabSetup;
  readonly lines: readonly string[];
  readonly interleaving: PlayedInterleaving;
  /** Absent if the play ended early, because it would have repeated an interleaving. */
  readonly outcome: InterleavingOutcome | undefined;
  readonly isDrawn: boolean;
  /** Whether a wider setup could have shown a function something else. */
  readonly isNarrow: boolean;
}

export interface ExplorationLimits {
  readonly plays: number;
  readonly steps: number;
}

type SetUpExperiment = GrainedExperiment & { readonly setup: LabSetup };

export class Exploration {
  isComplete = false;
  isConcurrent = false;
  /** Whether no setup but the plain one has turned out to matter. */
  isPlain = true;
  readonly #experiment: GrainedExperiment;
  readonly #code: RuleCode;
  readonly #random: Random;
  readonly #setups: Setups;
  #plays = 0;
  #steps = 0;

  constructor(experiment: GrainedExperiment, code: RuleCode, random: Random) {
    this.#experiment = experiment;
    this.#code = code;
    this.#random = random;
    this.#setups = new Setups(experiment);
  }

  /** How much of its limits it has used, from 0 to 1. */
  usedShare({ plays, steps }: ExplorationLimits): number {
    return Math.max(this.#plays / plays, this.#steps / steps);
  }

  /** The first interleavings from the plain setup. */
  plainInterleavings(): AsyncGenerator<ExploredInterleaving, unknown> {
    return this.#plainInterleavings(
      { ...this.#experiment, setup: PLAIN_SETUP },
      new ReducedSearch(),
    );
  }

  async *interleavings(limits: ExplorationLimits): AsyncGenerator<ExploredInterleaving> {
    let experiment = { ...this.#experiment, setup: PLAIN_SETUP };
    let search: ReducedSearch | undefined = new ReducedSearch();
    if (yield* this.#plainInterleavings(experiment, search)) search = undefined;
    for (const placements of this.#setups.placements()) {
      while (search?.isComplete !== true) {
        const usedShare = this.usedShare(limits);
        if (usedShare >= 1) return;
        if (this.#isDrawDue(usedShare)) {
          yield await this.#draw();
          continue;
        }
        if (search === undefined) {
          experiment = { ...experiment, setup: this.#setups.widest(placements) };
          search = new ReducedSearch();
          this.isPlain = false;
        }
        const explored = await this.#lead(experiment, search);
        if (explored.isNarrow) search = undefined;
        yield explored;
      }
      search = undefined;
    }
    this.isComplete = true;
  }

  /** Returns whether the plain setup is too narrow. */
  async *#plainInterleavings(experiment: SetUpExperiment, search: ReducedSearch) {
    let isNarrow = false;
    while (!search.isComplete && this.#plays < PLAIN_PLAYS_MAX) {
      const explored = await this.#lead(experiment, search);
      isNarrow ||= explored.isNarrow;
      yield explored;
    }
    return isNarrow;
  }

  #isDrawDue(usedShare: number): boolean {
    const phase =
      usedShare > SYSTEMATIC_SHARE ? 'hopeless' : this.#plays < EARLY_PLAYS ? 'early' : 'later';
    return this.#plays % PLAYS_PER_DRAW[phase] === 0;
  }

  #lead(experiment: SetUpExperiment, search: ReducedSearch): Promise<ExploredInterleaving> {
    return this.#play(experiment, false, (walk) => search.lead(walk));
  }

  #draw(): Promise<ExploredInterleaving> {
    const random = this.#random;
    const draw = drawing(random, random.next() < SKEWED_SHARE);
    const experiment = { ...this.#experiment, setup: this.#setups.draw(random) };
    return this.#play(experiment, true, async (walk) => {
      while (!walk.isOver()) await walk.take(draw(walk.choices()));
      return true;
    });
  }

  /** @param lead returns whether it has led the walk to its end */
  async #play(
    experiment: SetUpExperiment,
    isDrawn: boolean,
    lead: (walk: FootprintWalk) => Promise<boolean>,
  ): Promise<ExploredInterleaving> {
    const { setup } = experiment;
    const walk = await ExperimentWalk.open(experiment, this.#code, false);
    try {
      const traced = await FootprintWalk.over(walk);
      const outcome = (await lead(traced)) ? walk.judge() : undefined;
      const isNarrow = this.#setups.learn(setup, traced.hints());
      this.#plays += 1;
      this.#steps += walk.lines.length;
      this.isConcurrent ||= traced.isConcurrent;
      return {
        setup,
        lines: walk.lines,
        interleaving: walk.interleaving,
        outcome,
        isDrawn,
        isNarrow,
      };
    } finally {
      walk.close();
    }
  }
}
