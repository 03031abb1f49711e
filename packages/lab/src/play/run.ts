/**
 * The progress of one run of an experiment.
 */
import { PREVIEW_LENGTH_MAX, type RuntimeEvent } from '@stormglass/contract';
import type { LabAccess, LabRunState } from '@stormglass/contract/lab';
import {
  levelTraits,
  type EncodedValue,
  type Failure,
  CANCELLED_BETWEEN_SEGMENTS,
  cancellationAfter,
  handlerValuesOf,
  type InvocationId,
  isFlow,
  type NodeId,
  outerPathsOf,
  topNodeOf,
  wasRefused,
  withCanceller,
  type WorkerId,
} from '@stormglass/core';
import {
  type ArgumentMap,
  EMPTY_REQUEST_LOG,
  type EventSink,
  type Gateway,
  type InvocationAnswer,
  listOfRequests,
  type PlaceAttempt,
  resultsOfCalls,
} from '@stormglass/runtime';
import { placeAsPlanned } from '@stormglass/simulator';
import { callAndAncestors, type Calls } from './ancestors.ts';
import type { RunPlan } from './program.ts';
import { Segments } from './segments.ts';

interface RunPorts {
  readonly client: Gateway;
  readonly trace: boolean;
  readonly onCheckpoint: () => void;
  /** Gets the values for the ports of the handler, if the run's end starts one. */
  readonly onHandled: (values: ReadonlyMap<string, EncodedValue>) => void;
}

export class Run {
  readonly name: string;
  readonly plan: RunPlan;
  readonly segments: Segments;
  /** The results of the calls that have returned in this attempt or before a checkpoint, by path. */
  results = new Map<NodeId, unknown>();
  /** The nodes of this attempt that were skipped, and the calls that wait for their retry. */
  skipped = new Set<NodeId>();
  readonly backingOff = new Set<NodeId>();
  status: LabRunState['status'] = 'planned';
  attempt = 0;
  placement: ReadonlyMap<NodeId, WorkerId>;
  /** The calls of functions whose result is noted, and whose event is still to come. */
  readonly #returned = new Set<NodeId>();
  /** For a run of `onFailure`, from the failure that starts it on. */
  handling: ArgumentMap | undefined;
  #answer: Pick<InvocationAnswer, 'failure' | 'sessionToken'> | undefined;
  #ports: RunPorts | undefined;
  #checkpointToken: string | undefined;
  #canceller: InvocationId | undefined;
  #requestLog = EMPTY_REQUEST_LOG;
  #isHandled = false;
  /** Each attempt of a later segment begins with these. */
  #atCheckpoint: Pick<Run, 'results' | 'skipped'> | undefined;

  constructor(plan: RunPlan, events: EventSink) {
    this.segments = new Segments(plan.name, events);
    this.name = plan.name;
    this.plan = plan;
    this.placement = plan.placement;
  }

  get hasEnded(): boolean {
    return this.#answer !== undefined;
  }

  /** Whether this is a run of `onFailure` that no failure has asked for. */
  get isUncalled(): boolean {
    return this.plan.handles !== undefined && this.handling === undefined;
  }

  /** As events and accesses name it. */
  get segment(): number | undefined {
    return this.segments.number > 1 ? this.segments.number : undefined;
  }

  /** @param id that of a segment */
  isRunning(attempt: number, id: InvocationId = this.segments.id): boolean {
    const isCurrent = this.attempt === attempt && this.segments.id === id;
    return this.status === 'running' && isCurrent && !this.segments.isSuspended;
  }

  /** Whether the newest attempt has made the access. */
  hasInAttempt({ run, segment, attempt }: LabAccess): boolean {
    return run === this.name && segment === this.segment && attempt === this.attempt;
  }

  upstreamOf(path: string): NodeId[] {
    const node = topNodeOf(path);
    return [
      ...new Set(this.plan.dag.edges.filter(({ to }) => to === node).map(({ from }) => from)),
    ];
  }

  nodeAndAncestors(node: NodeId): Calls {
    return callAndAncestors(node, this.plan.dag.edges);
  }

  /** Whether the run may end with this call. In a flow, all that follows it may be skipped. */
  mayEndWith(path: string): boolean {
    const { dag } = this.plan;
    return isFlow(dag) || dag.edges.every(({ from }) => from !== topNodeOf(path));
  }

  start(ports: RunPorts, continued: Run | undefined): void {
    const committed = this.handling && continued && continued.#checkpointToken;
    const sessionToken =
      continued?.status === 'succeeded' ? continued.#answer?.sessionToken : committed;
    this.status = 'running';
    this.#ports = ports;
    void this.#runSegment(ports, sessionToken);
  }

  /** A shielded or committing segment ends as it would have, but no further one begins. */
  cancel(caller: InvocationId): void {
    this.#canceller ??= caller;
    if (this.segments.isSuspended) this.#endBetweenSegments();
    else this.#ports?.client.cancel(this.segments.id);
  }

  /** Gives up a run that has failed and is not handled. Returns whether it is one. */
  cancelFailed(caller: InvocationId): boolean {
    const { failure: first } = this.#answer ?? {};
    if (first === undefined || first.type === 'cancelled' || this.#isHandled) return false;
    const failure = withCanceller(cancellationAfter(first), caller);
    this.#answer = { sessionToken: '', failure };
    this.#handle(failure);
    return true;
  }

  /** Begins an attempt as planned. The nodes of a worker that is down move to the first live one. */
  place(attempt: number, live: readonly WorkerId[]): ReturnType<PlaceAttempt> {
    const retry = this.plan.retryPlacements[attempt - 2];
    const awaitsWorker = retry?.values().some((worker) => !live.includes(worker)) ?? false;
    const placed = placeAsPlanned(retry ?? this.plan.placement, live);
    if (placed === undefined || awaitsWorker) return undefined;
    this.attempt = attempt;
    this.results = new Map(this.#atCheckpoint?.results);
    this.skipped = new Set(this.#atCheckpoint?.skipped);
    this.backingOff.clear();
    this.placement = new Map([...placed.schedule].map(([node, { worker }]) => [node, worker]));
    return placed;
  }

  noteResult(node: NodeId, value: EncodedValue | undefined): void {
    this.#returned.add(node);
    this.results.set(node, value === undefined ? undefined : JSON.parse(value));
  }

  /** Follows what executors decide alone: skips, retries, and the ends of lists, loops and sub-DAGs. */
  noteEvent(event: RuntimeEvent): void {
    if (!('node' in event && 'attempt' in event) || event.attempt !== this.attempt) return;
    if (('segment' in event ? event.segment : undefined) !== this.segment) return;
    const { node = '' } = event;
    if (event.kind === 'function.skipped') this.skipped.add(node);
    if (event.kind === 'function.retried') this.backingOff.add(node);
    if (event.kind === 'function.started') this.backingOff.delete(node);
    if (event.kind !== 'function.finished') return;
    for (const path of this.backingOff)
      if (outerPathsOf(path).includes(node)) this.backingOff.delete(path);
    if (event.status !== 'succeeded' || this.#returned.delete(node)) return;
    // An event has only the beginning of a long result.
    const isWhole = (event.result?.length ?? 0) < PREVIEW_LENGTH_MAX;
    this.results.set(
      node,
      isWhole && event.result !== undefined ? JSON.parse(event.result) : event.result,
    );
  }

  state(): LabRunState {
    const failure = this.#answer?.failure;
    const { checkpoints, isSuspended, waits } = this.segments;
    return {
      name: this.name,
      status: this.status,
      level: this.plan.level,
      ...(this.plan.handles !== undefined && { handles: this.plan.handles }),
      attempts: this.attempt,
      ...(checkpoints.length > 0 && { checkpoints, segment: this.segment }),
      ...(isSuspended && { waits }),
      placement: Object.fromEntries(this.placement),
      results: Object.fromEntries(this.results),
      error: failure && { type: failure.type, detail: failure.detail, node: failure.node },
    };
  }

  async #runSegment(ports: RunPorts, sessionToken: string | undefined): Promise<void> {
    const { request, level, hasWaits, logsRequests } = this.plan;
    const { segments } = this;
    this.attempt = 0;
    const answer = await ports.client.invoke({
      ...request,
      ...(logsRequests && { requestLog: this.#requestLog }),
      ...(hasWaits && { given: segments.given, isTokenBinding: segments.number > 1 }),
      ...(this.handling && {
        arguments: this.handling,
        isTokenBinding: sessionToken !== undefined,
      }),
      // A run with a depth has fresh sessions.
      ...((this.handling !== undefined || segments.isSignalled) && { depth: 1 }),
      invocation: segments.id,
      consistency: level,
      // Only a restart after a refused commit has to repeat a request.
      ...(levelTraits[level].validatesAll && { seed: segments.id }),
      sessionToken,
      trace: ports.trace,
    });
    this.#requestLog = answer.requestLog ?? this.#requestLog;
    if (answer.checkpoint === undefined) {
      this.#end(answer);
      return;
    }
    this.#checkpointToken = answer.sessionToken;
    this.#atCheckpoint = { results: new Map(this.results), skipped: new Set(this.skipped) };
    this.backingOff.clear();
    ports.onCheckpoint();
    segments.suspend(answer.checkpoint, this.attempt, () => {
      if (this.#canceller === undefined) void this.#runSegment(ports, answer.sessionToken);
    });
    if (this.#canceller !== undefined) this.#endBetweenSegments();
  }

  #endBetweenSegments(): void {
    this.#end({ failure: CANCELLED_BETWEEN_SEGMENTS, sessionToken: '', attempts: this.attempt });
    this.segments.cancel(withCanceller(CANCELLED_BETWEEN_SEGMENTS, this.#canceller));
  }

  #end(answer: Pick<InvocationAnswer, 'failure' | 'sessionToken' | 'attempts'>): void {
    const failure = answer.failure && withCanceller(answer.failure, this.#canceller);
    this.#answer = { ...answer, failure };
    this.status = failure === undefined ? 'succeeded' : 'failed';
    if (failure !== undefined && !wasRefused(failure, answer.attempts)) this.#handle(failure);
  }

  #handle(failure: Failure): void {
    const { onFailure, argumentsText } = this.plan;
    // After this fault a server runs the segment again, or leaves open whether it has committed.
    if (onFailure === undefined || failure.type === 'unavailable') return;
    const values = handlerValuesOf(onFailure, {
      ...{ invocation: this.name, failure, arguments: argumentsText },
      results: resultsOfCalls(this.segments.given),
      requests: listOfRequests(this.#requestLog, this.name),
    });
    this.#isHandled = values !== undefined;
    if (values !== undefined) this.#ports?.onHandled(values);
  }
}
