/**
 * The steps that can come next on a stage, and the one that the seed picks.
 */
import { formatMove, type LabChoice, type Move, waitNameOf } from '@stormglass/contract/lab';
import {
  answerFieldOf,
  answerValuesOf,
  isTimeoutEdge,
  type Key,
  nodeAtPath,
  PAUSE,
  checkDeclaredAnswer,
  isQuestion,
} from '@stormglass/core';
import { seededRandom } from '@stormglass/simulator';
import type { Calls } from './ancestors.ts';
import { type GatedCall, isRead } from './gated-call.ts';
import type { Run } from './run.ts';
import type { Stage } from './stage.ts';

export const choiceOf = (move: Move): LabChoice => ({
  line: formatMove(move),
  move,
  worker: 'worker' in move ? move.worker : undefined,
});

/** The keys that a run has written in its current attempt, optionally only through some nodes. */
export function keysWritten({ recorder }: Stage, run: Run, nodes?: Calls): Key[] {
  return recorder.accesses
    .filter(
      (access) =>
        run.hasInAttempt(access) &&
        !isRead(access.operation) &&
        access.isDropped !== true &&
        (nodes?.has(access.node) ?? true),
    )
    .map(({ key }) => key);
}

function sourceOf(
  stage: Stage,
  { run, node, worker }: GatedCall,
  keys: readonly Key[],
): LabChoice['source'] {
  const written = new Set(keysWritten(stage, run, run.nodeAndAncestors(node)));
  const others = keys.filter((key) => !written.has(key));
  if (others.length === 0) return 'own-writes';
  return others.every((key) => stage.cluster.cached(worker, key) !== undefined) ? 'cache' : 'store';
}

export const startChoices = (stage: Stage): LabChoice[] =>
  stage.runs
    .filter((run) => stage.canStart(run))
    .map(({ name }) => choiceOf({ kind: 'start', run: name }));

export const writeChoices = ({ writes }: Stage): LabChoice[] =>
  [...new Set(writes.values().map(({ key }) => key))].map((key) =>
    choiceOf({ kind: 'write', key }),
  );

export const isPause = (path: string): boolean => path.endsWith(PAUSE);

/**
 * A wait's `answer`, and whether a timeout is more to it than the value `null`. A step's `null` then times
 * it out.
 */
export function waitOf({ program }: Pick<Stage, 'program'>, { plan }: Run, path: string) {
  const dagOf = (name: string) => program.dags.get(name);
  const { id, wait } = nodeAtPath(plan.dag, path, dagOf)?.node ?? {};
  const outer =
    path.includes('/') && nodeAtPath(plan.dag, path.slice(0, path.lastIndexOf('/')), dagOf);
  const { edges = [] } = (outer ? dagOf(outer.node.dag ?? '') : plan.dag) ?? {};
  const hasEdge = edges.some((edge) => edge.from === id && isTimeoutEdge(edge));
  const outgoing = edges.filter(({ from }) => from === id);
  // The result of a sub-DAG's last node is that of the sub-DAG.
  const isValueUsed =
    outgoing.length === 0
      ? path.includes('/')
      : outgoing.some(({ parameter, when }) => (parameter ?? when) !== undefined);
  return {
    answer: wait?.answer,
    tellsTimeout: hasEdge || isQuestion(plan.dag, path, dagOf),
    /** Whether the rest of the run depends on a value that nobody has named. */
    lacksValue:
      wait !== undefined &&
      wait.answer === undefined &&
      isValueUsed &&
      !program.resumes.has(waitNameOf(path)),
  };
}

/** The experiment's value, or else each declared answer and a timeout's `null`. */
function resumeValuesOf(stage: Stage, run: Run, path: string): readonly unknown[] {
  const { answer } = waitOf(stage, run, path);
  const chosen = stage.program.resumes.get(waitNameOf(path));
  const fits =
    chosen === null ||
    (chosen !== undefined && !checkDeclaredAnswer(answer, JSON.stringify(chosen)));
  if (fits || answer === undefined) return [chosen ?? null];
  return [...answerValuesOf(answer).map((value) => ({ [answerFieldOf(answer)]: value })), null];
}

export const resumeChoices = (
  stage: Stage,
  isChosen: (path: string, run: Run) => boolean,
): LabChoice[] =>
  stage.runs.flatMap((run) =>
    run.segments.waits
      .filter(({ node }) => isChosen(node, run))
      .flatMap(({ node }) =>
        resumeValuesOf(stage, run, node).map((value) =>
          choiceOf({ kind: 'resume', run: run.name, node, value }),
        ),
      ),
  );

export const waitChoices = (stage: Stage): LabChoice[] =>
  awaitsTimer(stage) || stage.runs.some(({ segments }) => segments.isSuspended)
    ? [choiceOf({ kind: 'wait' })]
    : [];

/** Whether a call waits for a reply or a retry, gossip is lost, or a run is stuck. */
export function awaitsTimer(stage: Stage): boolean {
  const calls = stage.calls();
  const messages = stage.gate.choices(false).map(({ move }) => move);
  const isStalled = (run: Run): boolean =>
    run.status === 'running' &&
    !run.segments.isSuspended &&
    !calls.some((call) => call.run === run && call.next !== undefined) &&
    !messages.some((move) => move.kind === 'trigger' && move.run === run.name);
  return (
    stage.hasLostGossip ||
    // A callee takes steps of its own.
    calls.some(({ unanswered }) => unanswered.values().some(({ type }) => type !== 'invoke')) ||
    stage.runs.some((run) => isStalled(run) || (!run.hasEnded && run.backingOff.size > 0))
  );
}

export function openChoices(stage: Stage): LabChoice[] {
  const accesses = stage.calls().flatMap((call) => {
    const { move } = call;
    if (move === undefined) return [];
    return {
      ...choiceOf(move),
      sourceLine: call.next?.sourceLine,
      source: isRead(move.operation) ? sourceOf(stage, call, move.keys) : undefined,
    };
  });
  return [
    ...accesses,
    ...stage.gate.choices(false),
    ...startChoices(stage),
    ...writeChoices(stage),
    ...stage.signals.choices(),
    ...resumeChoices(stage, (path) => !isPause(path)),
    ...waitChoices(stage),
  ];
}

export const firstToWake = (stage: Stage): GatedCall | undefined =>
  stage
    .calls()
    .filter(({ next }) => next?.operation === 'sleep')
    .toSorted((a, b) => (a.next?.dueUs ?? 0) - (b.next?.dueUs ?? 0))[0];

/** Lower ranks go first. Nodes of one run rank close together; starts and triggers only enable them. */
function rankOf({ program }: Stage, { move, line }: LabChoice): number {
  const draw = (name: string) => seededRandom(`${program.seed}/rank ${name}`).next();
  if (move.kind === 'start' || move.kind === 'trigger') return 0;
  return move.kind === 'node'
    ? (draw(move.run) + draw(`${move.run}.${move.node}`)) / 2
    : draw(line);
}

/** Draws by seed and step number alone. Time passes only when nothing else can happen. */
export function seededLine(stage: Stage, isRanked = false): string | undefined {
  const moves = stage
    .calls()
    .flatMap(({ move }) => (move === undefined || move.operation === 'sleep' ? [] : [move]));
  const ready = [
    ...moves.map(choiceOf),
    ...stage.gate.choices(false),
    ...startChoices(stage),
    ...writeChoices(stage),
    ...stage.signals.choices(),
    ...resumeChoices(stage, (path) => stage.program.resumes.has(waitNameOf(path))),
  ];
  if (isRanked && ready.length > 0)
    return ready.toSorted((a, b) => rankOf(stage, a) - rankOf(stage, b))[0]?.line;
  const draw = seededRandom(`${stage.program.seed}/step ${stage.recorder.step}`).next();
  if (ready.length > 0) return ready[Math.floor(draw * ready.length)]?.line;
  const waking = firstToWake(stage)?.move;
  return waking === undefined ? waitChoices(stage)[0]?.line : formatMove(waking);
}
