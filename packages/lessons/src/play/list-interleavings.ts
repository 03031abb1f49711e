/**
 * Lists the interleavings of a program: one order for each set of orders that differ only in independent
 * steps (a Mazurkiewicz trace).
 */
import { type Dependence, dependenceIn } from './dependence.ts';
import type { Program, Step } from './program.ts';

export interface InterleavingList {
  /** The shortest first, and among those the ones with the fewest changes of run. */
  readonly interleavings: readonly (readonly Step[])[];
  /** False if the program has too many interleavings to list. */
  readonly isComplete: boolean;
}

/** Bounds the time and memory of the listing. */
const PREFIXES_MAX = 150_000;

/** A step, with its constraints as bit sets over all steps. */
interface Entry {
  readonly step: Step;
  readonly bit: bigint;
  readonly awaits: bigint;
  readonly dependsOn: bigint;
  /** While the step is in the order: the steps before it that it depends on, as text. */
  past: string;
}

interface Interleaving {
  readonly steps: readonly Step[];
  readonly switches: number;
}

export function listInterleavings(
  program: Program,
  depends: Dependence = dependenceIn(program),
): InterleavingList {
  const entries = entriesOf(program, depends);
  const budget = { prefixes: PREFIXES_MAX };
  const interleavings = subsetsOf(program.optional).flatMap((chosen) =>
    interleavingsOf(
      entries.filter(({ step }) => !program.optional.includes(step) || chosen.includes(step)),
      budget,
    ),
  );
  return {
    interleavings: interleavings
      .toSorted((a, b) => a.steps.length - b.steps.length || a.switches - b.switches)
      .map(({ steps }) => steps),
    isComplete: budget.prefixes >= 0,
  };
}

const subsetsOf = (steps: readonly Step[]): Step[][] =>
  Array.from({ length: 2 ** steps.length }, (_, bits) =>
    steps.filter((_step, index) => ((bits >> index) & 1) === 1),
  ).toSorted((a, b) => a.length - b.length);

const isSameRun = (a: Step, b: Step): boolean =>
  a.kind === 'run' && b.kind === 'run' && a.run === b.run;

function entriesOf(program: Program, depends: Dependence): Entry[] {
  const steps = [...[...program.runs.values()].flatMap((run) => run.steps), ...program.optional];
  const bitsOf = (matches: (step: Step) => boolean): bigint =>
    steps.reduce((bits, step, index) => (matches(step) ? bits | (1n << BigInt(index)) : bits), 0n);
  return steps.map((step, index) => ({
    step,
    bit: 1n << BigInt(index),
    awaits: bitsOf((other) => mustFollow(step, other, program)),
    dependsOn: bitsOf((other) => !isSameRun(step, other) && depends(step, other)),
    past: '',
  }));
}

function mustFollow(step: Step, other: Step, { runs, after }: Program): boolean {
  if (other.kind !== 'run') return false;
  if (step.kind === 'crash') {
    // A machine dies only once the runs that use it have begun.
    const steps = runs.get(other.run)?.steps ?? [];
    return steps[0] === other && steps.some(({ worker }) => worker === step.worker);
  }
  if (step.kind !== 'run') return false;
  return step.run === other.run
    ? other.lineIndex < step.lineIndex
    : after.get(step.run)?.includes(other.run) === true;
}

/** Depth first. Extends equivalent prefixes once, unless a later one has fewer changes of run. */
function interleavingsOf(entries: readonly Entry[], budget: { prefixes: number }): Interleaving[] {
  const interleavings = new Map<string, Interleaving>();
  const fewestSwitches = new Map<string, number>();
  const order: Step[] = [];
  const extend = (done: bigint, switches: number): void => {
    budget.prefixes -= 1;
    if (budget.prefixes < 0) return;
    const last = order.at(-1);
    const isWhole = order.length === entries.length;
    const trace = entries.map(({ past }) => past).join();
    const state = isWhole ? trace : `${trace} ${last?.lineIndex}`;
    if ((fewestSwitches.get(state) ?? Infinity) <= switches) return;
    fewestSwitches.set(state, switches);
    if (isWhole) interleavings.set(trace, { steps: [...order], switches });
    for (const entry of entries) {
      if (entry.past !== '' || (entry.awaits & done) !== entry.awaits) continue;
      entry.past = (entry.dependsOn & done).toString(32);
      order.push(entry.step);
      extend(
        done | entry.bit,
        switches + Number(last !== undefined && !isSameRun(last, entry.step)),
      );
      order.pop();
      entry.past = '';
    }
  };
  extend(0n, 0);
  return [...interleavings.values()];
}
