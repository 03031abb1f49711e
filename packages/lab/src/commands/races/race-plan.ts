/**
 * Turns a question of `stormglass races` into experiments with the folder's code of today.
 */
import type { DagBody } from '@stormglass/contract';
import {
  experiment as experimentSchema,
  type Experiment,
  type ExperimentInput,
  type LabRun,
  type RunTarget,
  targetName,
} from '@stormglass/contract/lab';
import { namesText } from '@stormglass/contract/text/phrases';
import { type ConsistencyLevel, DEFAULT_LEVEL, must, ownMemberOf } from '@stormglass/core';
import { migrateExperiment } from '@stormglass/migrations';
import { programOf } from '../../races/experiment-program.ts';
import { alone, ownPairings, type Pairing, pairingOf } from '../../races/pairings.ts';
import { NO_ANOMALY } from '../../races/race-finder.ts';
import { inputsText } from '../../races/race-story.ts';
import { type Folder, FolderProgram } from './folder-program.ts';
import { type NamedCall, type Question, unreadable, wrongUsage } from './race-request.ts';
import {
  atEachLevel,
  type LevelOrigin,
  statedLevelOf,
  targetPath,
  triggerLevels,
} from './run-levels.ts';

/** The checked options of the command. */
export type Overrides = Pick<Experiment, 'data' | 'rule' | 'responses'> & {
  readonly level: ConsistencyLevel | undefined;
  /** The present time, at which a new search starts. A saved test keeps its own. */
  readonly nowMs: number;
};

/** A run before it is known what its DAG is called in the experiment. */
type PlannedRun = Omit<LabRun, 'dag' | 'function' | 'level'> & {
  readonly target: RunTarget;
  /** Counts only if the target has no trigger, or if it is that of `--level`. */
  readonly level: ConsistencyLevel;
};

export interface RacePlan {
  readonly program: FolderProgram;
  readonly main: PlannedRun;
  readonly others: readonly PlannedRun[];
  /** The fields that do not come from the folder. */
  readonly rest: Partial<Experiment>;
  readonly pairingsOf: (experiment: Experiment) => Pairing[];
  /** Absent if every anomaly is a race. */
  readonly rule: Experiment['rule'];
  /** The levels of each target, beginning with the main run's. */
  readonly levels: readonly LevelOrigin[];
  readonly remarks: readonly string[];
}

type PlanWithoutLevels = Omit<RacePlan, 'levels'>;

/** @param subject begins the message */
export function checkedExperiment(input: unknown, subject: string): Experiment {
  const parsed = experimentSchema.safeParse(input);
  if (parsed.success) return parsed.data;
  const [issue] = parsed.error.issues;
  throw unreadable(`${subject} has an error in ${issue?.path.join('.')}: ${issue?.message}.`);
}

const isRecord = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

function targetOf({ functions, dags }: Folder, { kinds, name }: NamedCall): RunTarget {
  if (kinds.includes('function') && functions.has(name)) return { function: name };
  if (kinds.includes('dag') && dags.has(name)) return { dag: name };
  const known = [...functions.keys(), ...Array.from(dags.keys(), (one) => `dags/${one}`)];
  throw unreadable(
    `The folder has no ${kinds.join(' or ').replace('dag', 'DAG')} ${name}. It has ${known.length > 12 ? namesText(known) : known.join(', ') || 'none'}.`,
  );
}

function argumentsOf(folder: Folder, target: RunTarget, call: NamedCall): LabRun['arguments'] {
  if (target.dag === undefined) return { [call.name]: call.arguments };
  const nodes = must(folder.dags.get(target.dag), 'the DAG of a target').nodes.map(({ id }) => id);
  return Object.fromEntries(
    Object.entries(call.arguments).map(([node, values]) => {
      if (nodes.includes(node) && isRecord(values)) return [node, values];
      throw wrongUsage(
        `A DAG takes its arguments by node: {"NODE": {"PARAMETER": value}}. The nodes of ${call.name} are ${nodes.join(', ')}.`,
      );
    }),
  );
}

/** One for each other run, or else one with a second run of the first. */
function oneRivalEach(experiment: Experiment): Pairing[] {
  if (experiment.runs.length === 0) return ownPairings(experiment);
  return experiment.runs.map((run) => {
    const pairing = pairingOf({ ...alone(experiment), runs: [run] });
    const inputs = inputsText(run.arguments);
    const name = run.dag === experiment.dag.name ? 'itself' : targetName(run);
    return { ...pairing, rival: inputs === '' ? name : `${name} with ${inputs}` };
  });
}

function planOfCalls(
  folder: Folder,
  calls: Extract<Question, { kind: 'call' }>,
  { data, level, rule, responses, nowMs }: Overrides,
): PlanWithoutLevels {
  const runOf = (call: NamedCall): PlannedRun => {
    const target = targetOf(folder, call);
    return {
      // Rivals play one at a time, so a rule knows each by this name.
      name: 'run2',
      target,
      arguments: argumentsOf(folder, target, call),
      level: level ?? statedLevelOf(folder, target) ?? DEFAULT_LEVEL,
    };
  };
  const main = runOf(calls.main);
  return {
    program: new FolderProgram(folder),
    main,
    others: calls.rivals.map(runOf),
    rest: { data, responses, startMs: nowMs },
    pairingsOf: oneRivalEach,
    rule,
    remarks: [],
  };
}

/** A function alone is saved as a DAG of one node. The title of a saved test tells it from a DAG. */
export function mainTargetOf(folder: Folder, { dag, title }: Experiment): RunTarget {
  const [node, ...others] = dag.nodes;
  const name = others.length === 0 && node?.id === node?.function ? node?.id : undefined;
  if (name === undefined) return { dag: dag.name };
  const isUnknown = name === dag.name && title !== `dags/${name}` && !folder.dags.has(name);
  return isUnknown || title === `functions/${name}` ? { function: name } : { dag: dag.name };
}

function planOfFile(
  folder: Folder,
  { file, experiment: input }: Extract<Question, { kind: 'file' }>,
  overrides: Overrides,
): PlanWithoutLevels {
  const saved = checkedExperiment(migrateExperiment(input), file);
  const mainTarget = mainTargetOf(folder, saved);
  const savedDags = new Map(
    [...saved.dags, ...(mainTarget.dag === undefined ? [] : [saved.dag])].map((dag) => [
      dag.name,
      dag,
    ]),
  );
  /** The level of the saved test counts only if its author has chosen it, and the folder states none. */
  const levelOf = (target: RunTarget, level = saved.level): ConsistencyLevel => {
    const dag = target.dag ?? '';
    const wasOfFolder =
      ownMemberOf(input, 'followsFolder') === true ||
      (folder.dags.has(dag) && savedDags.get(dag)?.consistency !== undefined);
    return (
      overrides.level ?? statedLevelOf(folder, target) ?? (wasOfFolder ? DEFAULT_LEVEL : level)
    );
  };
  const others = saved.runs.map(({ dag, function: name, level, ...run }) => {
    const target = dag === saved.dag.name ? mainTarget : { dag, function: name };
    return { ...run, target, level: levelOf(target, level) };
  });
  const drawn = [...savedDags.keys()].filter((name) => !folder.dags.has(name));
  const rule = overrides.rule ?? saved.rule;
  const given = new Set(overrides.data.map(({ key }) => key));
  return {
    program: new FolderProgram(folder, savedDags),
    main: { ...saved, name: '', target: mainTarget, level: levelOf(mainTarget) },
    others,
    rest: {
      ...saved,
      data: [...saved.data.filter(({ key }) => !given.has(key)), ...overrides.data],
      responses: overrides.responses ?? saved.responses,
      // Whole calls as steps would hide a race inside a call.
      grain: saved.grain === 'call' ? undefined : saved.grain,
      schedule: '',
      setup: undefined,
      random: undefined,
      view: {},
    },
    pairingsOf: (experiment) => (rule ? [pairingOf(experiment)] : ownPairings(experiment)),
    rule: rule?.source === NO_ANOMALY.source ? undefined : rule,
    remarks: drawn.map((name) => `The folder has no DAG ${name}, so the file’s DAG is played.`),
  };
}

export function planOf(folder: Folder, question: Question, overrides: Overrides): RacePlan {
  const plan =
    question.kind === 'call'
      ? planOfCalls(folder, question, overrides)
      : planOfFile(folder, question, overrides);
  const runs = [plan.main, ...plan.others];
  for (const { target } of runs) plan.program.add(target);
  const origins = runs.flatMap(({ target, level }): LevelOrigin[] => {
    const named = { target: targetPath(target), level };
    if (overrides.level !== undefined) return [{ ...named, from: 'option' }];
    const ofTriggers = triggerLevels(folder, target);
    if (ofTriggers.length > 0) return ofTriggers;
    if (statedLevelOf(folder, target) === level)
      return [{ ...named, from: target.dag === undefined ? 'function' : 'dag' }];
    return [{ ...named, from: level === DEFAULT_LEVEL ? 'default' : 'file' }];
  });
  const levels = new Map(origins.map((origin) => [JSON.stringify(origin), origin]));
  return { ...plan, levels: [...levels.values()] };
}

/** The main run's DAG, with its name in the experiment. */
function mainDagOf({ program, main: { target } }: RacePlan): readonly [string, DagBody] {
  const name = targetName(target);
  if (target.dag !== undefined) return [name, must(program.dags.get(name), 'the main DAG')];
  const { onFailure } = must(program.functions.get(name), 'the main function');
  const nodes = [{ id: name, function: name }];
  return [program.dags.has(name) ? `${name}-function` : name, { nodes, onFailure }];
}

/** Builds the functions that the plan's program has by now. */
export async function buildPairings(folder: Folder, plan: RacePlan): Promise<Pairing[]> {
  const { program, main, others, rest } = plan;
  const functions = await program.build();
  const [name, graph] = mainDagOf(plan);
  const isMain = (target: RunTarget): boolean =>
    target.dag === main.target.dag && target.function === main.target.function;
  const input: ExperimentInput = {
    ...rest,
    ...programOf(name, graph, { functions, subDags: program.dags }),
    title: targetPath(main.target),
    arguments: main.arguments,
    level: main.level,
    indexes: folder.indexes.length === 0 ? undefined : folder.indexes,
    runs: others.map(({ target, level, ...run }) => ({
      ...run,
      ...(isMain(target) ? { dag: name } : target),
      ...(level !== main.level && { level }),
    })),
    rule: undefined,
  };
  const levelsOfTriggers = (run: RunTarget): ConsistencyLevel[] => {
    const path = targetPath(run.dag === name ? main.target : run);
    return plan.levels.flatMap(({ target, from, level }) =>
      target === path && from === 'trigger' ? level : [],
    );
  };
  return plan.pairingsOf(checkedExperiment(input, 'The experiment')).flatMap((pairing) =>
    atEachLevel(pairing.experiment, levelsOfTriggers).map((experiment) => ({
      ...pairing,
      experiment,
      changesAllLevels: experiment.runs.some(({ level }) => level !== undefined),
    })),
  );
}
