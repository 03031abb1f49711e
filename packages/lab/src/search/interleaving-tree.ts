/**
 * The tree of the interleavings tried so far. A fork is the state after some steps, and a leaf is a whole
 * one.
 */
import type { Odds } from '@stormglass/contract/lab';
import { must } from '@stormglass/core';

export interface Choice {
  readonly line: string;
  /** Choices of one actor are hurried or delayed together. */
  readonly actor: string;
}

export class Fork<Outcome> {
  readonly choices: readonly Choice[];
  /** By the index of their choice. */
  readonly children: (Fork<Outcome> | undefined)[];
  /** Set on a leaf that breaks the rule. */
  outcome: Outcome | undefined;
  tried = 0;
  broken = 0;
  /** The tries that were random from here on. Tries that were steered further would bias the odds. */
  drawn = 0;
  drawnBroken = 0;
  isComplete = false;
  /** Knuth's estimate: an untried choice is taken to have as many interleavings as the average tried one. */
  interleavings = 1;
  /** A lower bound, in which an untried choice has one interleaving. */
  interleavingsMin = 1;
  /** The fewest steps after which an interleaving through this fork is broken. */
  brokenStepMin = Infinity;

  constructor(choices: readonly Choice[]) {
    this.choices = choices;
    this.children = choices.map(() => undefined);
  }

  get isDecided(): boolean {
    return this.broken === this.tried;
  }

  get odds(): Odds {
    return this.isComplete || this.isDecided || this.drawn === this.drawnBroken
      ? { broken: this.broken, ways: this.tried, isExact: this.isComplete }
      : { broken: this.drawnBroken, ways: this.drawn, isExact: false };
  }

  /** The choices that still lead to an untried interleaving. */
  openChoices(): Choice[] {
    return this.choices.filter((_, index) => this.children[index]?.isComplete !== true);
  }

  /** Counts a new interleaving. The forks below must have counted it first. */
  count(brokenStep: number | undefined, isDrawn: boolean): void {
    this.tried += 1;
    if (isDrawn) this.drawn += 1;
    if (brokenStep !== undefined) {
      this.broken += 1;
      if (isDrawn) this.drawnBroken += 1;
      this.brokenStepMin = Math.min(this.brokenStepMin, brokenStep);
    }
    this.isComplete = this.children.every((child) => child?.isComplete === true);
    const known = this.children.filter((child) => child !== undefined);
    if (known.length === 0) return;
    const knownInterleavings = known.reduce((sum, { interleavings }) => sum + interleavings, 0);
    this.interleavings = Math.min(
      Number.MAX_SAFE_INTEGER,
      (knownInterleavings * this.choices.length) / known.length,
    );
    this.interleavingsMin = this.children.reduce(
      (sum, child) => sum + (child?.interleavingsMin ?? 1),
      0,
    );
  }
}

export interface Interleaving<Outcome> {
  readonly lines: readonly string[];
  /** The fork before the first step, and after each. */
  readonly forks: readonly Fork<Outcome>[];
  readonly outcome: Outcome;
}

/** Among equally small interleavings, prefers at each step a choice that decides, and then the first. */
export function smallestInterleaving<Outcome>(
  root: Fork<Outcome>,
): Interleaving<Outcome> | undefined {
  if (root.broken === 0) return undefined;
  const lines: string[] = [];
  const forks = [root];
  let fork = root;
  while (fork.outcome === undefined) {
    const smallest = fork.children.filter((child) => child?.brokenStepMin === root.brokenStepMin);
    const next = must(
      smallest.find((child) => child?.isDecided) ?? smallest[0],
      'a broken interleaving',
    );
    lines.push(must(fork.choices[fork.children.indexOf(next)], 'the choice of a child').line);
    forks.push(next);
    fork = next;
  }
  return { lines, forks, outcome: fork.outcome };
}
