/**
 * The open experiment, with every interleaving that was played in it. `experiment.schedule` is the current
 * one, and `experiment.view.step` the number of its steps that the picture shows: all of them by default.
 */
import { type Experiment, scheduleLines } from '@stormglass/contract/lab';
import { canonicalJson, type ConsistencyLevel } from '@stormglass/core';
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
  /** The number of concurrent runs that the link asks for. */
  readonly many?: number | undefined;
}

/** A schedule means something only with the setup from which it starts. */
interface Interleaving extends Pick<Experiment, 'schedule' | 'setup'> {
  /** Only if a find has brought other runs or data than this interleaving's. */
  readonly program?: Program | undefined;
}

/** The code, the runs and the data of an experiment. */
type Program = Omit<Experiment, 'schedule' | 'setup' | 'view' | 'level' | 'rule'>;

const programOf = ({
  schedule: _schedule,
  setup: _setup,
  view: _view,
  level: _level,
  rule: _rule,
  ...program
}: Experiment): Program => program;

export function hasSameProgram(first: Experiment, second: Experiment): boolean {
  const [a, b] = [
    new Map(Object.entries(programOf(first))),
    new Map(Object.entries(programOf(second))),
  ];
  return [...a.keys(), ...b.keys()].every((field) => a.get(field) === b.get(field));
}

const interleavingOf = ({ schedule, setup }: Interleaving): Interleaving => ({ schedule, setup });

/** The browser's history stores this, so its fields cannot be renamed. */
export interface OpenLab {
  /** Differs for each opening, also of the same experiment. */
  readonly id: number;
  readonly experiment: Experiment;
  /** Oldest first. */
  readonly ways: readonly Interleaving[];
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
  given: Experiment,
  { isTrusted, origin = {}, id = Math.random() }: Opening,
): void {
  const { mode, comparedStep, step } = given.view;
  const isElsewhere = mode === 'compare' && comparedStep !== undefined && comparedStep !== step;
  const experiment = isElsewhere
    ? { ...given, view: { ...given.view, step: comparedStep } }
    : given;
  labStore.setState({
    open: { id, experiment, ways: [interleavingOf(experiment)], wayIndex: 0, isTrusted, origin },
  });
}

/** A link at two levels opens at its `comparedStep`, so that follows the shown step. */
function withComparedStep(open: OpenLab): OpenLab {
  const { experiment } = open;
  const { mode, comparedStep, step = scheduleLines(experiment.schedule).length } = experiment.view;
  if (mode !== 'compare' || comparedStep === undefined || comparedStep === step) return open;
  return {
    ...open,
    experiment: { ...experiment, view: { ...experiment.view, comparedStep: step } },
  };
}

function update(change: (open: OpenLab) => Partial<OpenLab>): void {
  labStore.setState(({ open }) => ({
    open: open && withComparedStep({ ...open, ...change(open) }),
  }));
}

export const dismissReport = (): void =>
  update(({ origin }) => ({ origin: { ...origin, report: undefined } }));

export const trustExperiment = (): void => update(() => ({ isTrusted: true }));

/** A new `schedule` overwrites the current interleaving. {@link openInterleaving} keeps it. */
export function changeExperiment(change: Partial<Experiment>): void {
  update(({ experiment: before, ways: interleavings, wayIndex: interleavingIndex, origin }) => {
    const experiment = { ...before, ...change };
    // An edit of the code or the data is meant for all interleavings.
    const kept = hasSameProgram(before, experiment)
      ? interleavings
      : interleavings.map(interleavingOf);
    return {
      origin: { ...origin, report: undefined },
      experiment,
      ways: kept.with(interleavingIndex, interleavingOf(experiment)),
    };
  });
}

/** Sets both sides of *Two levels*, which then opens at their difference again. */
export function changeLevels([otherLevel, level]: readonly [
  ConsistencyLevel,
  ConsistencyLevel,
]): void {
  update(({ experiment }) => ({
    experiment: {
      ...experiment,
      level,
      view: { ...experiment.view, otherLevel, comparedStep: undefined },
    },
  }));
}

/** Takes over the runs, the data and the level of a find. The interleavings so far keep their own. */
export function recast(found: Experiment): void {
  update(({ experiment, ways: interleavings }) => {
    const { level } = found;
    if (hasSameProgram(experiment, found)) return { experiment: { ...experiment, level } };
    const program = programOf(experiment);
    const kept = interleavings
      .filter(({ schedule }) => schedule !== '')
      .map((interleaving) => ({ program, ...interleaving }));
    const start = { schedule: '', setup: undefined };
    return {
      experiment: {
        ...programOf(found),
        ...start,
        level,
        rule: experiment.rule,
        view: experiment.view,
      },
      ways: [...kept, start],
      wayIndex: kept.length,
    };
  });
}

export function changeView(change: Experiment['view']): void {
  // Two levels open at their main difference again, because the schedule may have changed meanwhile.
  const reset = change.mode === undefined ? {} : { comparedStep: undefined };
  update(({ experiment }) => ({
    experiment: { ...experiment, view: { ...experiment.view, ...reset, ...change } },
  }));
}

const startsWith = (lines: readonly string[], prefix: readonly string[]): boolean =>
  prefix.every((line, index) => lines[index] === line);

/**
 * Makes `lines` the current interleaving, shown after its last line unless `view` says otherwise. An
 * interleaving that begins with these lines is reused and one that they continue grows. Anything else is a
 * new branch.
 *
 * @param start has the setup of the lines, if it is not that of the current interleaving
 */
export function openInterleaving(
  lines: readonly string[],
  view: Experiment['view'] = {},
  start?: Pick<Interleaving, 'setup'>,
): void {
  update(({ experiment, ways: interleavings, wayIndex: current }) => {
    const { setup } = start ?? experiment;
    const known = interleavings.map(({ schedule }) => scheduleLines(schedule));
    const fits = (index: number, interleaving: readonly string[] = known[index] ?? []) =>
      interleaving.length === 0 ||
      (interleavings[index]?.program === undefined &&
        canonicalJson([interleavings[index]?.setup]) === canonicalJson([setup]) &&
        (startsWith(interleaving, lines) || startsWith(lines, interleaving)));
    const interleavingIndex =
      [current, ...known.keys()].find((index) => fits(index)) ?? interleavings.length;
    const interleaving = known[interleavingIndex] ?? [];
    const schedule = (interleaving.length > lines.length ? interleaving : lines).join('\n');
    return {
      wayIndex: interleavingIndex,
      ways: interleavings.toSpliced(interleavingIndex, 1, { schedule, setup }),
      experiment: {
        ...experiment,
        schedule,
        setup,
        view: { ...experiment.view, step: lines.length, ...view },
      },
    };
  });
}

export function selectInterleaving(interleavingIndex: number): void {
  update(({ experiment, ways: interleavings }) => {
    const { program, ...interleaving } = interleavings[interleavingIndex] ?? { schedule: '' };
    const { level, rule, view } = experiment;
    const own = programOf(experiment);
    return {
      wayIndex: interleavingIndex,
      ways:
        program === undefined
          ? interleavings
          : interleavings.map((other) =>
              other.program === program ? interleavingOf(other) : { program: own, ...other },
            ),
      experiment: {
        ...(program ?? own),
        ...interleavingOf(interleaving),
        level,
        rule,
        view: { ...view, step: undefined },
      },
    };
  });
}
