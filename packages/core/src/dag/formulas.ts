/**
 * Boolean formulas as a reduced, ordered binary decision diagram (Bryant, 1986). Equivalent formulas get the
 * same number, so a formula is satisfiable unless it is `NEVER`.
 */
import { must } from '../base/assert.ts';

export type Formula = number;

export const NEVER: Formula = 0;
export const ALWAYS: Formula = 1;

/**
 * The work is exponential in the worst case, and blocks the server's thread. This limit is about 0.1 s of
 * work.
 */
const STEPS_MAX = 60_000;
/** This limit bounds the depth of the recursion. */
const VARIABLES_MAX = 2_000;
/** Visiting a table row costs far less than a memoized step, so this many rows count as one step. */
const ROWS_PER_STEP = 16;

interface Decision {
  readonly variable: number;
  readonly ifFalse: Formula;
  readonly ifTrue: Formula;
}

/** Variables that together pick one of `count` cases. */
export interface Choice {
  readonly first: number;
  readonly bits: number;
  readonly count: number;
}

const pairOf = (a: Formula, b: Formula): number => a * 2 ** 26 + b;

export class Formulas {
  readonly #decisions: Decision[] = [NEVER, ALWAYS].map((end) => ({
    variable: -1,
    ifFalse: end,
    ifTrue: end,
  }));
  /**
   * For each variable, its decision nodes, keyed by their two branches. The newest variable is tested first.
   */
  readonly #known: Map<number, Formula>[] = [];
  readonly #conjunctions = new Map<number, Formula>();
  readonly #negations = new Map<Formula, Formula>();
  #steps = 0;

  /** Whether the work limit was exceeded. From then on, the returned formulas are meaningless. */
  get isExhausted(): boolean {
    return this.#steps > STEPS_MAX || this.#known.length > VARIABLES_MAX;
  }

  /** Charges work done outside this class, such as visiting `rows` edges, to the work limit. */
  spend(rows: number): void {
    this.#steps += rows / ROWS_PER_STEP;
  }

  choice(count: number): Choice {
    const [first, bits] = [this.#known.length, Math.ceil(Math.log2(count))];
    for (let bit = 0; bit < bits; bit += 1) this.#known.push(new Map());
    return { first, bits, count };
  }

  /** The formula that the choice is one of the cases for which `holds` is true. */
  among({ first, bits, count }: Choice, holds: (index: number) => boolean): Formula {
    const from = (index: number, left: number): Formula => {
      if (left === 0 || index >= count - 1)
        return holds(Math.min(index, count - 1)) ? ALWAYS : NEVER;
      const upper = index + 2 ** (left - 1);
      return this.#decision(first + left - 1, from(index, left - 1), from(upper, left - 1));
    };
    this.spend(count);
    return this.isExhausted ? NEVER : from(0, bits);
  }

  /** Creates a new independent variable. */
  variable(): Formula {
    return this.among(this.choice(2), (index) => index === 1);
  }

  not(formula: Formula): Formula {
    if (formula <= ALWAYS || this.isExhausted) return formula === NEVER ? ALWAYS : NEVER;
    const known = this.#negations.get(formula);
    if (known !== undefined) return known;
    this.#steps += 1;
    const { variable, ifFalse, ifTrue } = this.#decisionOf(formula);
    const negated = this.#decision(variable, this.not(ifFalse), this.not(ifTrue));
    this.#negations.set(formula, negated).set(negated, formula);
    return negated;
  }

  and(a: Formula, b: Formula): Formula {
    this.spend(1);
    if (a === NEVER || b === NEVER || this.isExhausted) return NEVER;
    if (a === ALWAYS || a === b) return b;
    if (b === ALWAYS) return a;
    const pair = pairOf(Math.min(a, b), Math.max(a, b));
    const known = this.#conjunctions.get(pair);
    if (known !== undefined) return known;
    this.#steps += 1;
    const [first, second] = [this.#decisionOf(a), this.#decisionOf(b)];
    const variable = Math.max(first.variable, second.variable);
    const branch = (name: 'ifFalse' | 'ifTrue'): Formula =>
      this.and(
        first.variable === variable ? first[name] : a,
        second.variable === variable ? second[name] : b,
      );
    const both = this.#decision(variable, branch('ifFalse'), branch('ifTrue'));
    this.#conjunctions.set(pair, both);
    return both;
  }

  or(a: Formula, b: Formula): Formula {
    return this.not(this.and(this.not(a), this.not(b)));
  }

  any(formulas: readonly Formula[]): Formula {
    return formulas.reduce((sofar, formula) => this.or(sofar, formula), NEVER);
  }

  all(formulas: readonly Formula[]): Formula {
    return formulas.reduce((sofar, formula) => this.and(sofar, formula), ALWAYS);
  }

  #decisionOf(formula: Formula): Decision {
    return must(this.#decisions[formula], 'a formula of this diagram');
  }

  #decision(variable: number, ifFalse: Formula, ifTrue: Formula): Formula {
    if (ifFalse === ifTrue) return ifFalse;
    const known = must(this.#known[variable], 'a variable of this diagram');
    const pair = pairOf(ifFalse, ifTrue);
    const formula = known.get(pair) ?? this.#decisions.push({ variable, ifFalse, ifTrue }) - 1;
    known.set(pair, formula);
    return formula;
  }
}
