/**
 * Plays lines on a stage, one step each, and reports the play as plain data.
 */
import { toVersionVector, valuePreviewOf } from '@stormglass/contract';
import {
  type Cue,
  type Grain,
  LAB_STEPS_MAX,
  type LabChoice,
  type LabStep,
  type Move,
  type Observation,
  parseMove,
  type PlayResult,
} from '@stormglass/contract/lab';
import { type Capsule, type Key, versionOf } from '@stormglass/core';
import { choiceOf, openChoices, seededLine } from './choices.ts';
import { copiesOf, withCargo } from './copies.ts';
import { followCues } from './follow-cues.ts';
import type { LabSession } from './lab-session.ts';
import { playMove } from './play-move.ts';
import type { Program } from './program.ts';
import { searchChoices } from './search-choices.ts';
import type { Stage } from './stage.ts';

/** One tick of the wall clock, so that a later step's write is the later one under last writer wins. */
const STEP_US = 1_000;
const QUOTED_LENGTH_MAX = 80;

/** Throws if the line is not in the notation, or is one too many. */
export function parseStep(line: string, index: number): Move {
  if (index >= LAB_STEPS_MAX) throw new Error(`The Lab plays at most ${LAB_STEPS_MAX} steps.`);
  const move = parseMove(line);
  if (move !== undefined) return move;
  throw new Error(
    `Step ${index + 1} of the schedule cannot be read: ${line.slice(0, QUOTED_LENGTH_MAX)}`,
  );
}

export class Director implements LabSession {
  readonly stage: Stage;
  readonly #steps: LabStep[] = [];

  constructor(stage: Stage) {
    this.stage = stage;
  }

  choices(grain: Grain): readonly LabChoice[] {
    return searchChoices(this.stage, grain);
  }

  nextLine(isRanked = false): string | undefined {
    return this.#steps.length < LAB_STEPS_MAX ? seededLine(this.stage, isRanked) : undefined;
  }

  /** @param later the rest of the schedule, if it is known */
  async take(line: string, later: readonly Move[] = []): Promise<LabStep> {
    const { recorder, time } = this.stage;
    const move = parseStep(line, this.#steps.length);
    const recordsFrom = recorder.records.length;
    recorder.step += 1;
    await time.run(STEP_US, () => undefined);
    const outcome = await playMove(this.stage, move, later);
    await this.stage.rest();
    const step = {
      ...choiceOf(move),
      ...outcome,
      line,
      recordsFrom,
      recordsTo: recorder.records.length,
    };
    this.#steps.push(step);
    return step;
  }

  follow(cues: readonly Cue[]): Promise<void> {
    return followCues(this.stage, cues, (line) => this.take(line));
  }

  observe(): Observation {
    const { runs, recorder, cluster, writes, signals } = this.stage;
    return {
      runs: runs.map((run) => run.state()),
      accesses: [...recorder.accesses],
      ...recorder.besidesAccesses,
      keys: recorder.keysOf(cluster.stored()),
      isOver:
        writes.size === 0 && signals.isEmpty && runs.every((run) => run.hasEnded || run.isUncalled),
    };
  }

  result(): PlayResult {
    const { stage } = this;
    return {
      ...this.observe(),
      steps: [...this.#steps],
      records: [...stage.recorder.records],
      choices: openChoices(stage).map((choice) => withCargo(stage, choice, false)),
      held: stage.gate.choices(true).map((choice) => withCargo(stage, choice, true)),
      copies: copiesOf(stage),
      nextLine: this.nextLine(),
      initial: initialVersions(stage.program),
      signatures: signaturesOf(stage.program),
      stuck: stage
        .calls()
        .flatMap(({ run, node, stuckFunction: name }) =>
          name === undefined ? [] : { run: run.name, node, function: name },
        ),
      unanswered: stage.responses.unanswered((run) => stage.run(run)?.status === 'running'),
      costs: { ...stage.recorder.costs },
    };
  }

  close(): void {
    this.stage.close();
  }
}

const signaturesOf = ({ functions }: Program): PlayResult['signatures'] =>
  [...functions].map(([functionName, { parameters }]) => ({
    name: functionName,
    parameters: parameters.map(({ name }) => name),
    optional: parameters.filter(({ required }) => !required).map(({ name }) => name),
  }));

const copyAt = (place: string, key: Key, capsule: Capsule) => ({
  place,
  key,
  version: toVersionVector(versionOf(capsule)),
});

const initialVersions = ({ data, ring, replicas }: Program): PlayResult['initial'] => [
  ...[...data.stored].map(([key, capsule]) => ({
    ...copyAt(ring.ownerOf('user', key), key, capsule),
    ...(replicas.has(key) && { preview: valuePreviewOf(capsule) }),
  })),
  ...[...data.cached].flatMap(([worker, copies]) =>
    [...copies].flatMap(([key, copy]) => (copy === 'absent' ? [] : copyAt(worker, key, copy))),
  ),
];
