/**
 * The progress of one run of an experiment.
 */
import { PREVIEW_LENGTH_MAX, type RuntimeEvent } from '@stormglass/contract';
import type { LabRunState } from '@stormglass/contract/lab';
import {
  type EncodedValue,
  isFlow,
  type NodeId,
  outerPathsOf,
  topNodeOf,
  type WorkerId,
} from '@stormglass/core';
import type { Gateway, InvocationAnswer, PlaceAttempt } from '@stormglass/runtime';
import { placeAsPlanned } from '@stormglass/simulator';
import { callAndAncestors, type Calls } from './ancestors.ts';
import type { RunPlan } from './program.ts';

export class Run {
  readonly name: string;
  readonly plan: RunPlan;
  /** The results of the calls that have returned in this attempt, by path. */
  readonly results = new Map<NodeId, unknown>();
  /** The nodes of this attempt that were skipped, and the calls that wait for their retry. */
  readonly skipped = new Set<NodeId>();
  readonly backingOff = new Set<NodeId>();
  status: LabRunState['status'] = 'planned';
  attempt = 0;
  placement: ReadonlyMap<NodeId, WorkerId>;
  /** The calls of functions whose result is noted, and whose event is still to come. */
  readonly #returned = new Set<NodeId>();
  #answer: InvocationAnswer | undefined;

  constructor(plan: RunPlan) {
    this.name = plan.name;
    this.plan = plan;
    this.placement = plan.placement;
  }

  get hasEnded(): boolean {
    return this.#answer !== undefined;
  }

  isRunning(attempt: number): boolean {
    return this.status === 'running' && this.attempt === attempt;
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

  /** Resolves when the run has ended. */
  async invoke(client: Gateway, continued: Run | undefined, trace: boolean): Promise<void> {
    const { request, level } = this.plan;
    const sessionToken =
      continued?.status === 'succeeded' ? continued.#answer?.sessionToken : undefined;
    this.status = 'running';
    this.#answer = await client.invoke({
      ...request,
      invocation: this.name,
      consistency: level,
      sessionToken,
      trace,
    });
    this.status = this.#answer.failure === undefined ? 'succeeded' : 'failed';
  }

  /** Begins an attempt as planned. The nodes of a worker that is down move to the first live one. */
  place(attempt: number, live: readonly WorkerId[]): ReturnType<PlaceAttempt> {
    const retry = this.plan.retryPlacements[attempt - 2];
    const awaitsWorker = retry?.values().some((worker) => !live.includes(worker)) ?? false;
    const placed = placeAsPlanned(retry ?? this.plan.placement, live);
    if (placed === undefined || awaitsWorker) return undefined;
    this.attempt = attempt;
    this.results.clear();
    this.skipped.clear();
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
    return {
      name: this.name,
      status: this.status,
      level: this.plan.level,
      attempts: this.attempt,
      placement: Object.fromEntries(this.placement),
      results: Object.fromEntries(this.results),
      error: failure && { type: failure.type, detail: failure.detail, node: failure.node },
    };
  }
}
