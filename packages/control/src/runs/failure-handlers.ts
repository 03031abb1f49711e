/**
 * Creates the run of an `onFailure` handler (docs/internals/runs.md#families-and-handlers). For an accepted
 * run, the handler's run is saved in the same write as the failure. For a synchronous call, it is resent to
 * the controller until the controller acknowledges it.
 */
import {
  handlerValuesOf,
  type InvocationId,
  type OnFailure,
  type Result,
  START_LIMITS,
  wasRefused,
} from '@stormglass/core';
import {
  acceptedIdentity,
  type ArgumentMap,
  EMPTY_REQUEST_LOG,
  type GivenOutcomes,
  ignoreRefusal,
  type InvocationAnswer,
  listOfRequests,
  noteIdOf,
  resultsOfCalls,
  type StoreEntry,
  withSegmentRequests,
} from '@stormglass/runtime';
import type { ControlCluster } from '../ports/cluster.ts';
import type { RunMasking, Unrecorded } from '../ports/masking.ts';
import type { RunRecorder } from '../ports/run-history.ts';
import type { SegmentFacts } from '../ports/segment-facts.ts';
import { unlessAborted } from '../ports/within.ts';
import type { InvocationTarget } from '../protocol/program.ts';
import { needsNobody } from '../protocol/run-groups.ts';
import { type Handling, START_HANDLER } from '../protocol/run-topics.ts';
import { repeat, type Scope } from '../service/repeat.ts';
import { type BoundRequest, changeArguments, savedOf, valuesOf } from './bound-request.ts';
import { argumentsText, failedAnswer, mayHaveSucceeded } from './invocation-record.ts';
import type { RunCatalog } from './kept-programs.ts';
import { NEW_SEGMENT, type Run, segmentIdOfRun, segmentOf } from './run.ts';
import type { RunLimits } from './run-limits.ts';
import type { RunRecords } from './run-records.ts';
import type { RunStore } from './run-store.ts';
import type { RunTable } from './run-table.ts';
import type { RunEnd } from './step.ts';
import { mapGiven, unrecordedToSave } from './waiting-record.ts';
import { withRunName } from './run-names.ts';

/** Fills each open port of a handler with the value of the same name. */
export type BindHandler = (
  target: InvocationTarget,
  values: Handling['values'],
) => Result<BoundRequest>;

interface HandlersDependencies {
  readonly cluster: ControlCluster;
  readonly scope: Scope;
  readonly scopeOfCalls: Scope;
  readonly catalog: RunCatalog;
  readonly bindHandler: BindHandler;
  readonly history: RunRecorder;
  readonly masking: RunMasking;
  readonly facts?: SegmentFacts | undefined;
  readonly onBug: (error: unknown) => void;
}

interface Accepted {
  readonly table: RunTable;
  readonly store: Pick<RunStore, 'side'>;
  readonly limits: Pick<RunLimits, 'slotOf'>;
  /** Whether this machine is the controller. */
  readonly isLeading: boolean;
}

const isRefusal = ({ failure, attempts }: InvocationAnswer): boolean =>
  failure !== undefined && wasRefused(failure, attempts);

type Slot = ReturnType<RunLimits['slotOf']>;

/** Anything that a run at this depth starts or triggers fails with `trigger-loop`, and gets no handler. */
const DEPTH_AFTER_LOOP = START_LIMITS.depthMax + 2;

/** A run has at most one handler, so the id is derived from the failed run, which detects duplicates. */
const handlerIdOf = (failed: InvocationId): InvocationId => noteIdOf(`handler of ${failed}`);

export class FailureHandlers {
  readonly #deps: HandlersDependencies;
  readonly #records: RunRecords;
  readonly #accepted: Accepted;
  #isStopped = false;
  #owed = 0;

  constructor(deps: HandlersDependencies, records: RunRecords, accepted: Accepted) {
    this.#deps = deps;
    this.#records = records;
    this.#accepted = accepted;
  }

  get isStopped(): boolean {
    return this.#isStopped;
  }

  /** The handlers of this machine's calls that no controller has taken yet. */
  get owed(): number {
    return this.#owed;
  }

  /** The log of requests that a call or a segment begins with; `undefined` unless its handler takes them. */
  requestLogOf(
    request: Pick<BoundRequest, 'target' | 'definitions' | 'program' | 'requestLog' | 'related'>,
  ): string | undefined {
    if (request.related?.handles !== undefined) return undefined;
    const isTaken = this.#deps.catalog.takesRequests(this.#onFailureOf(request));
    return isTaken ? (request.requestLog ?? EMPTY_REQUEST_LOG) : undefined;
  }

  /**
   * Whether no retry or handler will take over the run's open requests. A failed run without a handler waits
   * in *To do* for a retry, unless its failure needs no action.
   */
  leavesRequests(
    request: Parameters<FailureHandlers['requestLogOf']>[0],
    { failure, hasHandler }: RunEnd,
    isAccepted: boolean,
  ): boolean {
    if (hasHandler) return this.requestLogOf(request) === undefined;
    return failure.type === 'cancelled' || needsNobody({ related: undefined, isAccepted }, failure);
  }

  requestLogBefore({ saved: { request, target, related } }: Run): string | undefined {
    const log = request && this.requestLogOf({ ...request, target, related });
    return log && this.#deps.masking.unseal(log);
  }

  /** Every unsafe request of an accepted run has left a record, whichever try has sent it. */
  requestLogAfter(
    run: Run,
    { checkpoint, failure }: Pick<InvocationAnswer, 'checkpoint' | 'failure'>,
  ): string | undefined {
    const before = this.requestLogBefore(run);
    const invocation = segmentIdOfRun(run);
    const isCommitted = checkpoint !== undefined || failure?.hasCommitted === true;
    return (
      before &&
      withSegmentRequests(before, this.#deps.facts?.requestsOf(invocation), {
        invocation,
        isCommitted,
      })
    );
  }

  /**
   * The handler run that the end of this accepted run starts, if any.
   * @param committed the answer of a segment that committed its checkpoint although it was cancelled
   */
  ofAccepted(run: Run, answer: InvocationAnswer, committed?: InvocationAnswer): Run | undefined {
    const { masking } = this.#deps;
    const { request, waiting, target, consistency, related, trigger, note } = run.saved;
    if (request === undefined || this.#onFailureOf({ ...request, target }) === undefined)
      return undefined;
    const checkpoint = committed?.checkpoint && {
      given: mapGiven(committed.checkpoint, masking.unseal),
      sessionToken: committed.sessionToken,
      isTokenBinding: true,
    };
    const last = {
      ...request,
      target,
      consistency,
      note,
      related,
      ...valuesOf(masking, run),
      ...checkpoint,
      requestLog: this.requestLogAfter(run, committed ?? answer),
    };
    const isRefused = isRefusal(answer) && segmentOf(run)?.isTakenOver !== true;
    // A refused run starts no handler, unless it is a retry, which continues earlier work, or a triggered
    // run, whose refusal nobody would see.
    if ((related?.retryOf ?? trigger ?? note) === undefined && isRefused) return undefined;
    const handling = this.#handlingOf(last, answer, waiting?.unrecorded);
    return (
      handling && this.#runOf(handling, this.#slotOf(run.program.id, request.arguments, answer))
    );
  }

  /** The handler run, if any, for a triggered run that failed before it could be queued. */
  ofUnqueued(request: BoundRequest, answer: InvocationAnswer): Run | undefined {
    const isLoop = answer.failure?.type === 'trigger-loop';
    if (isLoop && (request.depth ?? 0) >= DEPTH_AFTER_LOOP) return undefined;
    const handling = this.#handlingOf(request, answer, undefined);
    return handling && this.#runOf(isLoop ? { ...handling, depth: DEPTH_AFTER_LOOP } : handling);
  }

  /**
   * Starts the handler of a synchronous call. Resolves with its id after the first try. Retries continue for
   * as long as this machine lives.
   */
  async startOfCall(
    request: BoundRequest,
    answer: InvocationAnswer,
    unrecorded: Unrecorded | undefined,
  ): Promise<InvocationId | undefined> {
    const { cluster, catalog, masking, scope, scopeOfCalls, onBug } = this.#deps;
    // A call that failed with `unavailable` may still have committed, and a handler must not undo its work.
    if (answer.failure?.type === 'unavailable' || isRefusal(answer)) return undefined;
    const handling = this.#handlingOf(request, answer, unrecorded);
    if (handling === undefined) return undefined;
    const { id } = catalog.programOf(request.target, request.definitions);
    const slot = this.#slotOf(id, masking.sealArguments(request.arguments), answer);
    const attempt = async (): Promise<true | undefined> => {
      const controller = cluster.machines.controller();
      if (this.#accepted.isLeading) {
        const accepted = this.accept(handling, slot).catch(ignoreRefusal);
        return unlessAborted(scope.signal, accepted, () => undefined);
      }
      return controller === undefined
        ? undefined
        : cluster.machines.calls.call(controller, START_HANDLER, handling);
    };
    const onOver = (): void => void (this.#owed -= 1);
    this.#owed += 1;
    const first = attempt();
    void first
      .then(
        (isTaken) => isTaken ?? repeat(scopeOfCalls, attempt).catch(onBug),
        () => undefined,
      )
      .finally(onOver);
    await first;
    return handlerIdOf(handling.failed);
  }

  /**
   * Call on the controller. Resolves when the handler's run is durable, whether this or an earlier call saved
   * it.
   */
  accept(handling: Handling, slot?: Slot): Promise<true> {
    const { cluster, history, masking } = this.#deps;
    const { table } = this.#accepted;
    const id = handlerIdOf(handling.failed);
    return table.withRun(handling.failed, async () => {
      await masking.whenReady();
      // Check these places in the order in which a run moves through them, so that it cannot be missed.
      const isKnown =
        (await table.withRun(id, async (run) => run !== undefined)) ||
        this.#records.has(id) ||
        (await history.reader()?.known([id]))?.length === 1 ||
        (await cluster.gateway.recall(acceptedIdentity(id).key, id)) !== undefined;
      if (!isKnown) await this.enter(this.#runOf(handling, slot), false);
      return true as const;
    });
  }

  /** Saves the entries, and the handler's run if there is one, in one write. */
  async acceptWith(
    handling: Handling | undefined,
    entriesOf: (handler: InvocationId | undefined) => readonly StoreEntry[],
  ): Promise<void> {
    const { masking } = this.#deps;
    const { table, store } = this.#accepted;
    await masking.whenReady();
    const run = handling && this.#runOf(handling);
    const entries = entriesOf(run?.saved.id);
    if (run === undefined) await store.side.save(entries);
    else await table.accept(run, () => ({ type: 'accepted', entries }));
  }

  /** Stops starting handlers. Used when the space is deleted, so that there is nothing left to clean up. */
  stop(): void {
    this.#isStopped = true;
  }

  /** Queues a handler's run. No limit refuses it, because it takes the place of the run that ended. */
  enter(run: Run, isSaved: boolean): Promise<unknown> {
    const { id, waiting } = run.saved;
    if (waiting?.unrecorded !== undefined) this.#deps.masking.beginRun(id, waiting.unrecorded);
    return this.#accepted.table.accept(run, () => ({ type: 'accepted', entries: [], isSaved }));
  }

  /** A run without an attempt has had no slot. */
  #slotOf(program: string, sealed: ArgumentMap, { attempts }: InvocationAnswer): Slot {
    return attempts > 0 ? this.#accepted.limits.slotOf(program, sealed) : undefined;
  }

  #onFailureOf({
    target,
    definitions,
    program,
  }: Pick<BoundRequest, 'target' | 'definitions' | 'program'>): OnFailure | undefined {
    if (this.#isStopped) return undefined;
    return this.#deps.catalog.onFailureOf(target, definitions ?? program);
  }

  #handlingOf(
    request: BoundRequest,
    { invocation, failure }: InvocationAnswer,
    unrecorded: Unrecorded | undefined,
  ): Handling | undefined {
    const { related, isDryRun, consistency, traceparent, depth = 0 } = request;
    if (failure === undefined || isDryRun === true || related?.handles !== undefined)
      return undefined;
    // The work may have succeeded, so a handler must not undo it.
    if (mayHaveSucceeded(failure)) return undefined;
    const onFailure = this.#onFailureOf(request);
    if (onFailure === undefined) return undefined;
    const given: GivenOutcomes = request.given ?? new Map();
    const values = handlerValuesOf(onFailure, {
      ...{ invocation, failure },
      arguments: argumentsText(request),
      results: resultsOfCalls(given),
      requests: listOfRequests(
        request.requestLog ?? EMPTY_REQUEST_LOG,
        request.firstRun ?? invocation,
      ),
    });
    const sessionToken = request.isTokenBinding === true ? request.sessionToken : undefined;
    return (
      values && {
        ...{ failed: invocation, onFailure, values, consistency },
        ...{ depth: depth + 1, sessionToken, traceparent, unrecorded },
        handled: this.#deps.catalog.programOf(request.target, request.definitions).id,
        isOfAlert: request.note?.isOfAlert,
      }
    );
  }

  /**
   * Builds the handler's run. If it cannot start, it is recorded as failed, so that `handledBy` leads to the
   * reason.
   */
  #runOf(handling: Handling, kept?: Slot): Run {
    const { failed, onFailure, values, unrecorded, handled, isOfAlert, ...inherited } = handling;
    const { catalog, masking, bindHandler } = this.#deps;
    const id = handlerIdOf(failed);
    const target = catalog.handlerOf(onFailure);
    const consistency = catalog.levelOf(target);
    const origin = {
      target,
      consistency,
      note: { by: failed, handled, isOfAlert },
      related: { handles: failed },
    };
    const arrival = this.#records.arrive(id, origin);
    const { program, firstBlock, startedAtMs, ordinal } = arrival;
    const bound = bindHandler(target, values);
    if (!bound.ok) {
      const answer = failedAnswer({ id, consistency }, bound.failure);
      const saved = { ...origin, id, startedAtMs, ordinal, program: program.text, answer };
      return { saved, program, firstBlock, state: { status: 'ended' } };
    }
    const isTokenBinding = inherited.sessionToken === undefined ? undefined : true;
    const request = changeArguments(
      { ...bound.value, ...inherited, ...origin, isTokenBinding },
      masking.withPlaceholders,
    );
    const saved = savedOf(masking, withRunName(catalog, request), arrival, acceptedIdentity(id));
    const waiting = unrecorded && {
      ...{ segment: 1, segmentAtMs: startedAtMs, firstBlock, kept: new Map() },
      unrecorded: unrecordedToSave(unrecorded, request.arguments, masking),
    };
    const segment = { ...NEW_SEGMENT, values: { arguments: request.arguments } };
    const slot = kept && { ...kept, goesFirst: catalog.onFailureOf(target) !== undefined };
    return {
      saved: { ...saved, waiting, ...(slot && { slot }) },
      program,
      firstBlock,
      state: { status: 'queued', segment },
    };
  }
}
