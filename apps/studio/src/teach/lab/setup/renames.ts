/** Changes of runs and graphs, carried to the other fields of an experiment that name them. Pure. */
import {
  type Experiment,
  formatMove,
  handlerNameOf,
  type LabDag,
  type LabRun,
  MAIN_RUN,
  type Move,
  parseMove,
} from '@stormglass/contract/lab';

/** Old name → new name. */
type Names = ReadonlyMap<string, string>;

function requireDistinct(noun: string, names: readonly string[]): void {
  if (names.includes('')) throw new Error(`A ${noun} has no name.`);
  const twice = names.find((name, at) => names.indexOf(name) !== at);
  if (twice !== undefined) throw new Error(`Two ${noun}s are named ${twice}.`);
}

function withRunNames<One extends Move>(move: One, nameOf: (run: string) => string): One {
  if (move.kind === 'signal')
    return { ...move, from: move.from.replace(/^[^.]+/u, nameOf), run: nameOf(move.run) };
  if ('run' in move) return { ...move, run: nameOf(move.run) };
  if ('message' in move) return { ...move, message: withRunNames(move.message, nameOf) };
  if (move.kind !== 'mail') return move;
  const [from, to] = [move.from, move.to].map((node) => node.replace(/^[^.]+/u, nameOf));
  return { ...move, from, to };
}

/** The rule is code, and stays as it is. Throws an error if two runs would have one name. */
export function renameRuns(
  { runs, schedule, setup }: Pick<Experiment, 'runs' | 'schedule' | 'setup'>,
  names: Names,
): Pick<Experiment, 'runs' | 'schedule' | 'setup'> {
  const ofHandlers = new Map(
    [...names].map(([old, name]) => [handlerNameOf(old), handlerNameOf(name)]),
  );
  const nameOf = (run: string) => names.get(run) ?? ofHandlers.get(run) ?? run;
  requireDistinct('run', [MAIN_RUN, ...runs.map(({ name }) => nameOf(name))]);
  if (runs.every(({ name }) => nameOf(name) === name)) return { runs, schedule, setup };
  const lines = schedule.split('\n').map((line) => {
    const move = parseMove(line);
    return move === undefined ? line : formatMove(withRunNames(move, nameOf));
  });
  return {
    runs: runs.map((run) => ({
      ...run,
      name: nameOf(run.name),
      continues: run.continues && nameOf(run.continues),
    })),
    schedule: lines.join('\n'),
    setup: setup && {
      ...setup,
      placements: Object.fromEntries(
        Object.entries(setup.placements).map(([run, nodes]) => [nameOf(run), nodes]),
      ),
    },
  };
}

/**
 * Replaces the DAG of that name. Inputs and placements follow their nodes, and an input gives way to an edge.
 * @param names has every node that remains
 */
export function replaceDag(experiment: Experiment, dag: LabDag, names: Names): Experiment {
  requireDistinct(
    'node',
    dag.nodes.map(({ id }) => id),
  );
  const follow = <Value>(byNode: Readonly<Record<string, Value>>) =>
    Object.fromEntries(
      Object.entries(byNode).flatMap(([old, value]) => {
        const node = names.get(old);
        return node === undefined ? [] : [[node, value] as const];
      }),
    );
  const inputsOf = (inputs: LabRun['arguments']) =>
    Object.fromEntries(
      Object.entries(follow(inputs)).map(([node, values]) => [
        node,
        Object.fromEntries(
          Object.entries(values).filter(
            ([name]) => !dag.edges.some(({ to, parameter }) => to === node && parameter === name),
          ),
        ),
      ]),
    );
  const placed = { ...dag, layout: dag.layout && follow(dag.layout) };
  const runs = experiment.runs.map((run) =>
    run.dag === dag.name
      ? { ...run, arguments: inputsOf(run.arguments), placement: follow(run.placement ?? {}) }
      : run,
  );
  if (dag.name !== experiment.dag.name) {
    const dags = experiment.dags.map((other) => (other.name === dag.name ? placed : other));
    return { ...experiment, runs, dags };
  }
  return {
    ...experiment,
    runs,
    dag: placed,
    arguments: inputsOf(experiment.arguments),
    placement: follow(experiment.placement),
    retryPlacements: experiment.retryPlacements?.map(follow),
  };
}
