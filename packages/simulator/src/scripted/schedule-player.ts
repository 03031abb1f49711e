/**
 * Plays the runs of a scripted schedule on a simulated cluster: one step at a time, or unsteered.
 */
import type { RunName } from '@stormglass/contract/notation';
import { type ConsistencyLevel, must, type NodeId, type WorkerId } from '@stormglass/core';
import type {
  InvocationAnswer,
  InvocationRequest,
  PlaceAttempt,
  Random,
} from '@stormglass/runtime';
import { placeAsPlanned } from '../cluster/planned-placement.ts';
import type { SimCluster } from '../cluster/sim-cluster.ts';
import { drawChance, drawInteger } from '../world/draws.ts';
import type { EventQueue } from '../world/event-queue.ts';
import type { Envelope } from '../world/sim-network.ts';
import {
  argumentsOf,
  dagNameOf,
  type StepGate,
  type StepResult,
  WARM_DAG,
} from './scripted-scenario.ts';
import {
  type RunLine,
  ScheduleError,
  type ScriptedRun,
  type ScriptedSchedule,
  type StageLine,
} from './scripted-schedule.ts';
import { StageSteps } from './stage-steps.ts';

export interface PlayerOptions {
  readonly levelOf: (run: RunName) => ConsistencyLevel;
  readonly isTraced: boolean;
  /** Called for each step of each attempt. */
  readonly onResult?: StepGate['done'] | undefined;
  /** Called when a step is over and its messages have arrived. The next step waits for it. */
  readonly afterTurn?:
    | ((step: RunLine | StageLine, cluster: SimCluster) => Promise<void> | void)
    | undefined;
}

export interface Unsteered {
  /** Run → the runs that are answered before it starts. */
  readonly after: ReadonlyMap<RunName, readonly RunName[]>;
  /** The steps that happen in every other play, at a random moment. The others happen first. */
  readonly optional: readonly StageLine[];
}

/** Long enough for every message that is not kept back to arrive. */
const SETTLE_MS = 20;
/** A step that takes more virtual time than this fails as stuck. */
const STEP_TIMEOUT_MS = 120_000;
/**
 * A merge into a deleted key is retried until its cache hears of the delete, which a schedule may prevent.
 * After this many attempts the run waits for its deadline instead.
 */
const ATTEMPTS_MAX = 20;
/** These ranges are about as long as a run, so that unsteered runs often overlap. */
const RUN_START_US = { min: 0, max: 4_000 };
const OPTIONAL_STEP_US = { min: 0, max: 6_000 };

export class SchedulePlayer implements StepGate {
  readonly answers = new Map<RunName, InvocationAnswer>();
  /** Every message between machines from the first step on. */
  readonly envelopes: Envelope[] = [];
  readonly #schedule: ScriptedSchedule;
  readonly #options: PlayerOptions;
  readonly #plans = new Map<string, readonly (readonly [NodeId, WorkerId])[]>();
  readonly #begun = new Map<RunName, Promise<void>>();
  /** The steps whose turn has not come, each with the calls that wait for it. */
  readonly #upcoming = new Map<RunLine, (() => void)[]>();
  readonly #done = new Set<RunLine>();
  #attached: StageSteps | undefined;
  #onProgress: (() => void) | undefined;

  constructor(schedule: ScriptedSchedule, options: PlayerOptions) {
    this.#schedule = schedule;
    this.#options = options;
  }

  readonly place: PlaceAttempt = (invocation, attempt) =>
    attempt > ATTEMPTS_MAX
      ? undefined
      : placeAsPlanned(
          must(this.#plans.get(invocation), invocation),
          this.#stage.cluster.liveWorkers(),
        );

  onTurn(step: RunLine, resume: () => void): void {
    const waiting = this.#upcoming.get(step);
    if (waiting === undefined) resume();
    else waiting.push(resume);
  }

  done(step: RunLine, call: string, result: StepResult): void {
    this.#done.add(step);
    this.#options.onResult?.(step, call, result);
    this.#onProgress?.();
  }

  /** Plays the steps in their order. Updates reach a cache only when the schedule says so. */
  async play(cluster: SimCluster, queue: EventQueue): Promise<void> {
    const { steps, replicated } = this.#schedule;
    this.#attach(cluster, queue, (envelope) => this.#stage.keeps(envelope));
    for (const step of steps) if (step.kind === 'run') this.#upcoming.set(step, []);
    for (const step of steps) {
      await (step.kind === 'run' ? this.#playRunStep(step) : this.#playStageStep(step));
      if (replicated.length > 0) await this.#stage.replicate();
      await this.#options.afterTurn?.(step, cluster);
    }
    await Promise.all(this.#begun.values());
    this.#stage.releaseGossip();
    await queue.wait(SETTLE_MS);
  }

  /** Starts the runs at random moments, and keeps no message back. */
  async playUnsteered(
    cluster: SimCluster,
    queue: EventQueue,
    random: Random,
    { after, optional }: Unsteered,
  ): Promise<void> {
    const { steps, runs, replicated } = this.#schedule;
    this.#attach(cluster, queue, () => false);
    for (const step of steps)
      if (step.kind !== 'run' && !optional.includes(step)) await this.#playStageStep(step);
    if (replicated.length > 0) await this.#stage.replicate();
    const start = (name: RunName): Promise<void> =>
      this.#beginOnce(name, async (run) => {
        for (const earlier of after.get(name) ?? []) await start(earlier);
        await queue.wait(drawInteger(random, RUN_START_US) / 1_000);
        await this.#invoke(run);
        if (replicated.length > 0) await this.#stage.replicate();
      });
    const drawn = optional.map(async (step) => {
      if (drawChance(random, 0.5)) return;
      await queue.wait(drawInteger(random, OPTIONAL_STEP_US) / 1_000);
      await this.#playStageStep(step);
    });
    await Promise.all([...drawn, ...[...runs.keys()].map(start)]);
    await queue.wait(SETTLE_MS);
  }

  get #stage(): StageSteps {
    return must(this.#attached, 'a play in progress');
  }

  #attach(cluster: SimCluster, queue: EventQueue, keeps: (envelope: Envelope) => boolean): void {
    this.#attached = new StageSteps(cluster, queue);
    const gate = (envelope: Envelope): boolean => {
      if (envelope.fromMachine === envelope.toMachine) return this.#keepsArguments(envelope);
      this.envelopes.push(envelope);
      return keeps(envelope);
    };
    cluster.network.setGate(gate, { seesLocal: true });
  }

  /** An executor reads arguments before the call, so that read waits for the node's first step. */
  #keepsArguments(envelope: Envelope): boolean {
    const { message } = envelope;
    if (message.type !== 'cache.get' || message.together !== 0) return false;
    const run = this.#schedule.runs.get(message.session.invocation);
    const first = run?.steps.find(({ node }) => node === message.node);
    const waiting = first && this.#upcoming.get(first);
    waiting?.push(() => this.#stage.cluster.network.pass(envelope));
    return waiting !== undefined;
  }

  #beginOnce(name: RunName, begin: (run: ScriptedRun) => Promise<void>): Promise<void> {
    const begun = this.#begun.get(name) ?? begin(must(this.#schedule.runs.get(name), name));
    this.#begun.set(name, begun);
    return begun;
  }

  async #playRunStep(step: RunLine): Promise<void> {
    const waiting = this.#upcoming.get(step) ?? [];
    this.#upcoming.delete(step);
    for (const resume of waiting) resume();
    void this.#beginOnce(step.run, (run) => this.#invoke(run));
    if (!step.isAwaited) return;
    await this.#untilOver(step);
    await this.#stage.queue.wait(SETTLE_MS);
  }

  /** The last step of a run lasts until the run is answered. */
  #untilOver(step: RunLine): Promise<void> {
    const { queue } = this.#stage;
    const isLast = this.#schedule.runs.get(step.run)?.steps.at(-1) === step;
    return new Promise((resolve, reject) => {
      const cancel = queue.after(STEP_TIMEOUT_MS * 1_000, () => {
        reject(
          new ScheduleError(step, 'never ends. Heal the links that it needs before this line.'),
        );
      });
      this.#onProgress = () => {
        if (!this.answers.has(step.run) && (isLast || !this.#done.has(step))) return;
        cancel();
        resolve();
      };
      this.#onProgress();
    });
  }

  async #invoke({ name, nodes, continues }: ScriptedRun): Promise<void> {
    const answer = await this.#invokeOn(
      nodes.map(({ id, worker }) => [id, worker]),
      {
        invocation: name,
        target: { dag: dagNameOf(name) },
        arguments: new Map(
          nodes.map((node) => [
            node.id,
            new Map(argumentsOf(node).map((key) => [key, { ref: key }])),
          ]),
        ),
        consistency: this.#options.levelOf(name),
        sessionToken:
          continues === undefined ? undefined : this.answers.get(continues)?.sessionToken,
      },
    );
    this.answers.set(name, answer);
    this.#onProgress?.();
  }

  #invokeOn(
    plan: readonly (readonly [NodeId, WorkerId])[],
    request: Omit<InvocationRequest, 'trace'>,
  ): Promise<InvocationAnswer> {
    this.#plans.set(request.invocation, plan);
    return this.#stage.cluster.client.invoke({ ...request, trace: this.#options.isTraced });
  }

  async #playStageStep(step: StageLine): Promise<void> {
    try {
      await (step.kind === 'warm' ? this.#warm(step) : this.#stage.play(step));
    } catch (thrown) {
      if (!(thrown instanceof Error)) throw thrown;
      throw new ScheduleError(step, `cannot be played here. ${thrown.message}`);
    }
    await this.#stage.queue.wait(SETTLE_MS);
  }

  async #warm({ worker, keys, lineIndex }: Extract<StageLine, { kind: 'warm' }>): Promise<void> {
    const { failure } = await this.#invokeOn([[WARM_DAG, worker]], {
      invocation: `warm ${worker} at ${lineIndex}`,
      target: { dag: WARM_DAG },
      arguments: new Map([[WARM_DAG, new Map([['keys', { value: JSON.stringify(keys) }]])]]),
      consistency: 'lww',
    });
    if (failure !== undefined) throw new Error(failure.detail);
  }
}
