/** The calls of a play, each with its run's letter and with what it waits for. Pure. */
import type { OpenWait } from '@stormglass/contract';
import {
  dagOfRun,
  type Experiment,
  isKeptAttempt,
  type LabChoice,
  type LabDag,
  type LabRunState,
  type Move,
  playedRuns,
  type PlayResult,
} from '@stormglass/contract/lab';
import { valueText } from '@stormglass/contract/text/short-value';
import { PAUSE } from '@stormglass/core';
import { isRead } from './cells.ts';

/** The runs in the order of their letters. */
export interface Cast {
  readonly runs: readonly { readonly name: string }[];
}

const LETTERS = 'ABCDEFGHIJKLMNOPQRSTUVWXYZ';

export const indexOfRun = ({ runs }: Cast, run: string): number =>
  runs.findIndex(({ name }) => name === run);

export function letterOf(play: Cast, run: string): string {
  const index = indexOfRun(play, run);
  return `${LETTERS[index % LETTERS.length]}${index < LETTERS.length ? '' : Math.floor(index / LETTERS.length) + 1}`;
}

/** The move with its run's letter in place of the name, for its words. A lone run needs neither. */
export function withLetter(play: Cast, move: Move): Move {
  if ('message' in move) return { ...move, message: withLetterOf(play, move.message) };
  return withLetterOf(play, move);
}

const withLetterOf = <Made extends Move>(play: Cast, move: Made): Made =>
  'run' in move && play.runs.length > 1 && indexOfRun(play, move.run) !== -1
    ? { ...move, run: letterOf(play, move.run) }
    : move;

const dagOfPlayed = (experiment: Experiment, run: string): LabDag =>
  dagOfRun(
    experiment,
    playedRuns(experiment).find(({ name }) => name === run),
  );

/** A node of a run that has begun or can begin, or a wait. */
export interface Actor {
  readonly id: string;
  readonly run: LabRunState;
  readonly dag: LabDag;
  readonly node: string;
  readonly function: string | undefined;
  readonly worker: string | undefined;
  /** Its inputs: `amount 20`. */
  readonly inputs: string;
  /** The step with which it can continue. */
  readonly choice: LabChoice | undefined;
  readonly wait: OpenWait | undefined;
  /** It waits for a response, or for a result that the simulator cannot give. */
  readonly lacks: 'response' | 'answer' | undefined;
  /** The number of its last step; 0 before its first. */
  readonly lastStep: number;
}

function actorsOfRun(experiment: Experiment, play: PlayResult, run: LabRunState): Actor[] {
  const dag = dagOfPlayed(experiment, run.name);
  const given = playedRuns(experiment).find(({ name }) => name === run.name)?.arguments ?? {};
  const choices = play.choices.filter(
    ({ move }) => (move.kind === 'node' || move.kind === 'start') && move.run === run.name,
  );
  const starts = play.records
    .filter((record) => record.kind === 'function.started')
    .filter(
      (record) =>
        record.invocation === run.name && record.dag === undefined && isKeptAttempt(run, record),
    );
  const waits = run.waits ?? [];
  const begun = [
    ...starts.map(({ node }) => node ?? ''),
    ...choices.flatMap(({ move }) => (move.kind === 'node' ? move.node : [])),
    ...waits.map(({ node }) => node),
  ];
  const isShown = run.handles === undefined || choices.length > 0;
  const first = dag.nodes
    .filter(({ id }) => isShown && dag.edges.every(({ to }) => to !== id))
    .slice(0, 1);
  return [...new Set(begun.length > 0 ? begun : first.map(({ id }) => id))].map((node) => {
    const start = starts.findLast((candidate) => candidate.node === node);
    const choice = choices.find(({ move }) => move.kind !== 'node' || move.node === node);
    const isOpen =
      run.status === 'running' && choice === undefined && !Object.hasOwn(run.results, node);
    const isStuck = play.stuck.some((one) => one.run === run.name && one.node === node);
    const isAsking = isOpen && play.unanswered.some((one) => one.node === node);
    return {
      id: `${run.name}.${node}`,
      run,
      dag,
      node,
      function: start?.function ?? dag.nodes.find(({ id }) => id === node)?.function,
      worker: start?.worker ?? choice?.worker ?? run.placement[node],
      inputs: Object.entries(given[node] ?? {})
        .map(([name, value]) => `${name} ${valueText(value)}`)
        .join(', '),
      choice,
      wait: waits.find((wait) => wait.node === node),
      lacks: isStuck ? 'answer' : isAsking ? 'response' : undefined,
      lastStep:
        play.steps.findLastIndex(
          ({ move, status }) =>
            status !== 'skipped' &&
            move.kind === 'node' &&
            move.run === run.name &&
            move.node === node,
        ) + 1,
    };
  });
}

export const actorsOf = (experiment: Experiment, play: PlayResult): Actor[] =>
  play.runs.flatMap((run) => actorsOfRun(experiment, play, run));

export const isAsked = ({ wait }: Actor): boolean =>
  wait !== undefined && !wait.node.endsWith(PAUSE);
export const isWaiting = (actor: Actor): boolean =>
  (actor.choice ?? actor.lacks) !== undefined || isAsked(actor);

/** Those that show their code: the picked one, the one that has just acted, then waiting ones. */
export function unfoldedOf(
  actors: readonly Actor[],
  count: number,
  {
    picked,
    next,
    step,
  }: {
    readonly picked: string | undefined;
    readonly next: LabChoice | undefined;
    readonly step: number;
  },
): Actor[] {
  const rankOf = (actor: Actor): number =>
    [
      actor.id === picked,
      actor.lacks !== undefined || isAsked(actor),
      step > 0 && actor.lastStep === step,
      isWaiting(actor) && actor.lastStep > 0,
      next !== undefined && actor.choice === next,
      isWaiting(actor),
      true,
    ].indexOf(true);
  const kept = actors
    .toSorted((a, b) => rankOf(a) - rankOf(b) || b.lastStep - a.lastStep)
    .slice(0, count);
  return actors.filter((actor) => kept.includes(actor));
}

/** The choice that a line of an order takes. A line for a whole call begins with the call's next access. */
export function choiceOfStep(
  { choices, held }: PlayResult,
  step: Pick<LabChoice, 'line'> & Partial<Pick<LabChoice, 'move'>>,
): LabChoice | undefined {
  const { move } = step;
  return (
    [...choices, ...held].find(({ line }) => line === step.line) ??
    choices.find(
      (choice) =>
        choice.move.kind === 'node' &&
        move?.kind === 'node' &&
        choice.move.run === move.run &&
        choice.move.node === move.node,
    )
  );
}

const VERBS: Readonly<Record<string, string>> = { all: 'get', argument: 'get', sleep: 'wake' };

function verbOf(play: PlayResult, { run, dag, node, choice }: Actor): string {
  if (choice?.move.kind !== 'node') return 'start';
  const { operation } = choice.move;
  const isLast =
    dag.nodes.some(({ id }) => id === node) &&
    dag.nodes.every(({ id }) =>
      id === node ? dag.edges.every(({ from }) => from !== id) : Object.hasOwn(run.results, id),
    );
  const hasWrites = play.accesses.some(
    (access) =>
      access.run === run.name &&
      !isRead(access) &&
      isKeptAttempt(run, access) &&
      access.flushedStep === undefined,
  );
  return operation === 'return' && isLast && hasWrites ? 'commit' : (VERBS[operation] ?? operation);
}

/** `B`, `dan`, or `B’s dan`: as little as tells it from the others. */
export function nameOfCall(experiment: Experiment, play: Cast, run: string, node: string): string {
  const { nodes } = dagOfPlayed(experiment, run);
  const letter = letterOf(play, run);
  if (nodes.length === 1 && nodes[0]?.id === node) return letter;
  return play.runs.length === 1 ? node : `${letter}’s ${node}`;
}

/** `Let B put`. */
export function goLabel(experiment: Experiment, play: PlayResult, actor: Actor): string {
  const verb = verbOf(play, actor);
  const isOfRun = verb === 'start' || verb === 'commit';
  return `Let ${isOfRun ? letterOf(play, actor.run.name) : nameOfCall(experiment, play, actor.run.name, actor.node)} ${verb}`;
}
