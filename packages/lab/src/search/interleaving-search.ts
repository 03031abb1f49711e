/**
 * Searches the interleavings of any deterministic system that offers choices. They are drawn at random and
 * none twice, so the first find comes early, and a small system is covered completely.
 */
import { must } from '@stormglass/core';
import type { Random } from '@stormglass/runtime';
import { type Choice, Fork, smallestInterleaving, type Interleaving } from './interleaving-tree.ts';

interface Judged {
  /** The step after which the interleaving is broken, if it is. */
  readonly brokenStep: number | undefined;
}

/** One pass through the system, from its start. */
export interface Walk<Outcome> {
  /** Empty at the end of the interleaving. */
  choices(): readonly Choice[];
  take(line: string): Promise<void>;
  judge(): Outcome;
  close(): void;
}

export interface SearchLimits {
  /** Up to this many interleavings, all are tried. */
  readonly interleavingsMax: number;
  /** The interleavings drawn once there are known to be more. A quarter is enough after a find. */
  readonly draws: number;
  /** Further tries to shorten the find and to measure its odds. */
  readonly refinements: number;
}

/** Bounds the memory of the tree. */
const FORKS_MAX = 500_000;
const TRIES_PER_STEP = 20;
const TRIES_TO_DECIDE = 200;
/** Spreads the actors' speeds so far that one can stand still for a hundred steps of another. */
const SPEED_SKEW = 6;

export class InterleavingSearch<Outcome extends Judged> {
  readonly #open: () => Promise<Walk<Outcome>>;
  readonly #random: Random;
  #root: Fork<Outcome> | undefined;
  #find: Interleaving<Outcome> | undefined;
  #forks = 0;

  constructor(open: () => Promise<Walk<Outcome>>, random: Random) {
    this.#open = open;
    this.#random = random;
  }

  get root(): Fork<Outcome> {
    return must(this.#root, 'an interleaving that was tried');
  }

  /**
   * Until all interleavings are tried, only a smaller find replaces a find, so that its picture stands still.
   */
  smallest(): Interleaving<Outcome> | undefined {
    return this.root.isComplete ? smallestInterleaving(this.root) : this.#find;
  }

  /** Yields each interleaving once it is counted, beginning with the one that follows `firstGuide`. */
  async *interleavings(
    { interleavingsMax, draws, refinements }: SearchLimits,
    firstGuide: readonly string[] = [],
  ): AsyncGenerator<Interleaving<Outcome>> {
    for (let guide = firstGuide; ; guide = []) {
      yield await this.#try(guide);
      const { isComplete, interleavingsMin, tried, broken } = this.root;
      if (isComplete) return;
      if (
        this.#forks > FORKS_MAX ||
        (interleavingsMin > interleavingsMax && tried >= (broken > 0 ? draws / 4 : draws))
      )
        break;
    }
    if (this.root.broken === 0) return;
    for (const guide of this.#refinements().take(refinements)) {
      if (this.root.isComplete) return;
      yield await this.#try(guide);
    }
  }

  /** Guides that first postpone each step of the find, and then start at each of its forks. */
  *#refinements(): Generator<readonly string[]> {
    const find = (): Interleaving<Outcome> => must(this.#find, 'a find');
    for (let index = this.root.brokenStepMin - 2; index >= 0; index -= 1)
      yield find().lines.slice(0, this.root.brokenStepMin).toSpliced(index, 1);
    for (;;) {
      const { lines, forks } = find();
      const decidedStep = forks.findIndex(({ isDecided }) => isDecided);
      const lastStep = Math.max(decidedStep, this.root.brokenStepMin);
      const thinStep = forks.findLastIndex(
        ({ isComplete, drawn }, step) => step <= lastStep && !isComplete && drawn < TRIES_PER_STEP,
      );
      const decided = must(forks[decidedStep], 'a broken leaf is decided');
      if (thinStep === -1 && (decided.isComplete || decided.tried >= TRIES_TO_DECIDE)) return;
      yield lines.slice(0, thinStep === -1 ? decidedStep : thinStep);
    }
  }

  /** Plays a new interleaving. It takes the earliest line of the guide that is open, and otherwise draws. */
  async #try(guide: readonly string[]): Promise<Interleaving<Outcome>> {
    const walk = await this.#open();
    try {
      let fork = (this.#root ??= this.#forkOf(walk));
      const forks = [fork];
      const lines: string[] = [];
      const wanted = [...guide];
      const draw = drawing(this.#random, fork.tried % 2 === 1);
      let guidedSteps = 0;
      while (fork.choices.length > 0) {
        const open = fork.openChoices();
        const index = wanted.findIndex((line) => open.some((choice) => choice.line === line));
        const choice = open.find(({ line }) => line === wanted[index]) ?? draw(open);
        lines.push(choice.line);
        if (index !== -1) {
          wanted.splice(index, 1);
          guidedSteps = lines.length;
        }
        await walk.take(choice.line);
        fork = fork.children[fork.choices.indexOf(choice)] ??= this.#forkOf(walk);
        forks.push(fork);
      }
      const outcome = walk.judge();
      const interleaving = { lines, forks, outcome };
      if ((outcome.brokenStep ?? Infinity) < this.root.brokenStepMin) this.#find = interleaving;
      if (outcome.brokenStep !== undefined) fork.outcome = outcome;
      for (let step = lines.length; step >= 0; step -= 1)
        forks[step]?.count(outcome.brokenStep, step >= guidedSteps);
      return interleaving;
    } finally {
      walk.close();
    }
  }

  #forkOf(walk: Walk<Outcome>): Fork<Outcome> {
    this.#forks += 1;
    return new Fork(walk.choices());
  }
}

/**
 * Even draws almost never delay a message for long, so a skewed interleaving gives each actor its own speed.
 */
export function drawing(random: Random, isSkewed: boolean) {
  const speeds = new Map<string, number>();
  const speedOf = ({ actor }: Choice): number => {
    const speed = speeds.get(actor) ?? (isSkewed ? random.next() ** SPEED_SKEW : 1);
    speeds.set(actor, speed);
    return speed;
  };
  return <Open extends Choice>(open: readonly Open[]): Open => {
    let left = random.next() * open.reduce((sum, choice) => sum + speedOf(choice), 0);
    return must(open.find((choice) => (left -= speedOf(choice)) < 0) ?? open[0], 'an open choice');
  };
}
