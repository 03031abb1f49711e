/**
 * Minimises a failing schedule: removes parts while the same kind of violation still occurs on the same
 * key. A removal shifts all later draws, so each candidate is tried with several seeds.
 */
import { isSameClass, type Violation } from '../checks/violation.ts';
import type { Scenario, SeededSchedule } from '../schedule/scenario.ts';
import { leaveOut } from './leave-out.ts';
import { innerPartsOf, outerPartsOf, scenarioOf, type PartName } from './schedule-parts.ts';

export interface ShrinkOptions {
  /** Runs a candidate. A run that throws must yield a violation of kind `crash`. */
  readonly violationsOf: (schedule: SeededSchedule) => Promise<readonly Violation[]>;
  /** The violation whose class must be preserved. */
  readonly violation: Violation;
  /** Default 3000. */
  readonly runsMax?: number | undefined;
  /** How many seeds each smaller scenario is tried with; default 8. */
  readonly seeds?: number | undefined;
}

export interface ShrunkSchedule {
  readonly schedule: SeededSchedule;
  /** The violation as the shrunk schedule shows it. */
  readonly violation: Violation;
  readonly runs: number;
  /**
   * Whether no part can be left out alone, with any of the seeds tried. False when the runs were
   * used up before that was known.
   */
  readonly isMinimal: boolean;
}

const RUNS_MAX = 3_000;
const SEEDS = 8;

export async function shrinkSchedule(
  schedule: SeededSchedule,
  options: ShrinkOptions,
): Promise<ShrunkSchedule> {
  const shrinking = new Shrinking(schedule, options);
  await shrinking.shrink();
  return shrinking.result();
}

class Shrinking {
  readonly #whole: Scenario;
  readonly #options: ShrinkOptions;
  readonly #seeds: readonly string[];
  readonly #gone = new Set<PartName>();
  #schedule: SeededSchedule;
  #violation: Violation;
  #runs = 0;
  #isMinimal = false;

  constructor(schedule: SeededSchedule, options: ShrinkOptions) {
    this.#whole = schedule.scenario;
    this.#options = options;
    this.#schedule = schedule;
    this.#violation = options.violation;
    const others = Array.from({ length: (options.seeds ?? SEEDS) - 1 }, (_, index) => index + 1);
    this.#seeds = [schedule.seed, ...others.map((index) => `${schedule.seed}+${index}`)];
  }

  async shrink(): Promise<void> {
    let before = -1;
    // Removing an inner part can make a step removable, and vice versa.
    while (before !== this.#gone.size) {
      before = this.#gone.size;
      await this.#leaveOut(outerPartsOf(this.#whole));
      await this.#leaveOut(innerPartsOf(this.#whole, (part) => !this.#gone.has(part)));
    }
    this.#isMinimal = !this.#isUsedUp();
  }

  result(): ShrunkSchedule {
    const { seed } = this.#schedule;
    return {
      schedule: { seed, scenario: this.#schedule.scenario },
      violation: this.#violation,
      runs: this.#runs,
      isMinimal: this.#isMinimal,
    };
  }

  #isUsedUp(): boolean {
    return this.#runs >= (this.#options.runsMax ?? RUNS_MAX);
  }

  async #leaveOut(parts: readonly PartName[]): Promise<void> {
    const present = parts.filter((part) => !this.#gone.has(part));
    await leaveOut(present, (leaving) => this.#tryWithout(leaving));
  }

  async #tryWithout(leaving: readonly PartName[]): Promise<boolean> {
    const gone = this.#gone.union(new Set(leaving));
    const scenario = scenarioOf(this.#whole, (part) => !gone.has(part));
    for (const seed of this.#seedsInOrder()) {
      if (this.#isUsedUp()) return false;
      this.#runs += 1;
      const violations = await this.#options.violationsOf({ seed, scenario });
      const same = violations.find((violation) => isSameClass(violation, this.#violation));
      if (same === undefined) continue;
      for (const part of leaving) this.#gone.add(part);
      this.#schedule = { seed, scenario };
      this.#violation = same;
      return true;
    }
    return false;
  }

  /** The seed that last reproduced the violation comes first. */
  #seedsInOrder(): readonly string[] {
    const { seed } = this.#schedule;
    return [seed, ...this.#seeds.filter((other) => other !== seed)];
  }
}
