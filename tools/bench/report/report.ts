/** A run of benchmarks, as its JSON holds it. */
import { spawnSync } from 'node:child_process';
import { readFile, rename, writeFile } from 'node:fs/promises';
import { availableParallelism, cpus, machine, totalmem, type } from 'node:os';
import { type ConsistencyLevel, DEFAULT_LEVEL } from '@stormglass/core';
import { reasonOf, type LeftOut, type WarmedUp } from '../harness/context.ts';
import type { Benchmark, Published, Result } from '../harness/benchmark.ts';
import { percent } from './wording.ts';

export type Outcome =
  | { readonly status: 'measured'; readonly result: Result }
  | { readonly status: 'failed'; readonly reason: string };

interface About {
  readonly name: string;
  readonly title: string;
  readonly level: ConsistencyLevel;
  readonly published?: Published | undefined;
}

export const aboutOf = ({ name, title, level = DEFAULT_LEVEL, published }: Benchmark): About => ({
  name,
  title,
  level,
  published,
});

export type Section = Outcome &
  About & {
    readonly seconds: number;
    /** The 503s after which its clients repeated a request. */
    readonly refusals?: number;
    readonly leftOut: readonly LeftOut[];
    readonly warmUps?: readonly WarmedUp[];
    /** The machine and the versions, if they are not those of its report. */
    readonly conditions?: string;
  };

export interface Report {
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
  readonly sections: readonly Section[];
}

/** Other work on a larger share of the cores distorts a run. */
const BUSY_SHARE = 0.25;

const isBusy = ({ machine: { load, cores } }: Report): boolean => load / cores > BUSY_SHARE;

export function newReport(quick: boolean, load: number): Report {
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
export async function saveReport(file: string, report: Report): Promise<void> {
  await writeFile(`${file}.partial`, `${JSON.stringify(report, undefined, 2)}\n`);
  await rename(`${file}.partial`, file);
}

type Named = Pick<Benchmark, 'name'>;

/** The benchmarks for which the report has no result. */
export const missingIn = <B extends Named>(report: Report | undefined, all: readonly B[]): B[] =>
  all.filter(
    ({ name }) =>
      !report?.sections.some((section) => section.name === name && section.status === 'measured'),
  );

/** Puts the sections of a later run into an earlier one, in the order of `all`. */
export function amend(earlier: Report | undefined, later: Report, all: readonly Named[]): Report {
  if (earlier === undefined) return later;
  const isAlike =
    later.machine.cpu === earlier.machine.cpu &&
    later.versions['Stormglass'] === earlier.versions['Stormglass'] &&
    isBusy(later) === isBusy(earlier);
  const conditions = conditionsOf(later);
  const added = later.sections.map((section) => (isAlike ? section : { ...section, conditions }));
  const sections = [...added, ...earlier.sections];
  return {
    ...earlier,
    versions: { ...later.versions, ...earlier.versions },
    sections: all.flatMap(({ name }) => sections.find((section) => section.name === name) ?? []),
  };
}

export async function readReport(file: string): Promise<Report> {
  try {
    const report: Report | null = JSON.parse(await readFile(file, 'utf8'));
    if (report !== null && Array.isArray(report.sections)) return report;
    throw new Error('it has no sections');
  } catch (error) {
    throw new Error(`${file} cannot be read as the JSON of a run: ${reasonOf(error)}`, {
      cause: error,
    });
  }
}

const machineOf = ({ machine: { cores, cpu, memoryGb, system } }: Report): string =>
  `${cpu}, ${cores} ${cores === 1 ? 'core' : 'cores'}, ${memoryGb} GB, ${system}`;

const versionsOf = ({ versions }: Report): string =>
  Object.entries(versions)
    .map((entry) => entry.join(' '))
    .join(', ');

const warningsOf = (report: Report): string =>
  (isBusy(report) ? ' The machine was busy, which distorts the figures.' : '') +
  (report.quick ? ' A quick run: short warm-ups and few measurements.' : '');

/** A run's machine and versions, for a section that stands among those of another run. */
export const conditionsOf = (report: Report): string =>
  `${machineOf(report)}. ${versionsOf(report)}.${warningsOf(report)}`;

/** The machine, the versions and the kind of run, each with its label. */
export function metadataOf(report: Report): (readonly [string, string])[] {
  const { cores, load } = report.machine;
  const minutes = report.sections.reduce((sum, section) => sum + section.seconds, 0) / 60;
  return [
    ['Machine', machineOf(report)],
    ['Versions', versionsOf(report)],
    [
      'Run',
      `${report.startedAt.slice(0, 10)}, ${minutes.toFixed(1)} minutes, begun while other programs took ${percent(load / cores)} of the CPU.${warningsOf(report)}`,
    ],
  ];
}
