/**
 * Finds the steps that lead from one cue of a recorded run to the next. A cue out of reach is passed over;
 * comparing the play with the recording is up to the caller.
 */
import { coversVersion, toVersionVector } from '@stormglass/contract';
import {
  type Cue,
  formatMove,
  isCallEvent,
  type LabStep,
  MAIN_RUN,
} from '@stormglass/contract/lab';
import { must, type NodeId, outerPathsOf, topNodeOf, versionOf } from '@stormglass/core';
import { updatesIn } from '@stormglass/simulator';
import { seededLine } from './choices.ts';
import type { Run } from './run.ts';
import type { Stage } from './stage.ts';

/** Ends the attempt to reach a cue, for example while a function polls for something that never comes. */
const STEPS_PER_CUE_MAX = 200;

function nextLineOf(stage: Stage, run: Run, node: NodeId): string | undefined {
  const call = stage.call(run, node);
  if (call?.move !== undefined) return formatMove(call.move);
  if (run.backingOff.has(node)) return 'wait';
  // `cloud.invoke` has no cue: a callee needs its caller's step, and a caller those of its callees.
  const related = stage
    .calls()
    .filter((other) => other.run === run)
    .find(
      (other) =>
        other.move !== undefined &&
        (call === undefined
          ? outerPathsOf(node).includes(other.node)
          : outerPathsOf(other.node).includes(node)),
    )?.move;
  if (related !== undefined) return formatMove(related);
  // A skipped node has no cue, so the triggers that lead through it are taken here.
  const awaited = run.nodeAndAncestors(topNodeOf(node));
  const name = `${run.name}.${node}`;
  const message = stage.gate
    .choices(false)
    .find(({ move }) =>
      move.kind === 'mail'
        ? move.to === name || move.from === name
        : move.kind === 'trigger' && awaited.has(move.to),
    );
  return message?.line ?? (call !== undefined && call.unanswered.size > 0 ? 'wait' : undefined);
}

const pushLine = ({ gate }: Stage, cue: Extract<Cue, { kind: 'push' }>): string | undefined =>
  gate.waiting
    .values()
    .find(
      ({ envelope: { toMachine: to, message } }) =>
        to === cue.worker &&
        updatesIn(message).some(
          ([key, capsule]) =>
            key === cue.key && coversVersion(cue.version, toVersionVector(versionOf(capsule))),
        ),
    )?.choice.line;

const restartLine = (stage: Stage, run: Run, nodes: readonly NodeId[]): string | undefined =>
  nodes.map((node) => nextLineOf(stage, run, node)).find((line) => line !== undefined) ??
  stage.gate.choices(false).find(({ move }) => move.kind === 'trigger')?.line ??
  seededLine(stage);

function createEventCounter({ recorder }: Stage): (attempt: number, node: NodeId) => number {
  const counts = new Map<string, number>();
  let counted = 0;
  return (attempt, node) => {
    for (const record of recorder.records.slice(counted).filter(isCallEvent)) {
      const call = `${record.attempt} ${record.node}`;
      counts.set(call, (counts.get(call) ?? 0) + 1);
    }
    counted = recorder.records.length;
    return counts.get(`${attempt} ${node}`) ?? 0;
  };
}

export async function followCues(
  stage: Stage,
  cues: readonly Cue[],
  take: (line: string) => Promise<LabStep>,
): Promise<void> {
  const run = must(stage.run(MAIN_RUN), 'the main run');
  const eventsOf = createEventCounter(stage);
  const lineTowards = (cue: Cue): string | undefined => {
    switch (cue.kind) {
      case 'call':
        return run.isRunning(cue.attempt) && eventsOf(cue.attempt, cue.node) < cue.events
          ? nextLineOf(stage, run, cue.node)
          : undefined;
      case 'attempt':
        return run.isRunning(cue.attempt - 1) ? restartLine(stage, run, cue.nodes) : undefined;
      case 'push':
        return pushLine(stage, cue);
      case 'line':
        return cue.line;
      case 'end':
        return run.hasEnded ? undefined : seededLine(stage);
    }
  };
  for (const cue of cues) {
    for (let left = cue.kind === 'line' ? 1 : STEPS_PER_CUE_MAX; left > 0; left -= 1) {
      const line = lineTowards(cue);
      if (line === undefined || (await take(line)).status === 'skipped') break;
    }
  }
}
