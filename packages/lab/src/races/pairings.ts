/** The experiments of a search for races: a DAG against one rival each. Pure. */
import { type Experiment, secondRun, targetName } from '@stormglass/contract/lab';
import { namesText } from '@stormglass/contract/text/phrases';

export const ITSELF = 'a second run of itself';
export const OTHER_INPUTS = 'itself with other inputs';

export interface Pairing {
  /** Follows "against". Pairings of one rival differ in their inputs or data. */
  readonly rival: string;
  /** How its inputs, data or level differs from what a reader would assume. */
  readonly remark?: string | undefined;
  readonly experiment: Experiment;
  /** Its runs have different levels, and the question which level prevents a race is about all of them. */
  readonly changesAllLevels?: boolean;
}

export interface Rivals {
  readonly pairings: readonly Pairing[];
  /** Sentences about the rivals that were left out. */
  readonly omissions: readonly string[];
}

const isOfOwnDag = ({ dag }: Experiment, run: Experiment['runs'][number]) => run.dag === dag.name;

/** The experiment as it is, named by its other runs and its writes. */
export function pairingOf(experiment: Experiment): Pairing {
  const names = experiment.runs.map((run) =>
    isOfOwnDag(experiment, run) ? ITSELF : targetName(run),
  );
  const writes = experiment.writes.length > 0 ? ['writes from outside'] : [];
  return { rival: namesText([...new Set(names), ...writes]), experiment };
}

export const alone = (experiment: Experiment): Experiment => ({
  ...experiment,
  runs: [],
  writes: [],
});

/** The experiment's own runs and writes, and a second run of its DAG unless that is among them. */
export function ownPairings(experiment: Experiment): Pairing[] {
  const { runs, writes } = experiment;
  const doubled = { ...alone(experiment), runs: [secondRun(experiment)] };
  return [
    ...(runs.length + writes.length > 0 ? [experiment] : []),
    ...(runs.some((run) => isOfOwnDag(experiment, run)) ? [] : [doubled]),
  ].map((one) => pairingOf(one));
}

export function atLevel(
  { experiment, changesAllLevels = false }: Pairing,
  level: Experiment['level'],
): Experiment {
  const runs = experiment.runs.map((run) => (changesAllLevels ? { ...run, level } : run));
  return { ...experiment, runs, level };
}
