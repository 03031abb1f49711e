/** A benchmark and its result. Results are plain JSON, and all texts are plain text. */
import type { ConsistencyLevel } from '@stormglass/core';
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
  readonly workload?: string;
  /** The figures and their ratios. A person writes their meaning into the manual. */
  readonly tables?: readonly Table[];
  /** A warning for the reader of the tables and plots, which stands between them. */
  readonly caveat?: string;
  readonly plots?: readonly Plot[];
  /** How the contestants' work or durability differs, one difference each. */
  readonly differences?: readonly string[];
}

/** A benchmark that only prints its figures. */
export interface PrintingBenchmark {
  /** The word on the command line. */
  readonly name: string;
  readonly title: string;
  /** The command `npm run bench -- NAME`, with the options that stand at the top of its file. */
  readonly print: (args: readonly string[]) => Promise<unknown>;
}

/** A benchmark with a section on the page of results. Without `print`, `npm run bench -- NAME` calls `run`. */
export interface Benchmark extends Omit<PrintingBenchmark, 'print'> {
  readonly print?: PrintingBenchmark['print'];
  /** The level of the rows that name none, if it is not the default level. */
  readonly level?: ConsistencyLevel;
  /** Absent if the benchmark is not one of the papers'. */
  readonly published?: Published;
  /** Throws if Stormglass fails or answers wrongly; the other benchmarks still run. */
  readonly run: (context: Context, args: readonly string[]) => Promise<Result>;
}
