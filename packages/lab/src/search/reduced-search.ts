/**
 * Tries one member of each class of interleavings that differ only in the order of independent steps: dynamic
 * partial order reduction with source sets and sleep sets (Abdulla et al., POPL 2014).
 */
import { must } from '@stormglass/core';
import type { Footprint } from '../play/footprint.ts';

export interface TracedChoice {
  readonly line: string;
  /** Unique among the choices, and the same until the choice is taken. */
  readonly actor: string;
  /** Indices of steps that it cannot precede. Its actor's steps and the one that offered it are implied. */
  readonly causes: readonly number[];
  /** Set if it is known beforehand. The choice is then taken only where a step could notice it. */
  readonly footprint: Footprint | undefined;
}

/** One pass through the system, from its start. */
export interface TracedWalk {
  /** Choices that are left at the end of an interleaving are still listed. */
  choices(): readonly TracedChoice[];
  isOver(): boolean;
  take(choice: TracedChoice): Promise<Footprint>;
}

interface Step {
  readonly actor: string;
  readonly footprint: Footprint;
  /** The steps that happen before it, as bits by index. */
  readonly past: bigint;
}

/** The state before one step of the current interleaving. */
interface Branching {
  readonly choices: readonly TracedChoice[];
  /** By actor, the index of the step since which its choice is offered; -1 from the start. */
  readonly offeredBy: ReadonlyMap<string, number>;
  /** The actors to try from here. */
  readonly wanted: Set<string>;
  /** The actors whose step is covered by interleavings that were tried already. */
  readonly asleep: Map<string, Footprint>;
}

const NOT_REPEATABLE =
  'The same steps gave another result. Does a function keep state in a global or a built-in object?';

const bit = (index: number): bigint => 1n << BigInt(index);

export class ReducedSearch {
  readonly #branchings: Branching[] = [];
  readonly #steps: Step[] = [];
  isComplete = false;

  /**
   * Leads a new walk along the next interleaving. Returns false if it turns out to repeat one, and ends
   * early.
   */
  async lead(walk: TracedWalk): Promise<boolean> {
    for (const { actor } of this.#steps) {
      const choice = walk.choices().find((candidate) => candidate.actor === actor);
      if (choice === undefined) throw new Error(NOT_REPEATABLE);
      await walk.take(choice);
    }
    if (this.#branchings.length === 0) this.#branch(walk.choices());
    const isNew = await this.#finish(walk);
    this.#backtrack();
    return isNew;
  }

  get #last(): Branching {
    return must(this.#branchings.at(-1), 'the state after the last step');
  }

  async #finish(walk: TracedWalk): Promise<boolean> {
    while (!walk.isOver()) {
      const branching = this.#last;
      const { choices, wanted, asleep } = branching;
      const awake = choices.filter(({ actor }) => !asleep.has(actor));
      const choice =
        awake.find(({ actor }) => wanted.has(actor)) ??
        awake.find(({ footprint }) => footprint === undefined) ??
        awake[0];
      if (choice === undefined) return false;
      wanted.add(choice.actor);
      this.#steps.push(this.#analyse(branching, choice, await walk.take(choice)));
      this.#branch(walk.choices());
      for (const other of choices) {
        if (other === choice || this.#last.offeredBy.has(other.actor)) continue;
        // The step has taken this choice away, so no later step will show its races.
        if (other.footprint === undefined) wanted.add(other.actor);
        else this.#analyse(branching, other, other.footprint);
      }
    }
    for (const left of this.#last.choices)
      if (left.footprint !== undefined) this.#analyse(this.#last, left, left.footprint);
    return true;
  }

  #branch(choices: readonly TracedChoice[]): void {
    const [before, step] = [this.#branchings.at(-1), this.#steps.at(-1)];
    const offeredBy = (actor: string): number =>
      (actor === step?.actor ? undefined : before?.offeredBy.get(actor)) ?? this.#steps.length - 1;
    this.#branchings.push({
      choices,
      offeredBy: new Map(choices.map(({ actor }) => [actor, offeredBy(actor)])),
      wanted: new Set(),
      asleep: new Map(
        before?.asleep
          .entries()
          .filter(([, footprint]) => step?.footprint.conflictsWith(footprint) === false),
      ),
    });
  }

  /** Places the choice after all steps, and plans an interleaving that reverses each of its races. */
  #analyse({ offeredBy }: Branching, { actor, causes }: TracedChoice, footprint: Footprint): Step {
    const steps = this.#steps;
    const ownIndex = steps.findLastIndex((step) => step.actor === actor);
    let past = 0n;
    for (const index of [...causes, ownIndex, offeredBy.get(actor) ?? -1])
      if (index >= 0) past |= bit(index) | must(steps[index], 'a cause').past;
    const races: number[] = [];
    for (let index = steps.length - 1; index >= 0; index -= 1) {
      const earlier = must(steps[index], 'a step');
      if ((past & bit(index)) !== 0n || !earlier.footprint.conflictsWith(footprint)) continue;
      races.push(index);
      past |= bit(index) | earlier.past;
    }
    const step = { actor, footprint, past };
    for (const index of races) this.#reverse(index, step);
    return step;
  }

  /** Makes sure that an interleaving is tried in which `late` comes before the step at `index`. */
  #reverse(index: number, late: Step): void {
    const { offeredBy, wanted, asleep } = must(this.#branchings[index], 'the state before a step');
    const starters: string[] = [];
    let independent = 0n;
    for (let at = index + 1; at <= this.#steps.length; at += 1) {
      const step = this.#steps[at] ?? late;
      if (step !== late && (step.past & bit(index)) !== 0n) continue;
      if ((step.past & independent) === 0n && offeredBy.has(step.actor)) starters.push(step.actor);
      independent |= bit(at);
    }
    const starter = starters.at(-1);
    if (starter !== undefined && !starters.some((actor) => wanted.has(actor) || asleep.has(actor)))
      wanted.add(starter);
  }

  /** Takes steps back, up to the last state from which something is still wanted. */
  #backtrack(): void {
    for (let step = this.#steps.pop(); step !== undefined; step = this.#steps.pop()) {
      this.#branchings.pop();
      const { wanted, asleep } = this.#last;
      asleep.set(step.actor, step.footprint);
      if (wanted.values().some((actor) => !asleep.has(actor))) return;
    }
    this.isComplete = true;
  }
}
