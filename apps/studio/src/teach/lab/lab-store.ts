/**
 * The open experiment, with every way that was played in it. `experiment.schedule` is the current way, and
 * `experiment.view.step` the number of its steps that Play shows: all of them by default.
 */
import { type Experiment, scheduleLines } from '@stormglass/contract/lab';
import { canonicalJson } from '@stormglass/core';
import { createStore } from 'zustand/vanilla';
import type { ReplayReport } from './replay-report.ts';

export type LabMode = NonNullable<Experiment['view']['mode']>;

/** The addresses of the screens from which an experiment was opened. */
interface Origin {
  readonly editHref?: string | undefined;
  readonly lessonHref?: string | undefined;
  readonly stepHref?: string | undefined;
  /** For a recorded run: how its replay went, until that is dismissed or the experiment changes. */
  readonly report?: ReplayReport | undefined;
}

/** A schedule means something only with the setup from which it starts. */
type Way = Pick<Experiment, 'schedule' | 'setup'>;

const wayOf = ({ schedule, setup }: Way): Way => ({ schedule, setup });

export interface OpenLab {
  /** Differs for each opening, also of the same experiment. */
  readonly id: number;
  readonly experiment: Experiment;
  /** Oldest first. */
  readonly ways: readonly Way[];
  readonly wayIndex: number;
  /** False for code from a link or a file, until the user agrees to run it. */
  readonly isTrusted: boolean;
  readonly origin: Origin;
}

export const labStore = createStore<{ readonly open: OpenLab | undefined }>(() => ({
  open: undefined,
}));

let lastFromStudio: Experiment | undefined;
labStore.subscribe(({ open }) => {
  if (open?.origin.editHref !== undefined) lastFromStudio = open.experiment;
});

/**
 * The experiment last opened from this DAG. It is returned once, so that parts of it which no longer fit
 * cannot keep the DAG from opening.
 */
export function takeLastExperiment(dag: string): Experiment | undefined {
  const last = lastFromStudio;
  lastFromStudio = undefined;
  return last?.dag.name === dag ? last : undefined;
}

interface Opening {
  readonly isTrusted: boolean;
  readonly origin?: Origin;
  /** The id of the open Lab, if the experiment continues it. */
  readonly id?: number | undefined;
}

export function openExperiment(
  experiment: Experiment,
  { isTrusted, origin = {}, id = Math.random() }: Opening,
): void {
  labStore.setState({
    open: {
      id,
      experiment,
      ways: [wayOf(experiment)],
      wayIndex: 0,
      isTrusted,
      origin,
    },
  });
}

function update(change: (open: OpenLab) => Partial<OpenLab>): void {
  labStore.setState(({ open }) => ({ open: open && { ...open, ...change(open) } }));
}

export const dismissReport = (): void =>
  update(({ origin }) => ({ origin: { ...origin, report: undefined } }));

export const trustExperiment = (): void => update(() => ({ isTrusted: true }));

/** A new `schedule` overwrites the current way. {@link openWay} keeps it. */
export function changeExperiment(change: Partial<Experiment>): void {
  update(({ experiment, ways, wayIndex, origin }) => ({
    origin: { ...origin, report: undefined },
    experiment: { ...experiment, ...change },
    ways: ways.with(wayIndex, wayOf({ ...experiment, ...change })),
  }));
}

export function changeView(change: Experiment['view']): void {
  // Compare opens at its first difference again, because another mode may change the schedule.
  const reset = change.mode === undefined ? {} : { comparedStep: undefined };
  update(({ experiment }) => ({
    experiment: { ...experiment, view: { ...experiment.view, ...reset, ...change } },
  }));
}

const startsWith = (lines: readonly string[], prefix: readonly string[]): boolean =>
  prefix.every((line, index) => lines[index] === line);

/**
 * Makes `lines` the current way, shown after its last line unless `view` says otherwise. A way that begins
 * with these lines is reused and one that they continue grows. Anything else is a new branch.
 *
 * @param start has the setup of the lines, if it is not that of the current way
 */
export function openWay(
  lines: readonly string[],
  view: Experiment['view'] = {},
  start?: Pick<Way, 'setup'>,
): void {
  update(({ experiment, ways, wayIndex: current }) => {
    const { setup } = start ?? experiment;
    const known = ways.map(({ schedule }) => scheduleLines(schedule));
    const fits = (index: number, way: readonly string[] = known[index] ?? []) =>
      way.length === 0 ||
      (canonicalJson([ways[index]?.setup]) === canonicalJson([setup]) &&
        (startsWith(way, lines) || startsWith(lines, way)));
    const wayIndex = [current, ...known.keys()].find((index) => fits(index)) ?? ways.length;
    const way = known[wayIndex] ?? [];
    const schedule = (way.length > lines.length ? way : lines).join('\n');
    return {
      wayIndex,
      ways: ways.toSpliced(wayIndex, 1, { schedule, setup }),
      experiment: {
        ...experiment,
        schedule,
        setup,
        view: { ...experiment.view, step: lines.length, ...view },
      },
    };
  });
}

/** Continues on a copy of the current way. */
export const copyWay = (): void =>
  update(({ experiment, ways }) => ({
    ways: [...ways, wayOf(experiment)],
    wayIndex: ways.length,
  }));

export function selectWay(wayIndex: number): void {
  update(({ experiment, ways }) => ({
    wayIndex,
    experiment: {
      ...experiment,
      ...wayOf(ways[wayIndex] ?? { schedule: '' }),
      view: { ...experiment.view, step: undefined },
    },
  }));
}
