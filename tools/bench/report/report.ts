/** A run of evaluations or benches, as its JSON holds it. */
import { spawnSync } from 'node:child_process';
import { readFile, rename, writeFile } from 'node:fs/promises';
import { availableParallelism, cpus, machine, totalmem, type } from 'node:os';
import { reasonOf, type LeftOut, type WarmedUp } from '../harness/context.ts';
import type { Published, Result } from '../harness/evaluation.ts';
import { listOf, percent } from './wording.ts';

export type Outcome<R = Result> =
  | { readonly status: 'measured'; readonly result: R }
  | { readonly status: 'failed'; readonly reason: string };

export interface Part {
  readonly name: string;
  readonly seconds: number;
  /** The 503s after which its clients repeated a request. */
  readonly refusals?: number;
}

export type Section = Outcome &
  Part & {
    readonly title: string;
    readonly published?: Published;
    readonly leftOut: readonly LeftOut[];
    readonly warmUps?: readonly WarmedUp[];
  };

export interface Report<S extends Part = Section> {
  readonly startedAt: string;
  readonly quick: boolean;
  readonly machine: {
    readonly cpu: string;
    readonly cores: number;
    readonly memoryGb: number;
    readonly system: string;
    /** The cores that other programs kept busy just before the run. */
    readonly load: number;
  };
  readonly versions: Readonly<Record<string, string>>;
  readonly sections: readonly S[];
  /** The names of the sections that were measured after the run. */
  readonly repeated?: readonly string[];
}

/** Other work on a larger share of the cores distorts a run. */
const BUSY_SHARE = 0.25;

export function newReport(quick: boolean, load: number): Report<never> {
  const git = spawnSync('git', ['describe', '--always', '--dirty', '--exclude=*'], {
    cwd: import.meta.dirname,
    encoding: 'utf8',
  });
  return {
    startedAt: new Date().toISOString(),
    quick,
    machine: {
      cpu: cpus()[0]?.model.trim() ?? 'an unknown CPU',
      cores: availableParallelism(),
      memoryGb: Math.round(totalmem() / 2 ** 30),
      system: `${type()} ${machine()}`,
      load,
    },
    versions: {
      ...(git.status === 0 && { Stormglass: git.stdout.trim() }),
      Node: process.versions.node,
    },
    sections: [],
  };
}

/** Replaces the file in one step, so that a killed run leaves its finished parts readable. */
export async function saveReport(file: string, report: Report<Part>): Promise<void> {
  await writeFile(`${file}.partial`, `${JSON.stringify(report, undefined, 2)}\n`);
  await rename(`${file}.partial`, file);
}

/** The names for which the report has no result. */
export const missingIn = (
  report: Report<Part & Outcome<unknown>> | undefined,
  names: readonly string[],
): string[] =>
  names.filter(
    (name) =>
      !report?.sections.some((section) => section.name === name && section.status === 'measured'),
  );

/** Puts the sections of a later run into an earlier one, in the order of `names`. */
export function amend<S extends Part>(
  earlier: Report<S> | undefined,
  later: Report<S>,
  names: readonly string[],
): Report<S> {
  if (earlier === undefined) return later;
  const all = [...later.sections, ...earlier.sections];
  return {
    ...earlier,
    versions: { ...later.versions, ...earlier.versions },
    sections: names.flatMap((name) => all.find((section) => section.name === name) ?? []),
    repeated: [
      ...new Set([...(earlier.repeated ?? []), ...later.sections.map(({ name }) => name)]),
    ],
  };
}

export async function readReport<S extends Part = Section>(file: string): Promise<Report<S>> {
  try {
    const report: Report<S> | null = JSON.parse(await readFile(file, 'utf8'));
    if (report !== null && Array.isArray(report.sections)) return report;
    throw new Error('it has no sections');
  } catch (error) {
    throw new Error(`${file} cannot be read as the JSON of a run: ${reasonOf(error)}`, {
      cause: error,
    });
  }
}

/** The machine, the versions and the kind of run, each with its label. */
export function metadataOf(report: Report<Part>): (readonly [string, string])[] {
  const { cores, cpu, memoryGb, system, load } = report.machine;
  const seconds = report.sections.reduce((sum, section) => sum + section.seconds, 0);
  const versions = Object.entries(report.versions).map((entry) => entry.join(' '));
  return [
    ['Machine', `${cpu}, ${cores} ${cores === 1 ? 'core' : 'cores'}, ${memoryGb} GB, ${system}`],
    ['Versions', versions.join(', ')],
    [
      'Run',
      `${report.startedAt.slice(0, 10)}, ${(seconds / 60).toFixed(1)} minutes, begun while other programs took ${percent(load / cores)} of the CPU.` +
        (load / cores > BUSY_SHARE ? ' The machine was busy, which distorts the figures.' : '') +
        (report.quick ? ' A quick run: short warm-ups and few measurements.' : '') +
        (report.repeated ? ` Measured afterwards: ${listOf(report.repeated)}.` : ''),
    ],
  ];
}
