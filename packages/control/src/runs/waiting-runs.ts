/**
 * The life of runs that can be suspended (docs/protocol.md#waits). A segment is an accepted invocation, and
 * its answer is the checkpoint.
 *
 * A run has one record at any time: in the queue while a segment is queued or runs, and otherwise among the
 * suspended ones. One write moves it. All changes of a run take turns, so of a resume, a time-out and a
 * cancellation the first that is saved counts.
 */
import type { OpenWait } from '@stormglass/contract';
import {
  fail,
  type Failure,
  type InvocationId,
  isWaitPath,
  type Result,
  segmentIdOf,
  segmentOfId,
  SPACE_LIMITS,
  spaceFull,
  succeed,
} from '@stormglass/core';
import {
  acceptedIdentity,
  alreadyResumed,
  atCheckpoint,
  type BroughtDefinitions,
  dueMsOf,
  type GivenOutcomes,
  ignoreRefusal,
  type InvocationAnswer,
  type InvocationRequest,
  keptGiven,
  nextSegment,
  type Resume,
  type StoreEntry,
  StoreRefusal,
  withResume,
} from '@stormglass/runtime';
import type { ControlCluster } from '../ports/cluster.ts';
import type { Endpoints } from '../ports/endpoints.ts';
import type { RunMasking, Unrecorded } from '../ports/masking.ts';
import type { RunPage } from '../ports/run-history.ts';
import {
  type AcceptedInvocation,
  isWaitingRun,
  type WaitingRun,
} from '../protocol/accepted-records.ts';
import type { InvocationTarget, Program } from '../protocol/program.ts';
import type { RunRecord } from '../protocol/run-record.ts';
import { repeat } from '../service/repeat.ts';
import { boundsOf } from '../service/space-bounds.ts';
import { refusalDuringUpgrade } from '../service/upgrade.ts';
import { DueTimer } from './due-timer.ts';
import type { DurableQueue } from './durable-queue.ts';
import { failedAnswer, finishedEvent } from './invocation-record.ts';
import { KeptPrograms, userKeyOf } from './kept-programs.ts';
import { countSuspended, MARK, SuspendedStore } from './suspended-store.ts';
import {
  lostSecretOf,
  mapGiven,
  openWaitsOf,
  progressOf,
  sealedValue,
  suspendedRecordOf,
  withProgress,
  withState,
} from './waiting-record.ts';

/** While this many invocations wait in the queue, a run that is due stays among the suspended ones. */
const QUEUED_MAX = 2_000;
const REFUSED_MS = 1_000;

const CANCELLED: Failure = {
  type: 'cancelled',
  detail: 'It was cancelled between two of its segments.',
};

const NOT_LEADING: Failure = {
  type: 'unavailable',
  detail:
    'Only the controller takes a run that waits. Try again; send a draft with "Prefer: respond-async".',
};

export interface WaitingCatalog {
  readonly hasWaitNodes: () => boolean;
  /** The DAG with its sub-DAGs and functions; `undefined` unless it has a wait. */
  readonly waitingDefinitionsOf: (
    target: InvocationTarget,
    drafts?: BroughtDefinitions,
  ) => BroughtDefinitions | undefined;
  readonly mayWait: (target: InvocationTarget, drafts?: BroughtDefinitions) => boolean;
}

interface WaitingRunsDependencies {
  readonly cluster: ControlCluster;
  readonly queue: DurableQueue;
  readonly catalog: WaitingCatalog;
  readonly masking: RunMasking;
  readonly endpoints?: Pick<Endpoints, 'reopen'> | undefined;
  readonly nowMs: () => number;
  /** Queues the run's segment, or ends the run with the answer. */
  readonly runSegment: (run: WaitingRun, answer?: InvocationAnswer) => void;
  /** The segment with this id has committed its checkpoint, and the queue's record of it is gone. */
  readonly onCheckpoint: (run: InvocationId, segment: InvocationId) => void;
}

/** A run whose segment is queued or runs. */
interface Active {
  run: WaitingRun;
  /** Absent until the run is known to have a wait. */
  definitions: BroughtDefinitions | undefined;
  hasEnded: boolean;
}

export const unknownWait = (node: string): Failure => ({
  type: 'unknown-node',
  node,
  detail: `The run has no wait ${JSON.stringify(node.slice(0, 200))}. Use a path from its "waits".`,
});

export const hasWaitAt = ({ dags }: Pick<BroughtDefinitions, 'dags'>, path: string): boolean =>
  dags[0] !== undefined &&
  isWaitPath(dags[0], path, (name) => dags.find((one) => one.name === name));

export class WaitingRuns {
  readonly #deps: WaitingRunsDependencies;
  readonly #store: SuspendedStore;
  readonly #programs: KeptPrograms;
  readonly #timer: DueTimer;
  readonly #active = new Map<InvocationId, Active>();
  /** The last change of each run that has one under way. */
  readonly #turns = new Map<InvocationId, Promise<unknown>>();
  readonly #listeners = new Map<InvocationId, Set<() => void>>();
  /** The runs that have not ended. It counts those of earlier starts only in a limited space. */
  #count = 0;
  #isLeading = false;

  constructor(deps: WaitingRunsDependencies) {
    const { cluster, queue, nowMs } = deps;
    const scope = () => queue.scope;
    this.#deps = deps;
    this.#store = new SuspendedStore(cluster);
    this.#programs = new KeptPrograms(
      cluster,
      scope,
      () => new Set(this.#active.values().map(({ run }) => run.waiting.programKey)),
    );
    this.#timer = new DueTimer({
      store: this.#store,
      scope,
      nowMs,
      onBug: (error) => cluster.ports.onBug(error),
      hasRoom: () => this.#hasRoom(),
      wake: (id) => this.#inTurn(id, () => this.#wake(id)),
    });
  }

  /** Whether this machine is the controller, and so has the runs. */
  get isLeading(): boolean {
    return this.#isLeading;
  }

  /** Overdue waits end as soon as the queue's invocations are resumed. */
  async start(resumeQueue: () => Promise<void>): Promise<void> {
    const { cluster, catalog, endpoints } = this.#deps;
    if (boundsOf(cluster) !== undefined) this.#count += await countSuspended(cluster.ownStore);
    await resumeQueue();
    this.#isLeading = true;
    const [hasPrograms] = await Promise.all([this.#programs.open(), this.#timer.start()]);
    if (hasPrograms || catalog.hasWaitNodes()) await endpoints?.reopen();
  }

  /** The reason not to take one more run. */
  refusal(): Failure | undefined {
    if (!this.#isLeading) return NOT_LEADING;
    const tooEarly = refusalDuringUpgrade(this.#deps.cluster, 'Waits', 22);
    if (tooEarly !== undefined) return tooEarly;
    const isFull =
      boundsOf(this.#deps.cluster) !== undefined && this.#count >= SPACE_LIMITS.suspendedRuns;
    return isFull ? spaceFull('suspended') : undefined;
  }

  // The segments of a run.

  /** Makes a new run durable. With `startAtMs` it is suspended until then; otherwise the caller queues it. */
  accept(
    accepted: Omit<WaitingRun, 'waiting'>,
    program: Program,
    state: {
      readonly firstBlock: number;
      readonly startAtMs: number | undefined;
      readonly unrecorded: Unrecorded | undefined;
    },
    savedWith: readonly StoreEntry[] = [],
  ): Promise<void> {
    const { id, startedAtMs: segmentAtMs } = accepted;
    const run = { ...accepted, waiting: { ...state, segment: 1, segmentAtMs, kept: new Map() } };
    this.#count += 1;
    const saved = this.#inTurn(id, () =>
      state.startAtMs === undefined
        ? this.#pin(run, program, (pinned, entries) =>
            this.#deps.queue.accept(pinned, [...savedWith, ...entries]),
          )
        : this.#suspend(run, undefined, savedWith),
    );
    return saved.catch((error: unknown) => {
      this.#count -= 1;
      this.#active.delete(id);
      throw error;
    });
  }

  /** Fixes the versions of an accepted run whose DAG has turned out to wait. */
  pinLate(
    id: InvocationId,
    now: {
      readonly target: InvocationTarget;
      readonly program: Program;
      readonly firstBlock: number;
    },
  ): Promise<void> {
    const { queue, nowMs } = this.#deps;
    return this.#inTurn(id, async () => {
      const before = this.#active.get(id);
      const { target, program, firstBlock } = now;
      const waiting = {
        segment: 1,
        segmentAtMs: nowMs(),
        kept: new Map(),
        ...before?.run.waiting,
        firstBlock,
      };
      const accepted = before?.run ?? (await queue.find(id));
      const run = accepted && { ...accepted, target, program: program.text, waiting };
      if (run === undefined || !isWaitingRun(run)) return;
      await this.#pin(run, program, (pinned, entries) => queue.replace(pinned, entries)).catch(
        (error: unknown) => {
          if (before === undefined) this.#active.delete(id);
          else this.#active.set(id, before);
          throw error;
        },
      );
      if (before === undefined) this.#count += 1;
    });
  }

  /** Takes up a run that an earlier controller has left in the queue. */
  async reopen(run: WaitingRun): Promise<void> {
    const active: Active = { run, definitions: undefined, hasEnded: false };
    this.#active.set(run.id, active);
    this.#count += 1;
    await this.#inTurn(run.id, async () => {
      active.definitions = await this.#definitionsOf(run);
    });
  }

  /** Whether a segment of the run is queued or runs. */
  isActive(id: InvocationId): boolean {
    return this.#active.has(id);
  }

  runOf(id: InvocationId): WaitingRun | undefined {
    return this.#active.get(id)?.run;
  }

  isPinned(id: InvocationId): boolean {
    return this.#active.get(id)?.definitions !== undefined;
  }

  /** The id under which the roles know the invocation now. */
  segmentIdOf(id: InvocationId): InvocationId {
    return segmentIdOf(id, this.#active.get(id)?.run.waiting.segment ?? 1);
  }

  /** When the run's current segment was queued; `undefined` unless that is a later one. */
  segmentAtMsOf(id: InvocationId): number | undefined {
    const { segment = 1, segmentAtMs } = this.#active.get(id)?.run.waiting ?? {};
    return segment > 1 ? segmentAtMs : undefined;
  }

  /** The fields in which a segment's request differs from that of an invocation. */
  segmentOf(id: InvocationId): Partial<InvocationRequest> | undefined {
    const { run, definitions } = this.#active.get(id) ?? {};
    if (run === undefined || definitions === undefined) return undefined;
    const given = this.#unsealed(progressOf(run).given);
    return { invocation: this.segmentIdOf(id), program: definitions, given };
  }

  /**
   * Takes the answer of a run's segment. Resolves with the answer of the run, or with the checkpoint once
   * that is saved.
   */
  onAnswer(id: InvocationId, answer: InvocationAnswer): Promise<InvocationAnswer> {
    return this.#inTurn(id, async () => {
      const active = this.#active.get(id);
      if (active === undefined) return answer;
      const { run } = active;
      const { checkpoint } = answer;
      const isOwn = segmentOfId(answer.invocation).run === id;
      if (checkpoint === undefined || !isOwn || run.waiting.isCancelled === true) {
        active.hasEnded = true;
        return isOwn || checkpoint !== undefined ? this.#lastAnswer(run, answer, isOwn) : answer;
      }
      const after = this.#afterCheckpoint(run, answer, checkpoint);
      const save = () => this.#goOn(after, run).then(() => true, ignoreRefusal);
      // If the term ends first, the next controller finds the run in the queue and its answer in storage.
      if ((await repeat(this.#deps.queue.scope, save, REFUSED_MS)) === undefined)
        return new Promise<never>(() => undefined);
      return { ...answer, invocation: id };
    });
  }

  /** Call when the run has ended, and can be looked up as such. */
  onEnded(id: InvocationId): void {
    if (!this.#active.delete(id)) return;
    this.#count -= 1;
    this.#programs.sweepLater();
    for (const listener of [...(this.#listeners.get(id) ?? [])]) listener();
  }

  // Requests about a run.

  /** Resolves when the value is durable, or with `undefined` if no such run is suspended or has a segment. */
  resume(
    id: InvocationId,
    node: string,
    { value, by }: Resume,
  ): Promise<Result<undefined> | undefined> {
    const { catalog, masking, nowMs, queue } = this.#deps;
    return this.#inTurn(id, async () => {
      const active = this.#active.get(id);
      const run = active?.run ?? (await this.#store.load(id));
      if (run === undefined) return undefined;
      const definitions =
        (await this.#definitionsOf(run)) ?? catalog.waitingDefinitionsOf(run.target);
      if (definitions === undefined || !hasWaitAt(definitions, node))
        return fail(unknownWait(node));
      if (active?.hasEnded === true || run.waiting.isCancelled === true)
        return fail(alreadyResumed(node, 'its run has ended'));
      const progress = withResume(
        progressOf(run),
        node,
        { value: sealedValue(value, masking), by },
        nowMs(),
      );
      if (!progress.ok) return progress;
      const resumed = withProgress(run, progress.value);
      if (active === undefined) await this.#goOn(resumed, run);
      else {
        await queue.replace(resumed);
        active.run = resumed;
      }
      return succeed(undefined);
    });
  }

  /** Resolves when no further segment of the run can begin, also after a restart. */
  cancel(id: InvocationId): Promise<void> {
    return this.#inTurn(id, async () => {
      const active = this.#active.get(id);
      const run = active?.run ?? (await this.#store.load(id));
      if (run === undefined || active?.hasEnded === true || run.waiting.isCancelled === true)
        return;
      const cancelled = withState(run, { isCancelled: true });
      if (active === undefined) await this.#queueSegment(cancelled, run, new Map());
      else {
        await this.#deps.queue.replace(cancelled);
        active.run = cancelled;
      }
    });
  }

  /** The wait as a link shows it: `undefined` if it has ended, and without `until` if it has not begun. */
  findWait(id: InvocationId, node: string): Promise<Partial<OpenWait> | undefined> {
    const { masking, nowMs } = this.#deps;
    return this.#inTurn(id, async () => {
      const active = this.#active.get(id);
      const run = active?.run ?? (await this.#store.load(id));
      if (run === undefined || active?.hasEnded === true || run.waiting.isCancelled === true)
        return undefined;
      const resumed = withResume(progressOf(run), node, { value: '', by: 'link' }, nowMs());
      if (!resumed.ok) return undefined;
      return openWaitsOf(run, masking, false).find((wait) => wait.node === node) ?? { node };
    });
  }

  /** Whether the run is suspended or has a segment. */
  has(id: InvocationId): Promise<boolean> {
    return this.#inTurn(
      id,
      async () => this.#active.has(id) || (await this.#store.load(id)) !== undefined,
    );
  }

  /** The run, if it is suspended. */
  async find(id: InvocationId): Promise<RunRecord | undefined> {
    return this.#inTurn(id, async () => {
      const run = this.#active.has(id) ? undefined : await this.#store.load(id);
      return run && suspendedRecordOf(run, this.#deps.masking, false);
    });
  }

  list(
    before: number | undefined,
    matches: (run: RunRecord) => boolean,
    limit: number,
  ): Promise<RunPage> {
    return this.#store.list(before, matches, limit);
  }

  /** The suspended runs of the DAG with this id that wait at the node, or in a call below it. */
  countAt(dag: string, node: string): Promise<number> {
    return this.#store.countAt(dag, node, this.#deps.nowMs());
  }

  countAll(): Promise<number> {
    return countSuspended(this.#deps.cluster.ownStore);
  }

  /** Calls the listener when the run ends, unless the returned function has been called. */
  onEnd(id: InvocationId, listener: () => void): () => void {
    const listeners = this.#listeners.get(id) ?? new Set();
    this.#listeners.set(id, listeners.add(listener));
    return () => {
      if (listeners.delete(listener) && listeners.size === 0) this.#listeners.delete(id);
    };
  }

  #inTurn<T>(id: InvocationId, change: () => Promise<T>): Promise<T> {
    const done = this.#turns.get(id)?.then(change) ?? change();
    const release = (): void => {
      if (this.#turns.get(id) === turn) this.#turns.delete(id);
    };
    const turn = done.then(release, release);
    this.#turns.set(id, turn);
    return done;
  }

  #hasRoom(): boolean {
    const { queue } = this.#deps;
    return queue.waiting < QUEUED_MAX && !queue.isFull;
  }

  #unsealed(given: GivenOutcomes): GivenOutcomes {
    const { readable, unseal } = this.#deps.masking;
    return readable === undefined ? given : mapGiven(given, unseal);
  }

  async #definitionsOf({
    request,
    waiting: { programKey },
  }: WaitingRun): Promise<BroughtDefinitions | undefined> {
    return programKey === undefined ? request.program : this.#programs.load(programKey);
  }

  /** A draft is in the run's own record, since no other run has it. */
  async #pin(
    run: WaitingRun,
    program: Program,
    save: (pinned: AcceptedInvocation, entries: readonly StoreEntry[]) => Promise<void>,
  ): Promise<void> {
    const { definitions: drafts } = run.request;
    const partsOf = () =>
      this.#deps.catalog.waitingDefinitionsOf(run.target, drafts) ?? { dags: [], functions: [] };
    const kept = drafts === undefined ? this.#programs.of(program, partsOf) : undefined;
    const definitions = kept?.definitions ?? this.#programs.unregistered(partsOf());
    const pinned =
      kept === undefined
        ? { ...run, request: { ...run.request, program: definitions } }
        : withState(run, { programKey: kept.key });
    this.#active.set(run.id, { run: pinned, definitions, hasEnded: false });
    await save(pinned, kept?.unsaved ?? []);
    // On a cluster, this has every machine open its port for the links.
    if (kept?.unsaved.length !== 0)
      this.#deps.endpoints?.reopen().catch(this.#deps.cluster.ports.onBug);
    if (kept !== undefined) this.#programs.onSaved(program, kept);
  }

  #afterCheckpoint(
    run: WaitingRun,
    answer: InvocationAnswer,
    checkpoint: GivenOutcomes,
  ): WaitingRun {
    const { cluster, masking } = this.#deps;
    const segment = run.waiting.segment + 1;
    const sealed = masking.readable === undefined ? checkpoint : mapGiven(checkpoint, masking.seal);
    const request = {
      ...run.request,
      identity: acceptedIdentity(segmentIdOf(run.id, segment)),
      sessionToken: cluster.signer.sign(answer.sessionToken, run.waiting.segmentAtMs),
      isTokenBinding: true,
    };
    const progress = atCheckpoint(progressOf(run), sealed);
    return withProgress(withState({ ...run, request }, { segment }), progress);
  }

  async #wake(id: InvocationId): Promise<void> {
    const run = this.#active.has(id) ? undefined : await this.#store.load(id);
    if (run !== undefined) await this.#goOn(run, run);
  }

  /**
   * Queues the next segment if a wait has ended, and otherwise saves the run as suspended.
   * @param before the run as it is stored
   */
  async #goOn(run: WaitingRun, before: WaitingRun): Promise<void> {
    const nowMs = this.#deps.nowMs();
    const { startAtMs } = run.waiting;
    const next = nextSegment(progressOf(run), nowMs);
    const isReady = next !== undefined || (startAtMs ?? Infinity) <= nowMs;
    if (!isReady || !this.#hasRoom()) await this.#suspend(run, before);
    else
      await this.#queueSegment(
        next ? withProgress(run, next) : run,
        before,
        next?.resumed ?? new Map(),
        run,
      );
  }

  async #suspend(
    run: WaitingRun,
    before: WaitingRun | undefined,
    savedWith: readonly StoreEntry[] = [],
  ): Promise<void> {
    const { cluster, masking, queue, nowMs } = this.#deps;
    const progress = progressOf(run);
    const hasValue = progress.kept
      .keys()
      .some((node) => progress.given.get(node)?.status === 'waiting');
    const firstMs = Math.min(run.waiting.startAtMs ?? Infinity, dueMsOf(progress.given));
    const dueMs = Math.ceil(hasValue ? Math.min(firstMs, nowMs()) : firstMs);
    const suspended = withState(run, { dueMs });
    const entries = [
      ...this.#store.entriesOf(suspended, suspendedRecordOf(suspended, masking, true)),
      ...marksOf(run),
      ...savedWith,
    ];
    const refused = cluster.ownStore.reserve?.(
      entries.reduce((sum, { bytes }) => sum + bytes.length, 0),
    );
    if (refused !== undefined) throw new StoreRefusal(refused);
    if (before !== undefined && this.#active.has(run.id)) {
      await queue.moveOut(run.id, entries);
      this.#leaveSegment(before, run);
    } else {
      const written = new Set(entries.map(({ key }) => key));
      const outdated = before === undefined ? [] : this.#store.keysOf(before);
      await cluster.ownStore.save(
        entries,
        outdated.filter((key) => !written.has(key)),
      );
    }
    this.#timer.note(dueMs);
  }

  /** @param checkpointed the run as its checkpoint has left it, if that has just come */
  async #queueSegment(
    next: WaitingRun,
    before: WaitingRun,
    resumed: ReadonlyMap<string, Resume['by']>,
    checkpointed = next,
  ): Promise<void> {
    const { cluster, masking, queue, nowMs, runSegment } = this.#deps;
    const { id, request } = next;
    const run = withState(next, {
      segmentAtMs: Math.floor(nowMs()),
      startAtMs: undefined,
      dueMs: undefined,
    });
    const definitions = await this.#definitionsOf(run);
    const wasActive = this.#active.has(id);
    await queue.replace(run, marksOf(run), wasActive ? [] : this.#store.keysOf(before));
    if (wasActive) this.#leaveSegment(before, checkpointed);
    this.#active.set(id, { run, definitions, hasEnded: false });
    for (const [node, by] of request.trace ? resumed : [])
      cluster.emit({ kind: 'invocation.resumed', ...this.#originOf(run), node, by });
    const lost = run.waiting.isCancelled === true ? undefined : lostSecretOf(run, masking);
    runSegment(run, lost && failedAnswer(run, lost));
  }

  #leaveSegment(before: WaitingRun, after: WaitingRun): void {
    const { cluster, masking, queue, onCheckpoint } = this.#deps;
    const origin = this.#originOf(before);
    this.#active.delete(before.id);
    if (before.request.trace) {
      const waits = openWaitsOf(withState(after, { kept: new Map() }), masking, true);
      cluster.emit({ kind: 'invocation.suspended', ...origin, waits });
    }
    queue.discardAnswer(origin.invocation);
    onCheckpoint(before.id, origin.invocation);
  }

  #originOf({ id, waiting }: WaitingRun) {
    const { space } = this.#deps.cluster;
    return {
      space: boundsOf(this.#deps.cluster) && space,
      invocation: segmentIdOf(id, waiting.segment),
    };
  }

  /** The answer of a run whose last segment has answered, or has been withdrawn from the queue. */
  #lastAnswer(run: WaitingRun, answer: InvocationAnswer, isOwn: boolean): InvocationAnswer {
    const { cluster, masking, nowMs } = this.#deps;
    const { id, startedAtMs, request, waiting } = run;
    const hasCheckpoint = answer.checkpoint !== undefined;
    if (waiting.segment === 1 && !hasCheckpoint) return answer;
    const isCancelled =
      hasCheckpoint || (answer.attempts === 0 && answer.failure?.type === 'cancelled');
    const detail = `A request with its idempotency key came first, as the run ${answer.invocation}.`;
    const failure = isOwn ? CANCELLED : { ...CANCELLED, detail };
    const last = {
      ...(isCancelled ? failedAnswer(run, failure) : answer),
      invocation: id,
      attempts: Math.max(1, answer.attempts),
      durationUs: Math.max(answer.durationUs, Math.round((nowMs() - startedAtMs) * 1_000)),
    };
    // No scheduler has told of this end.
    if (request.trace && (hasCheckpoint || answer.attempts === 0)) {
      const finished = finishedEvent(this.segmentIdOf(id), cluster.space, last);
      // A retry must not go on with a mark in place of a value.
      const isWhole = lostSecretOf(run, masking) === undefined;
      const given = isWhole ? keptGiven(this.#unsealed(progressOf(run).given)) : { given: '' };
      cluster.emit({ ...finished, ...given });
    }
    return last;
  }
}

const marksOf = ({ id, waiting: { programKey } }: WaitingRun): readonly StoreEntry[] =>
  programKey === undefined ? [] : [{ key: userKeyOf(programKey, id), bytes: MARK }];
