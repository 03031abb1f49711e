/** An evaluation and its result. Results are plain JSON, and all texts are plain text. */
import type { Context } from './context.ts';
import type { Plot } from './plot.ts';

export interface Published {
  /** The published figures and their setting, or that none can be quoted. */
  readonly text: string;
  readonly source: string;
  readonly plot?: Plot;
  /** The figures as the manual quotes them, in place of the plot. */
  readonly table?: Table;
}

export interface Table {
  readonly head: readonly string[];
  readonly rows: readonly (readonly string[])[];
}

export interface Result {
  /** The workload, with the sizes of this run. */
  readonly workload: string;
  /** The figures and their ratios. A person writes their meaning into the manual. */
  readonly tables?: readonly Table[];
  /** A warning for the reader of the tables and plots, which stands between them. */
  readonly caveat?: string;
  readonly plots: readonly Plot[];
  /** How the contestants' work or durability differs, one difference each. */
  readonly differences: readonly string[];
}

export interface Evaluation {
  /** The word on the command line. */
  readonly name: string;
  readonly title: string;
  /** Absent if the evaluation is not one of the papers'. */
  readonly published?: Published;
  /** Throws if Stormglass fails or answers wrongly; the other evaluations still run. */
  readonly run: (context: Context) => Promise<Result>;
}
