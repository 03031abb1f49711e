/**
 * Seeded random choices.
 */
import { hash } from 'node:crypto';

export class Dice {
  readonly #seed: string;
  #throws = 0;

  constructor(seed: string) {
    this.#seed = seed;
  }

  below(bound: number): number {
    this.#throws += 1;
    return hash('sha256', `${this.#seed} ${this.#throws}`, 'buffer').readUInt32BE() % bound;
  }

  chance(percent: number): boolean {
    return this.below(100) < percent;
  }

  oneOf<T>(choices: readonly T[]): T {
    const chosen = choices[this.below(choices.length)];
    if (chosen === undefined) throw new Error('Nothing to choose from');
    return chosen;
  }
}
