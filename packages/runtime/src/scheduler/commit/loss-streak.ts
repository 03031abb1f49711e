/**
 * Learns from lost validations which locks the next runs will need
 * (docs/internals/commits.md#predicted-locks).
 *
 * If a run with the argument "red" loses on `scores:red`, there are two explanations: all runs share that
 * key, or each room has its own key. A streak keeps both guesses, and drops a guess when a later loss fits
 * only the other. Until then it predicts only where both guesses agree, so confirming a pattern takes losses
 * on two different keys.
 */
import type { Key } from '@stormglass/core';
import { PREDICTION_LOSSES_MIN } from '../../limits.ts';
import type { LostValidations } from '../state/contention.ts';
import { type ArgumentWords, keyOfPattern, type KeyPattern, patternOf } from './key-patterns.ts';

/** A guess tracks at most this many of a run's keys. */
const CANDIDATES_MAX = 32;
/**
 * The miss score above which a prediction ends. A run that does not use the main key adds two, and a run that
 * uses it subtracts one, so up to a third of the runs may miss.
 */
const MISS_SCORE_MAX = 16;
/** A prediction ends when this many predicted runs in a row have written none of its keys. */
const READ_ONLY_RUNS_MAX = 8;
/** After this many correct predictions, the number of losses required to predict is halved again. */
const HITS_TO_RECOVER = 128;

const NO_WORDS: ArgumentWords = new Map();

interface Candidate {
  readonly pattern: KeyPattern;
  losses: number;
}

/** The keys that every losing run needed, sorted by number of losses. The first is called the main key. */
type Guess = Candidate[];

/** The locks that a run is expected to need. */
export interface PredictedLocks {
  readonly mainKey: Key;
  readonly keys: ReadonlySet<Key>;
}

export class LossStreak {
  #guesses: Guess[] = [];
  #losses = 0;
  /** How many losses are required before predicting. Each wrong prediction doubles the number. */
  #lossesMin = PREDICTION_LOSSES_MIN;
  #missScore = 0;
  #hits = 0;
  #readOnlyRuns = 0;

  get predicts(): boolean {
    return this.#losses >= this.#lossesMin;
  }

  /**
   * Predicts the locks for a run with these arguments. Only keys on which a run has lost are included.
   * Locking a key that all rooms merely read would put them all in one queue.
   */
  locksFor(words: ArgumentWords): PredictedLocks | undefined {
    const mainKey = this.#mainKeyFor(words);
    if (mainKey === undefined) return undefined;
    const [guess = []] = this.#guesses;
    const contested = guess.filter(({ losses }) => losses > 0);
    const keys = contested.flatMap(({ pattern }) => keyOfPattern(pattern, words) ?? []);
    return { mainKey, keys: new Set(keys) };
  }

  onLost(lost: LostValidations, words: ArgumentWords): void {
    const fitting = this.#guesses.filter((guess) => hasMainKey(guess, words, lost.keys));
    if (fitting.length > 0) {
      this.#guesses = fitting.map((guess) => withLoss(guess, words, lost));
      this.#losses += 1;
      this.#readOnlyRuns = 0;
    } else if (this.predicts) this.#countMiss();
    // For a loss on a range, `lost.key` is only the range's prefix, which cannot be locked.
    else if (lost.keys.has(lost.key)) {
      this.#guesses = [firstGuess(lost, words), firstGuess(lost, NO_WORDS)];
      this.#losses = 1;
    }
  }

  /** Compares the guesses with the locks that a finished attempt would have needed. */
  onResult(needed: ReadonlySet<Key>, words: ArgumentWords): void {
    const mainKey = this.#mainKeyFor(words);
    if (mainKey === undefined) return;
    if (!needed.has(mainKey)) {
      this.#countMiss();
      return;
    }
    this.#guesses = this.#guesses.map((guess) => narrowed(guess, words, needed));
    this.#missScore = Math.max(0, this.#missScore - 1);
  }

  /** Counts a predicted run that needed its locks. Runs that only read gain nothing from queueing. */
  onHit(hasWritten: boolean): void {
    this.#readOnlyRuns = hasWritten ? 0 : this.#readOnlyRuns + 1;
    if (this.#readOnlyRuns >= READ_ONLY_RUNS_MAX) this.#reset();
    this.#hits += 1;
    if (this.#hits % HITS_TO_RECOVER === 0)
      this.#lossesMin = Math.max(PREDICTION_LOSSES_MIN, this.#lossesMin / 2);
  }

  endAsWrong(): void {
    if (this.predicts) this.#lossesMin *= 2;
    this.#reset();
  }

  #mainKeyFor(words: ArgumentWords): Key | undefined {
    const [key, ...others] = this.#guesses.map((guess) => mainKeyOf(guess, words));
    return others.every((other) => other === key) ? key : undefined;
  }

  #countMiss(): void {
    this.#missScore += 2;
    if (this.#missScore > MISS_SCORE_MAX) this.endAsWrong();
  }

  #reset(): void {
    this.#guesses = [];
    this.#losses = 0;
    this.#missScore = 0;
    this.#hits = 0;
    this.#readOnlyRuns = 0;
  }
}

function firstGuess({ key, keys }: LostValidations, words: ArgumentWords): Guess {
  const others = keys.values().filter((other) => other !== key);
  return [key, ...others.take(CANDIDATES_MAX - 1)].map((candidate) => ({
    pattern: patternOf(candidate, words),
    losses: Number(candidate === key),
  }));
}

const mainKeyOf = ([main]: Guess, words: ArgumentWords): Key | undefined =>
  main && keyOfPattern(main.pattern, words);

function hasMainKey(guess: Guess, words: ArgumentWords, keys: ReadonlySet<Key>): boolean {
  const key = mainKeyOf(guess, words);
  return key !== undefined && keys.has(key);
}

/** Drops the keys that this run did not need. They were specific to an earlier run, such as a new id. */
const narrowed = (guess: Guess, words: ArgumentWords, needed: ReadonlySet<Key>): Guess =>
  guess.filter(({ pattern }) => needed.has(keyOfPattern(pattern, words) ?? ''));

function withLoss(guess: Guess, words: ArgumentWords, lost: LostValidations): Guess {
  const kept = narrowed(guess, words, lost.keys);
  const contested = kept.find(({ pattern }) => keyOfPattern(pattern, words) === lost.key);
  if (contested !== undefined) contested.losses += 1;
  return kept.toSorted((a, b) => b.losses - a.losses);
}
