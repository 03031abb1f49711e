/**
 * Recovers the invocations that were accepted before a restart, and queues the unfinished ones again.
 */
import { type InvocationId, succeed } from '@stormglass/core';
import {
  type ArgumentMap,
  ignoreRefusal,
  type InvocationAnswer,
  type RequestIdentity,
} from '@stormglass/runtime';
import type { ControlCluster } from '../ports/cluster.ts';
import type { RunMasking } from '../ports/masking.ts';
import type { RunRecorder } from '../ports/run-history.ts';
import {
  type AcceptedInvocation,
  isWaitingRun,
  type WaitingRun,
} from '../protocol/accepted-records.ts';
import { type InvocationTarget, parseProgram, type Program } from '../protocol/program.ts';
import { boundOf, type BoundRequest } from './bound-request.ts';
import type { DurableQueue, Schedulers } from './durable-queue.ts';
import { type Arrival, failedAnswer, runOf } from './invocation-record.ts';
import type { RunRecords } from './run-records.ts';
import type { WaitingRuns } from './waiting-runs.ts';

interface RecoveryDependencies {
  readonly cluster: ControlCluster;
  readonly queue: DurableQueue;
  readonly assigner: Schedulers;
  readonly records: RunRecords;
  readonly waits: WaitingRuns;
  readonly catalog: { readonly archiveUnversioned: (target: InvocationTarget) => Promise<Program> };
  readonly history: RunRecorder;
  readonly masking: RunMasking;
  readonly onBug: (error: unknown) => void;
  readonly start: (request: BoundRequest, arrival: Arrival, identity: RequestIdentity) => void;
  /** @param recorded the answer that the segment already has, as in storage */
  readonly runSegment: (run: WaitingRun, recorded?: InvocationAnswer) => void;
  /** Turns an answer in storage into the one that clients get. */
  readonly forClient: (
    id: InvocationId,
    answer: InvocationAnswer,
    accepted: AcceptedInvocation,
  ) => InvocationAnswer;
  readonly saveAnswer: (
    answer: InvocationAnswer,
    args: ArgumentMap,
    program: Program,
  ) => Promise<void>;
}

const RESUMED_AT_ONCE_MAX = 200;

export class QueueRecovery {
  readonly #deps: RecoveryDependencies;

  constructor(deps: RecoveryDependencies) {
    this.#deps = deps;
  }

  /** Resolves when all can be looked up. */
  async resumeAll(): Promise<void> {
    const all = await this.#deps.queue.load();
    if (all.length === 0) return;
    await this.#deps.assigner.findRunning();
    const ids = all.map(({ id }) => id);
    const recorded = new Set(await this.#deps.history.reader()?.known(ids).catch(ignoreRefusal));
    await Promise.all(Array.from(recorded, (id) => this.#deps.queue.forget(id)));
    const unrecorded = all.filter(({ id }) => !recorded.has(id));
    // Their answers are looked up together, and they enter the queue in their order.
    let last: Promise<unknown> = Promise.resolve();
    for (const [index, accepted] of unrecorded.entries()) {
      // One record that cannot be resumed must not fail this start, and every later one.
      const resumed = this.#resume(accepted, last).catch(ignoreRefusal).catch(this.#deps.onBug);
      last = Promise.all([last, resumed]);
      if ((index + 1) % RESUMED_AT_ONCE_MAX === 0) await last;
    }
    await last;
  }

  /** @param turn the invocation is queued when this has resolved */
  async #resume(accepted: AcceptedInvocation, turn?: Promise<unknown>): Promise<void> {
    if (isWaitingRun(accepted)) return this.#resumeSegment(accepted, turn);
    const { catalog, cluster, history } = this.#deps;
    const { id, target, startedAtMs, consistency, trigger, note, draft, isDryRun, request } =
      accepted;
    const program =
      accepted.program === undefined
        ? await catalog.archiveUnversioned(target)
        : parseProgram(accepted.program);
    const arrival = {
      id,
      startedAtMs,
      program,
      ordinal: accepted.ordinal ?? this.#deps.records.nextOrdinal(startedAtMs),
      firstBlock: accepted.waiting?.firstBlock,
    };
    const restore = (answer: InvocationAnswer, args: ArgumentMap | undefined): void => {
      // Marked as traced, so that its trace reports the events as lost.
      const record = this.#deps.records.end(
        this.#deps.records.track(
          { target, consistency, trigger, note, draft, isDryRun, arguments: args, trace: true },
          arrival,
        ),
        answer,
      );
      if (history.isRecording) history.addRun(runOf(record, true));
    };
    if (accepted.answer !== undefined) restore(accepted.answer, accepted.arguments);
    if (request === undefined) return;
    // The invocation may have committed just before the crash. Then storage has its answer.
    const { identity } = request;
    const bound = boundOf(this.#deps.masking, accepted, request);
    const start = async (): Promise<void> => {
      await turn;
      this.#deps.start(bound, arrival, identity);
    };
    const end = async (recorded: InvocationAnswer): Promise<void> => {
      const answer = this.#deps.forClient(id, recorded, accepted);
      await this.#deps.saveAnswer(answer, bound.arguments, program);
      restore(answer, bound.arguments);
    };
    const resumed = await cluster.gateway.idempotency.runOnce<void>(identity, id, {
      run: () => start().then(succeed),
      replay: end,
      // A repeated request may have come before the queue was loaded. Storage lets only one take effect.
      join: async (running) => {
        if (running !== id) await start();
      },
    });
    if (!resumed.ok) await end(failedAnswer(accepted, resumed.failure));
  }

  /** The segment may have committed just before the crash. Then storage has its answer. */
  async #resumeSegment(run: WaitingRun, turn: Promise<unknown> | undefined): Promise<void> {
    const { id, request } = run;
    await this.#deps.waits.reopen(run);
    const start = async (recorded?: InvocationAnswer): Promise<void> => {
      await turn;
      this.#deps.runSegment(this.#deps.waits.runOf(id) ?? run, recorded);
    };
    const { idempotency } = this.#deps.cluster.gateway;
    const resumed = await idempotency
      .runOnce<void>(request.identity, this.#deps.waits.segmentIdOf(id), {
        run: () => start().then(succeed),
        replay: start,
        join: () => start(),
      })
      // Storage lets only one commit of the segment take effect, also if it cannot tell of it now.
      .catch((error: unknown) => ignoreRefusal(error) ?? start().then(succeed));
    if (!resumed.ok) await start(failedAnswer(run, resumed.failure));
  }
}
