/**
 * Makes the run of an `onFailure` (docs/protocol.md#families-and-handlers). That of an accepted run is saved
 * in one write with the failure. That of a synchronous call is sent to the controller until it has it.
 */
import {
  handlerValuesOf,
  type InvocationId,
  type OnFailure,
  type Result,
  wasRefused,
} from '@stormglass/core';
import {
  acceptedIdentity,
  type GivenOutcomes,
  ignoreRefusal,
  type InvocationAnswer,
  noteIdOf,
  resultsOfCalls,
} from '@stormglass/runtime';
import type { ControlCluster } from '../ports/cluster.ts';
import type { RunMasking, Unrecorded } from '../ports/masking.ts';
import type { RunRecorder } from '../ports/run-history.ts';
import type { InvocationTarget } from '../protocol/program.ts';
import { type Handling, START_HANDLER } from '../protocol/run-topics.ts';
import { repeat, type Scope } from '../service/repeat.ts';
import { type BoundRequest, changeArguments, savedOf, valuesOf } from './bound-request.ts';
import { argumentsText, failedAnswer } from './invocation-record.ts';
import type { RunCatalog } from './kept-programs.ts';
import { NEW_SEGMENT, type Run } from './run.ts';
import type { RunRecords } from './run-records.ts';
import type { RunTable } from './run-table.ts';
import { mapGiven, unrecordedToSave } from './waiting-record.ts';

/** Fills the open ports of a handler with the values of their names. */
export type BindHandler = (
  target: InvocationTarget,
  values: Handling['values'],
) => Result<BoundRequest>;

interface HandlersDependencies {
  readonly cluster: ControlCluster;
  readonly scope: Scope;
  readonly catalog: RunCatalog;
  readonly bindHandler: BindHandler;
  readonly history: RunRecorder;
  readonly masking: RunMasking;
  readonly onBug: (error: unknown) => void;
}

interface Accepted {
  readonly table: RunTable;
  /** Whether this machine is the controller. */
  readonly isLeading: boolean;
}

/** A run has at most one handler, so one that is asked for twice is known by its id. */
const handlerIdOf = (failed: InvocationId): InvocationId => noteIdOf(`handler of ${failed}`);

export class FailureHandlers {
  readonly #deps: HandlersDependencies;
  readonly #records: RunRecords;
  readonly #accepted: Accepted;
  #isStopped = false;

  constructor(deps: HandlersDependencies, records: RunRecords, accepted: Accepted) {
    this.#deps = deps;
    this.#records = records;
    this.#accepted = accepted;
  }

  /**
   * The run that the end of this accepted one starts, if any.
   * @param committed the answer of a segment that has committed its checkpoint although it was cancelled
   */
  ofAccepted(run: Run, answer: InvocationAnswer, committed?: InvocationAnswer): Run | undefined {
    const { masking } = this.#deps;
    const { request, waiting, target, consistency, related } = run.saved;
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
      related,
      ...valuesOf(masking, run),
      ...checkpoint,
    };
    const handling = this.#handlingOf(last, answer, waiting?.unrecorded);
    return handling && this.#runOf(handling);
  }

  /**
   * Starts the handler of a synchronous call. Resolves with its id after the first try; further ones follow
   * for as long as this machine lives.
   */
  async startOfCall(
    request: BoundRequest,
    answer: InvocationAnswer,
    unrecorded: Unrecorded | undefined,
  ): Promise<InvocationId | undefined> {
    const { cluster, scope, onBug } = this.#deps;
    // Such a call may have committed all the same, and its work must then stay.
    if (answer.failure?.type === 'unavailable') return undefined;
    const handling = this.#handlingOf(request, answer, unrecorded);
    if (handling === undefined) return undefined;
    const attempt = async (): Promise<true | undefined> => {
      const controller = cluster.machines.controller();
      if (this.#accepted.isLeading) return this.accept(handling).catch(ignoreRefusal);
      return controller === undefined
        ? undefined
        : cluster.machines.calls.call(controller, START_HANDLER, handling);
    };
    if ((await attempt()) === undefined) repeat(scope, attempt).catch(onBug);
    return handlerIdOf(handling.failed);
  }

  /** On the controller. Resolves when the handler's run is durable, now or since an earlier call. */
  accept(handling: Handling): Promise<true> {
    const { cluster, history, masking } = this.#deps;
    const { table } = this.#accepted;
    const id = handlerIdOf(handling.failed);
    return table.withRun(handling.failed, async () => {
      await masking.whenReady();
      // In the order in which a run passes these places.
      const isKnown =
        (await table.withRun(id, async (run) => run !== undefined)) ||
        this.#records.has(id) ||
        (await history.reader()?.known([id]))?.length === 1 ||
        (await cluster.gateway.recall(acceptedIdentity(id).key, id)) !== undefined;
      if (!isKnown) await this.enter(this.#runOf(handling), false);
      return true as const;
    });
  }

  /** For a space that is deleted, where nothing is left to clean up. */
  stop(): void {
    this.#isStopped = true;
  }

  /** No limit refuses a handler: it takes the place of the run that has ended. */
  enter(run: Run, isSaved: boolean): Promise<unknown> {
    const { id, waiting } = run.saved;
    if (waiting?.unrecorded !== undefined) this.#deps.masking.beginRun(id, waiting.unrecorded);
    return this.#accepted.table.accept(run, () => ({ type: 'accepted', entries: [], isSaved }));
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
    { invocation, failure, attempts }: InvocationAnswer,
    unrecorded: Unrecorded | undefined,
  ): Handling | undefined {
    const { related, isDryRun, consistency, traceparent, depth = 0 } = request;
    if (failure === undefined || isDryRun === true || related?.handles !== undefined)
      return undefined;
    const onFailure = this.#onFailureOf(request);
    // A retry goes on with another's work.
    const isRefused = related?.retryOf === undefined && wasRefused(failure, attempts);
    if (onFailure === undefined || isRefused) return undefined;
    const given: GivenOutcomes = request.given ?? new Map();
    const values = handlerValuesOf(onFailure, {
      ...{ invocation, failure },
      arguments: argumentsText(request),
      results: resultsOfCalls(given),
    });
    const sessionToken = request.isTokenBinding === true ? request.sessionToken : undefined;
    return (
      values && {
        ...{ failed: invocation, onFailure, values, consistency },
        ...{ depth: depth + 1, sessionToken, traceparent, unrecorded },
      }
    );
  }

  /** A handler that cannot start leaves a failed run, so that the failure's `handledBy` tells why. */
  #runOf({ failed, onFailure, values, unrecorded, ...inherited }: Handling): Run {
    const { catalog, masking, bindHandler } = this.#deps;
    const id = handlerIdOf(failed);
    const target = catalog.handlerOf(onFailure);
    const own = target.kind === 'dag' ? target.dag.consistency : undefined;
    const consistency = own ?? inherited.consistency;
    const origin = { target, consistency, note: { by: failed }, related: { handles: failed } };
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
    const saved = savedOf(masking, request, arrival, acceptedIdentity(id));
    const waiting = unrecorded && {
      ...{ segment: 1, segmentAtMs: startedAtMs, firstBlock, kept: new Map() },
      unrecorded: unrecordedToSave(unrecorded, request.arguments),
    };
    const segment = { ...NEW_SEGMENT, values: { arguments: request.arguments } };
    return {
      saved: { ...saved, waiting },
      program,
      firstBlock,
      state: { status: 'queued', segment },
    };
  }
}
