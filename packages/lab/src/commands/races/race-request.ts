/**
 * The request of the command line to the Lab (apps/cli/src/commands/races.mjs), and the Lab's refusals.
 */
import type { Failure } from '@stormglass/core';

/** The largest factor of `--budget`. */
export const BUDGET_MAX = 100;

/** A function or a DAG, with its arguments as `stormglass invoke` takes them. */
export interface NamedCall {
  /** The kinds that the name may mean; the first that the folder has counts. */
  readonly kinds: readonly ('function' | 'dag')[];
  readonly name: string;
  readonly arguments: Readonly<Record<string, unknown>>;
}

export type Question =
  | { readonly kind: 'call'; readonly main: NamedCall; readonly rivals: readonly NamedCall[] }
  | { readonly kind: 'file'; readonly file: string; readonly experiment: unknown };

/** The options of the command. They go before what a file says. */
export interface RaceOptions {
  readonly data: readonly { readonly key: string; readonly value: unknown }[];
  readonly level?: string | undefined;
  readonly rule?: { readonly title: string; readonly source: string } | undefined;
  readonly responses?: { readonly file: string; readonly list: unknown } | undefined;
  readonly allow: readonly string[];
  readonly isStrict: boolean;
  /** As it was typed. */
  readonly budget?: string | undefined;
}

export interface RaceRequest extends RaceOptions {
  /** The folder, as a deploy would send it. */
  readonly bundle: unknown;
  /** Function → the path of its source in the folder. */
  readonly entries: Readonly<Record<string, string>>;
  readonly questions: readonly Question[];
  /** Besides the questions, which are the folder's saved tests, everything in the folder is searched. */
  readonly searchesFolder?: boolean | undefined;
}

/** A problem document. The command line finds the file of one that has `function` or `dag`. */
export type RaceProblem = Omit<Failure, 'type'> & {
  readonly type: string;
  readonly lacksArgument?: true;
};

export class Refusal extends Error {
  readonly problem: RaceProblem;

  constructor(problem: RaceProblem) {
    super(problem.detail);
    this.problem = problem;
  }
}

export const wrongUsage = (detail: string) => new Refusal({ type: 'wrong-usage', detail });
export const unreadable = (detail: string) => new Refusal({ type: 'unreadable-input', detail });
export const unplayable = (detail: string, lacksArgument = false) =>
  new Refusal({ type: 'unplayable', detail, ...(lacksArgument && { lacksArgument }) });
