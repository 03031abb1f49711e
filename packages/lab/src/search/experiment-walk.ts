/**
 * A session of the Lab's engine as a walk of a search, judged by the experiment's rule.
 */
import {
  type Experiment,
  formatMove,
  type Grain,
  type LabAccess,
  type LabChoice,
  type Observation,
  type Verdict,
} from '@stormglass/contract/lab';
import { type Key, must } from '@stormglass/core';
import type { Director } from '../play/director.ts';
import { FootprintRecorder } from '../play/footprint-recorder.ts';
import type { Footprint } from '../play/footprint.ts';
import { openDirector } from '../play/play-experiment.ts';
import { allChoices, enablingChoice } from '../play/search-choices.ts';
import { judge, type RuleCode, ruleOf } from '../rules/judge.ts';
import { PlayedInterleaving } from '../rules/played-interleaving.ts';
import type { TracedChoice, TracedWalk } from './reduced-search.ts';
import type { Walk } from './interleaving-search.ts';
import type { Choice } from './interleaving-tree.ts';

const INTERLEAVING_STEPS_MAX = 1_000;

export type GrainedExperiment = Experiment & { readonly grain: Grain };

export interface InterleavingOutcome {
  readonly verdict: Verdict;
  readonly brokenStep: number | undefined;
  readonly isRetried: boolean;
  readonly unfinishedReason: string | undefined;
}

/** An interleaving's evidence about the setups that matter. */
export interface Hints {
  readonly start: Observation;
  readonly accesses: readonly LabAccess[];
  readonly coldKeys: ReadonlySet<Key>;
  readonly hasUsedNotice: boolean;
}

const toChoice = ({ line, move }: LabChoice): Choice => ({
  line,
  actor: move.kind === 'node' ? `${move.run}.${move.node}` : move.kind === 'crash' ? 'crash' : line,
});

/** Among equally small interleavings, the one that begins with the outside write is the easiest to follow. */
const writesFirst = (a: LabChoice, b: LabChoice): number =>
  Number(b.move.kind === 'write') - Number(a.move.kind === 'write');

function crashChoices({ experiment, moves, end }: PlayedInterleaving): LabChoice[] {
  if (experiment.mayCrash !== true || moves.some(({ kind }) => kind === 'crash')) return [];
  const busy = end.runs.flatMap(({ status, placement }) =>
    status === 'running' ? Object.values(placement) : [],
  );
  return [...new Set(busy)].map((worker) => {
    const move = { kind: 'crash', worker } as const;
    return { line: formatMove(move), move };
  });
}

export class ExperimentWalk implements Walk<InterleavingOutcome> {
  readonly director: Director;
  readonly interleaving: PlayedInterleaving;
  readonly lines: string[] = [];
  readonly grain: Grain;
  readonly #rule: ReturnType<typeof ruleOf>;
  readonly #isPruned: boolean;

  /** @param isPruned leaves out the orders that docs/reference/lab-files.md#interleavings lists */
  static async open(experiment: GrainedExperiment, code: RuleCode, isPruned: boolean) {
    const rule = ruleOf(experiment, code);
    const director = await openDirector(experiment, code, false);
    return new ExperimentWalk(experiment, director, rule, isPruned);
  }

  private constructor(
    experiment: GrainedExperiment,
    director: Director,
    rule: ReturnType<typeof ruleOf>,
    isPruned: boolean,
  ) {
    this.director = director;
    this.interleaving = new PlayedInterleaving(experiment, director.observe());
    this.grain = experiment.grain;
    this.#rule = rule;
    this.#isPruned = isPruned;
  }

  get isOver(): boolean {
    return this.interleaving.end.isOver || this.lines.length >= INTERLEAVING_STEPS_MAX;
  }

  choices(): Choice[] {
    if (this.isOver) return [];
    const { director, grain } = this;
    const enabling = this.#isPruned ? undefined : enablingChoice(director.stage, grain);
    const choices = this.#isPruned
      ? director.choices(grain)
      : enabling === undefined
        ? allChoices(director.stage, grain)
        : [enabling];
    return [...choices.toSorted(writesFirst), ...crashChoices(this.interleaving)].map(toChoice);
  }

  async take(line: string): Promise<void> {
    this.lines.push(line);
    this.interleaving.add(await this.director.take(line), this.director.observe());
  }

  judge(): InterleavingOutcome {
    const { interleaving } = this;
    const verdict = judge(this.#rule, interleaving);
    return {
      verdict,
      brokenStep: verdict.status === 'broken' ? verdict.step : undefined,
      isRetried: interleaving.end.runs.some(
        ({ attempts, checkpoints = [] }) => Math.max(attempts, ...checkpoints) > 1,
      ),
      unfinishedReason: interleaving.unfinishedReason,
    };
  }

  close(): void {
    this.director.close();
  }
}

/** A walk whose steps have footprints. Each takes along the steps that it enables and that decide nothing. */
export class FootprintWalk implements TracedWalk {
  /** Whether two steps could come in either order, not counting the updates of a run that is alone. */
  isConcurrent = false;
  readonly #walk: ExperimentWalk;
  readonly #recorder: FootprintRecorder;
  /** By the number of a line, the index of the step that took it; -1 before the first. */
  readonly #stepOfLine = [-1];
  /** By `run.node`, the index of its last step. */
  readonly #lastSteps = new Map<string, number>();
  /** By actor, the index of the step after which its next one was first offered. */
  readonly #enablingSteps = new Map<string, number>();
  #steps = -1;
  #choices = new Map<string, TracedChoice & LabChoice>();

  static async over(walk: ExperimentWalk): Promise<FootprintWalk> {
    const traced = new FootprintWalk(walk);
    await traced.#endStep();
    return traced;
  }

  private constructor(walk: ExperimentWalk) {
    const { stage } = walk.director;
    this.#walk = walk;
    this.#recorder = new FootprintRecorder(stage);
    stage.watcher = this.#recorder;
  }

  choices(): TracedChoice[] {
    return [...this.#choices.values()];
  }

  isOver(): boolean {
    return this.#walk.isOver || this.#choices.size === 0;
  }

  async take(choice: TracedChoice): Promise<Footprint> {
    this.#lastSteps.set(choice.actor, this.#steps);
    await this.#play(must(this.#choices.get(choice.actor), 'an open choice'));
    return this.#endStep();
  }

  hints(): Hints {
    const { states, end } = this.#walk.interleaving;
    const { coldKeys, hasUsedNotice } = this.#recorder;
    return {
      start: states[0] ?? end,
      accesses: end.accesses,
      coldKeys,
      hasUsedNotice,
    };
  }

  async #play({ line, move }: LabChoice): Promise<void> {
    this.#recorder.onMove(move);
    this.#stepOfLine.push(this.#steps);
    await this.#walk.take(line);
  }

  async #endStep(): Promise<Footprint> {
    const { director, grain, interleaving } = this.#walk;
    while (!this.#walk.isOver) {
      const enabling = enablingChoice(director.stage, grain);
      if (enabling === undefined) break;
      await this.#play(enabling);
    }
    this.#steps += 1;
    const choices = [...allChoices(director.stage, grain), ...crashChoices(interleaving)];
    const traced = choices.map((choice) => ({ ...choice, ...this.#traced(choice) }));
    this.#choices = new Map(traced.map((choice) => [choice.actor, choice]));
    const isAlone =
      interleaving.experiment.runs.length + interleaving.experiment.writes.length === 0;
    const rivals = choices.filter(({ sentAtStep = 0 }) => !isAlone || sentAtStep === 0);
    this.isConcurrent ||= rivals.length > 1 && !this.#walk.isOver;
    return this.#recorder.take();
  }

  #traced(choice: LabChoice): TracedChoice {
    const { line, move, sentAtStep } = choice;
    const footprint = this.#recorder.ofDelivery(choice);
    if (move.kind === 'node') {
      const run = must(this.#walk.director.stage.run(move.run), 'the run of a call');
      const [actor, prefix] = [`${move.run}.${move.node}`, `${move.run}.`];
      const calls = run.nodeAndAncestors(move.node);
      const causes = [...this.#lastSteps].flatMap(([other, step]) =>
        other.startsWith(prefix) && calls.has(other.slice(prefix.length)) ? step : [],
      );
      // A nested call, and what a call does after one, follows the step that made it possible.
      const isOffered = this.#choices.has(actor) && this.#lastSteps.get(actor) !== this.#steps - 1;
      if (!isOffered) this.#enablingSteps.set(actor, this.#steps - 1);
      if (this.#walk.director.stage.program.hasFlows)
        causes.push(...[this.#enablingSteps.get(actor) ?? -1].filter((step) => step >= 0));
      return { line, actor, causes, footprint };
    }
    if (move.kind === 'resume') {
      // It follows the checkpoint after which it was first offered.
      if (!this.#choices.has(line)) this.#enablingSteps.set(line, this.#steps - 1);
      const causes = [this.#enablingSteps.get(line) ?? -1].filter((step) => step >= 0);
      return { line, actor: line, causes, footprint };
    }
    if (sentAtStep === undefined) return { line, actor: line, causes: [], footprint };
    const causes = [this.#stepOfLine[sentAtStep] ?? -1];
    return { line, actor: `${line} of step ${sentAtStep}`, causes, footprint };
  }
}
